package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.ansible.CopyDestination;
import java.util.Optional;

/** Arguments of {@code ansible.builtin.template}, after the template has been rendered. */
public record AnsibleTemplateArguments(
        @Doc("The template.") @ExampleValue("app.conf.j2") String src,

        @Doc("The rendered template; not set by tasks.") @ExampleValue("text")
        Optional<String> content,

        @Doc("The encoding of the file; only UTF-8 is supported.") @DefaultValue("utf-8")
        String outputEncoding,

        @FlattenedRecord CopyDestination destination) {
    public AnsibleTemplateArguments {
        if (!outputEncoding.matches("(?i)(utf[-_]?8)?")) {
            throw new IllegalArgumentException("`output_encoding` must be `utf-8`");
        }
    }
}
