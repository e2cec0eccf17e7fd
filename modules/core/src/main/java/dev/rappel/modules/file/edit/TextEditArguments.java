package dev.rappel.modules.file.edit;

import java.util.Optional;

/** Arguments that describe an edit to a text file. */
interface TextEditArguments {
    EditedFileArguments file();

    /** Whether the edit adds text. An edit that only removes text succeeds even if the file is missing. */
    boolean adds();

    /** Returns the remedy for a missing file. */
    default String missingFileHelp() {
        return "correct `path`, or set `create: true` to create the file";
    }

    /** Returns the remedy for an edit that would change its own output. */
    default String idempotenceHelp() {
        return "make `regexp` match the line that the task writes, and no other";
    }

    /** Returns the edited text. Has no side effects. */
    String edit(String text);

    /** Returns the reason the text cannot be edited, if any. The caller prepends the file name to form a message. */
    default Optional<String> obstacle(String text) {
        return Optional.empty();
    }
}
