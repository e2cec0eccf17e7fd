package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses flags as etcd does: {@code -f v}, {@code --f v}, {@code --f=v} and bare booleans. */
final class FlagParser {
    /** A flag, with the indexes of its first and last argument. A bare boolean has no value. */
    private record Flag(String name, Optional<String> value, int first, int last) {}

    private FlagParser() {}

    /** Whether the argument is a flag that takes the next argument as its value. */
    static boolean wantsValue(String word) {
        return word.startsWith("-") && !word.contains("=") && !KnownOptions.isBool(word.replaceFirst("^--?", ""));
    }

    /** Parses the command line of a running process. */
    static List<ConfigSetting> read(List<String> arguments, String path) {
        return parse(arguments.stream().skip(1).toList()).stream()
                .map(flag -> new ConfigSetting(
                        flag.name,
                        flag.value.orElse("true"),
                        ConfigSetting.Form.FLAG,
                        new SettingLocation.Running(path)))
                .toList();
    }

    /** Parses the flags among arguments read from a file, recording their positions. */
    static List<ConfigSetting> read(String path, String text, List<UnitWord> words, boolean literal) {
        List<ConfigSetting> found = new ArrayList<>();
        for (Flag flag : parse(words.stream().map(UnitWord::value).toList())) {
            UnitWord last = words.get(flag.last);
            String value = flag.value.orElse("true");
            String raw;
            if (flag.first == flag.last) {
                raw = flag.value.isPresent() ? rawAfterEquals(text, last, value) : "";
            } else {
                // The braced form also expands inside an argument.
                Optional<String> variable = literal
                        ? Optional.empty()
                        : SpecifierExpansion.variable(last).map(v -> "${" + v + "}");
                value = variable.orElse(value);
                raw = variable.orElseGet(() -> text.substring(last.start(), last.end()));
            }
            found.add(new ConfigSetting(
                    flag.name,
                    value,
                    ConfigSetting.Form.FLAG,
                    new SettingLocation.Flag(path, text, words.get(flag.first).start(), last.end(), raw, literal)));
        }
        return found;
    }

    /** Returns the flags before the first argument that is none. */
    private static List<Flag> parse(List<String> arguments) {
        List<Flag> flags = new ArrayList<>();
        for (int i = 0; i < arguments.size() && isFlag(arguments.get(i)); i = flags.getLast().last + 1) {
            String[] parts = arguments.get(i).replaceFirst("^--?", "").split("=", 2);
            if (parts.length == 2) {
                flags.add(new Flag(parts[0], Optional.of(parts[1]), i, i));
            } else if (i + 1 < arguments.size() && takes(parts[0], arguments.get(i + 1))) {
                flags.add(new Flag(parts[0], Optional.of(arguments.get(i + 1)), i, i + 1));
            } else {
                flags.add(new Flag(parts[0], Optional.empty(), i, i));
            }
        }
        return flags;
    }

    private static boolean isFlag(String argument) {
        return argument.startsWith("-") && !argument.equals("-") && !argument.equals("--");
    }

    /** A flag of an unknown version is taken for a boolean if another flag follows. */
    private static boolean takes(String flag, String next) {
        return KnownOptions.isFlag(flag) ? !KnownOptions.isBool(flag) : !isFlag(next);
    }

    private static String rawAfterEquals(String text, UnitWord word, String value) {
        String whole = text.substring(word.start(), word.end());
        if (word.bare() || whole.startsWith("-")) {
            return whole.substring(whole.indexOf('=') + 1);
        }
        return UnitWordSplitter.quoted(value);
    }
}
