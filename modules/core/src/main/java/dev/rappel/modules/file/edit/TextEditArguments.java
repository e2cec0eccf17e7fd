package dev.rappel.modules.file.edit;

import java.util.Optional;

/** Arguments that describe an edit to a text file. */
interface TextEditArguments {
    EditedFileArguments file();

    /**
     * Whether the edit ensures that text is present. If it only removes text, a missing file is
     * acceptable.
     */
    boolean adds();

    /** Returns the edited text. Has no side effects. */
    String edit(String text);

    /** Returns why the text cannot be edited, as a phrase that follows the file name. */
    default Optional<String> obstacle(String text) {
        return Optional.empty();
    }
}
