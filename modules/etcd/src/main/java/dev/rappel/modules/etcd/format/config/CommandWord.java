package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An argument of a command that a unit or a script runs.
 *
 * @param value the argument with its variables expanded; what cannot be expanded is left as {@code ${…}}
 * @param origin where it is written; empty if it cannot be edited there
 */
record CommandWord(String value, Optional<Origin> origin) {
    /** Stands for a value that is known only when the command runs. */
    static final String UNKNOWN = "${unknown}";

    /** @param literal whether the text is split only at whitespace, as a variable's value is */
    record Origin(String path, String text, UnitWord word, boolean literal) {}

    static CommandWord of(String value) {
        return new CommandWord(value, Optional.empty());
    }

    static CommandWord at(String value, String path, String text, UnitWord word) {
        return new CommandWord(value, Optional.of(new Origin(path, text, word, false)));
    }

    /** Returns the file name, if the argument is a path. */
    String baseName() {
        return value.substring(value.lastIndexOf('/') + 1);
    }

    /** Parses etcd's flags; empty if there is an argument that is neither a flag nor a flag's value. */
    static Optional<List<ConfigSetting>> flags(List<CommandWord> words, String unitPath) {
        List<ConfigSetting> flags = new ArrayList<>();
        int next = 0;
        while (next < words.size()) {
            String value = words.get(next).value;
            if (!value.startsWith("-")) {
                return Optional.empty();
            }
            int end = Math.min(words.size(), next + (FlagParser.wantsValue(value) ? 2 : 1));
            flags.addAll(flag(words.subList(next, end), unitPath));
            next = end;
        }
        return Optional.of(flags);
    }

    private static List<ConfigSetting> flag(List<CommandWord> words, String unitPath) {
        List<Origin> origins =
                words.stream().flatMap(word -> word.origin.stream()).toList();
        if (origins.size() < words.size() || !origins.getFirst().path.equals(origins.getLast().path)) {
            return FlagParser.read(
                    Stream.concat(Stream.of(""), words.stream().map(CommandWord::value))
                            .toList(),
                    unitPath);
        }
        Origin first = origins.getFirst();
        return FlagParser.read(
                first.path,
                first.text,
                words.stream().map(CommandWord::expanded).toList(),
                first.literal);
    }

    private UnitWord expanded() {
        UnitWord written = origin.orElseThrow().word;
        return new UnitWord(value, written.start(), written.end(), written.bare());
    }
}
