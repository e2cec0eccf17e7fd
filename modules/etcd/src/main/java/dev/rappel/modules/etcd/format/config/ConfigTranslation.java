package dev.rappel.modules.etcd.format.config;

import java.util.List;

/**
 * The result of translating a configuration to another minor version.
 *
 * @param rewrites the option changes, in configuration order
 * @param refusals the options that cannot be translated; if there are any, no file may be changed
 * @param files the files that change
 * @param flags the resulting options as flags, for the new binary to validate
 */
public record ConfigTranslation(
        List<Rewrite> rewrites, List<Refusal> refusals, List<FileChange> files, List<String> flags) {
    /**
     * A change to one option.
     *
     * @param path the file that sets it; empty if it is added
     * @param from the old setting; empty if it is added
     * @param to the new setting; empty if it is removed
     * @param why the reason shown to the user
     */
    public record Rewrite(String path, String from, String to, String why) {
        @Override
        public String toString() {
            if (from.isEmpty()) {
                return "+ " + to + " (" + why + ")";
            }
            return to.isEmpty() ? "- " + from + " (" + why + ")" : from + " → " + to + " (" + why + ")";
        }
    }

    /** An option that cannot be translated, with the reason and the remedy. */
    public record Refusal(String setting, String where, String why, String help) {}

    /**
     * The content of a file before and after the change; {@code before} is empty for a new file.
     */
    public record FileChange(String path, String before, String after) {}

    public ConfigTranslation {
        rewrites = List.copyOf(rewrites);
        refusals = List.copyOf(refusals);
        files = List.copyOf(files);
        flags = List.copyOf(flags);
    }
}
