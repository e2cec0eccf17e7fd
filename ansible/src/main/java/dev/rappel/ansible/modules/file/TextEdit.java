package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.BlockedException;
import java.util.Map;
import java.util.Optional;

/** The arguments of a module that edits a text file. */
interface TextEdit {
    /**
     * @param text the new content
     * @param message Ansible's summary, which is reported if the content changes
     * @param fields further result fields
     * @param applicable false if the file is left alone, including its permissions
     */
    record Outcome(String text, String message, Map<String, Value> fields, boolean applicable) {
        Outcome(String text, String message) {
            this(text, message, Map.of(), true);
        }
    }

    EditedFile file();

    /** Returns the message if a missing file needs no change. */
    default Optional<String> missingFileMessage() {
        return Optional.empty();
    }

    /** Whether a missing file is created. */
    boolean create();

    /** The result field for the name of the backup. */
    default String backupField() {
        return "backup_file";
    }

    /** Whether the path may be a symbolic link to the file. */
    default boolean follow() {
        return true;
    }

    /** Returns the result's {@code msg}, given the summary of the edit if the content changes. */
    default String message(Optional<String> edit, boolean permissionsChange) {
        return permissionsChange
                ? edit.map(summary -> summary + " and ").orElse("") + "ownership, perms or SE linux context changed"
                : edit.orElse("");
    }

    /** Edits the content, which is empty for a missing file. Has no side effects. */
    Outcome edit(Optional<String> content) throws BlockedException;
}
