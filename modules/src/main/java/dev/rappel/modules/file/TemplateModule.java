package dev.rappel.modules.file;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;

/** Renders a template to a file on the host. */
public final class TemplateModule extends FilePlacementModule<TemplateArguments> {
    @Override
    public ModuleSpec<TemplateArguments> spec() {
        return FileSpecs.TEMPLATE;
    }

    @Override
    PathQuery query(ModuleCall<TemplateArguments> call) {
        return placement(call).query();
    }

    @Override
    FilePlacement placement(PathState state, ModuleCall<TemplateArguments> call) {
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
