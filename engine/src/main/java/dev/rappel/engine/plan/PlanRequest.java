package dev.rappel.engine.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The request on the command line.
 *
 * @param playbooks files, as named
 * @param inventories {@code -i}, as named
 * @param limit {@code --limit}
 * @param extra {@code -e}, as written; a secret one without its value
 * @param tags {@code --tags}
 * @param skipTags {@code --skip-tags}
 * @param become {@code --become}: every task that does not say otherwise runs as root
 */
public record PlanRequest(
        List<String> playbooks,
        List<String> inventories,
        Optional<String> limit,
        List<String> extra,
        List<String> tags,
        List<String> skipTags,
        boolean become) {
    public PlanRequest {
        playbooks = List.copyOf(playbooks);
        inventories = List.copyOf(inventories);
        extra = List.copyOf(extra);
        tags = List.copyOf(tags);
        skipTags = List.copyOf(skipTags);
    }

    /** Playbooks and inventories, in one line. */
    public String line() {
        String what = String.join(", ", playbooks);
        return inventories.isEmpty()
                ? what
                : what + "   inventory " + String.join(", ", inventories);
    }

    /** The words behind {@code rappel plan} or {@code rappel run} that ask for the same again. */
    public String words() {
        return quote(arguments());
    }

    /** The same arguments, unquoted. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>(playbooks);
        inventories.forEach(i -> words.addAll(List.of("-i", i)));
        limit.ifPresent(l -> words.addAll(List.of("-l", l)));
        extra.forEach(e -> words.addAll(List.of("-e", e)));
        tags.forEach(t -> words.addAll(List.of("-t", t)));
        skipTags.forEach(t -> words.addAll(List.of("--skip-tags", t)));
        if (become) {
            words.add("-b");
        }
        return words;
    }

    /** Joins arguments into a line for a POSIX shell. */
    public static String quote(List<String> arguments) {
        return arguments.stream().map(PlanRequest::quoted).collect(Collectors.joining(" "));
    }

    /** As a shell takes it for one word. */
    private static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
