package dev.rappel.modules.file.edit;

import java.util.Optional;

/** Arguments that describe an edit to a text file. */
interface TextEditArguments {
    EditedFileArguments file();

    /** Whether the edit adds text. An edit that only removes text succeeds even if the file is missing. */
    boolean adds();

    /** Returns the edited text. Has no side effects. */
    String edit(String text);

    /** Returns the reason the text cannot be edited, if any. The caller prepends the file name to form a message. */
    default Optional<String> obstacle(String text) {
        return Optional.empty();
    }
}
