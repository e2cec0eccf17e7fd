package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.WriteOptions;
import dev.rappel.modules.file.path.ExpandedPath;

/** The arguments that the editing modules have in common. */
public record EditedFile(
        @Doc("The file on the host. A symbolic link is followed.") @ExampleValue("/etc/hosts")
        String path,

        @FlattenedRecord WriteOptions options,
        @FlattenedRecord FileAttributes attributes) {
    public EditedFile {
        ExpandedPath.check("path", path);
        attributes.requireExplicitMode();
    }
}
