package dev.rappel.modules.file;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.path.FileDestinationArguments;
import java.util.Optional;

/** Arguments of {@code template}. Names follow Ansible where the meaning is the same. */
public record TemplateArguments(
        @InterpretedAs(ArgumentTextKind.TEMPLATE)
        @Doc("A local Mustache template; a relative path is resolved against the playbook's directory. Its"
                + " variables are checked when the playbook is loaded.")
        @ExampleValue("templates/app.conf.mustache")
        String src,

        @FlattenedRecord FileDestinationArguments at) {

    public TemplateArguments {
        at = at.named(Optional.empty());
    }
}
