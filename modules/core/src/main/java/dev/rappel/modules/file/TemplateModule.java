package dev.rappel.modules.file;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.FilePlacementModule;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.UploadedContent;

/** Renders a template to a file on the host. */
public final class TemplateModule extends FilePlacementModule<TemplateArguments> {
    @Override
    public ModuleSpec<TemplateArguments> spec() {
        return FileSpecs.TEMPLATE;
    }

    @Override
    public PathQuery query(ModuleCall<TemplateArguments> call) {
        return placement(call).query();
    }

    @Override
    public FilePlacement placement(PathState state, ModuleCall<TemplateArguments> call) {
        return placement(call);
    }

    private static FilePlacement placement(ModuleCall<TemplateArguments> call) {
        FileContent file = call.contents().get("src");
        if (file == null) {
            throw new IllegalArgumentException("the template has not been rendered");
        }
        return call.args().at().of(new UploadedContent(file));
    }
}
