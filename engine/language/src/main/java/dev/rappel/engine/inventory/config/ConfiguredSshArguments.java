package dev.rappel.engine.inventory.config;

import dev.rappel.engine.text.syntax.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The ssh arguments from Ansible's configuration, made safe to store: files have absolute paths, and options that
 * weaken host key checks are removed.
 *
 * @param text the remaining arguments, quoted
 * @param weakened whether an option was removed
 */
record ConfiguredSshArguments(String text, boolean weakened) {
    private static final Pattern WEAKENING = Pattern.compile(
            "\\s*(StrictHostKeyChecking[\\s=]++(?!(yes|true|ask)\\s*$).*|NoHostAuthenticationForLocalhost.*|UserKnownHostsFile[\\s=]++\"?(/dev/null|none)\"?\\s*)",
            Pattern.CASE_INSENSITIVE);

    /** Matches the options that take a file or a configuration line, after any flags. */
    private static final Pattern OPTION = Pattern.compile("(-[46AaCfGgKkMNnqsTtVvXxYy]*[oFi])(.*)", Pattern.DOTALL);

    static ConfiguredSshArguments of(List<String> words, Path directory) {
        List<String> kept = new ArrayList<>();
        boolean weakened = false;
        for (int i = 0; i < words.size(); i++) {
            Matcher matcher = OPTION.matcher(words.get(i));
            if (!matcher.matches() || (matcher.group(2).isEmpty() && i + 1 == words.size())) {
                kept.add(words.get(i));
                continue;
            }
            String option = matcher.group(1);
            String value = matcher.group(2).isEmpty() ? words.get(++i) : matcher.group(2);
            if (!option.endsWith("o")) {
                boolean isRelative = !value.startsWith("~") && !value.equals("none");
                kept.addAll(List.of(
                        option,
                        isRelative ? directory.resolve(value).normalize().toString() : value));
            } else if (WEAKENING.matcher(value).matches()) {
                weakened = true;
            } else {
                kept.addAll(List.of(option, value));
            }
        }
        return new ConfiguredSshArguments(
                kept.stream().map(ShellWords::singleQuote).collect(Collectors.joining(" ")), weakened);
    }
}
