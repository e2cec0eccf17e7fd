package dev.rappel.modules.etcd.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses flags as etcd does: {@code -f v}, {@code --f v}, {@code --f=v} and bare booleans. */
final class FlagParser {
    private FlagParser() {}

    /** Whether the argument is a flag that takes the next argument as its value. */
    static boolean wantsValue(String word) {
        return word.startsWith("-") && !word.contains("=") && !KnownOptions.isBool(word.replaceFirst("^--?", ""));
    }

    /** Parses the flags among arguments read from a file, recording their positions. */
    static List<ConfigSetting> read(String path, String text, List<UnitWord> words, boolean literal) {
        List<ConfigSetting> found = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            UnitWord word = words.get(i);
            String value = word.value();
            if (!value.startsWith("-") || value.equals("-") || value.equals("--")) {
                break;
            }
            String flag = value.replaceFirst("^--?", "");
            int equals = flag.indexOf('=');
            String name = equals < 0 ? flag : flag.substring(0, equals);
            int end = word.end();
            String given;
            String raw;
            if (equals >= 0) {
                given = flag.substring(equals + 1);
                raw = rawAfterEquals(text, word, given);
            } else if (KnownOptions.isBool(name) || i + 1 == words.size()) {
                given = "true";
                raw = "";
            } else {
                UnitWord next = words.get(++i);
                // The braced form also expands inside an argument.
                Optional<String> variable = literal
                        ? Optional.empty()
                        : SpecifierExpansion.variable(next).map(v -> "${" + v + "}");
                given = variable.orElse(next.value());
                raw = variable.orElseGet(() -> text.substring(next.start(), next.end()));
                end = next.end();
            }
            found.add(new ConfigSetting(
                    name,
                    given,
                    ConfigSetting.Form.FLAG,
                    new SettingLocation.Flag(path, text, word.start(), end, raw, literal)));
        }
        return found;
    }

    private static String rawAfterEquals(String text, UnitWord word, String value) {
        String whole = text.substring(word.start(), word.end());
        if (word.bare() || whole.startsWith("-")) {
            return whole.substring(whole.indexOf('=') + 1);
        }
        return UnitWordSplitter.quoted(value);
    }

    /** Parses the command line of a running process. */
    static List<ConfigSetting> read(List<String> arguments, String path) {
        List<ConfigSetting> found = new ArrayList<>();
        for (int i = 1; i < arguments.size(); i++) {
            String value = arguments.get(i);
            if (!value.startsWith("-")) {
                break;
            }
            String flag = value.replaceFirst("^--?", "");
            int equals = flag.indexOf('=');
            String name = equals < 0 ? flag : flag.substring(0, equals);
            Optional<String> next = equals < 0 && !KnownOptions.isBool(name) && i + 1 < arguments.size()
                    ? Optional.of(arguments.get(++i))
                    : Optional.empty();
            String given = equals >= 0 ? flag.substring(equals + 1) : next.orElse("true");
            found.add(new ConfigSetting(name, given, ConfigSetting.Form.FLAG, new SettingLocation.Running(path)));
        }
        return found;
    }
}
