package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Where a setting is defined, which determines how it is edited. */
public sealed interface SettingLocation {
    /**
     * Returns the file, or the unit file for a setting that is visible only in the running process.
     */
    String path();

    /** Describes the location for messages. */
    default String at() {
        return path();
    }

    /** Returns the raw value of a variable; empty if the setting is not a variable. */
    default Optional<ValueText> valueText() {
        return Optional.empty();
    }

    /**
     * A value within a file.
     *
     * @param start the offset after the opening quote
     * @param end the offset of the closing quote
     */
    record ValueText(String text, int start, int end) {
        /** Returns the value between two offsets, without enclosing quotes. */
        static ValueText between(String text, int start, int end) {
            boolean quoted =
                    end - start > 1 && isQuote(text.charAt(start)) && text.charAt(end - 1) == text.charAt(start);
            return quoted ? new ValueText(text, start + 1, end - 1) : new ValueText(text, start, end);
        }

        static boolean isQuote(char c) {
            return c == '"' || c == '\'';
        }

        List<UnitWord> words() {
            return UnitWordSplitter.of(text, start, end);
        }
    }

    /**
     * A flag on a command line.
     *
     * @param start the offset of the flag's name
     * @param end the offset after its value
     * @param raw the value as written; empty if there is none
     * @param literal whether the line is split only at whitespace, as a variable's value is
     */
    record Flag(String path, String text, int start, int end, String raw, boolean literal) implements SettingLocation {
        List<TextEdit> rewrite(List<ReplacementOption> instead) {
            if (instead.isEmpty()) {
                int from = startOfGap();
                // The first flag in a variable has no leading space, so remove the trailing one.
                int to = end;
                if (from == start) {
                    while (to < text.length() && text.charAt(to) == ' ') {
                        to++;
                    }
                }
                return List.of(new TextEdit(path, from, to, ""));
            }
            String flags = instead.stream().map(this::flag).collect(Collectors.joining(" "));
            return List.of(new TextEdit(path, start, end, flags));
        }

        private String flag(ReplacementOption given) {
            if (given.value().isPresent()) {
                String flag = "--" + given.name() + "=" + given.value().get();
                return literal ? flag : UnitWordSplitter.quoted(flag);
            }
            return "--" + given.name() + (raw.isEmpty() ? "" : "=" + raw);
        }

        /**
         * Returns the end of the word before. Comment lines in between describe this flag, and go with it. If they stayed,
         * the backslash above them would continue the command to whatever follows.
         */
        private int startOfGap() {
            int from = start;
            while (true) {
                while (from > 0 && isGap(text.charAt(from - 1))) {
                    from--;
                }
                int line = text.lastIndexOf('\n', from - 1) + 1;
                boolean isComment = text.substring(from, start).contains("\n")
                        && text.substring(line, from).stripLeading().matches("(?s)[#;].*");
                if (!isComment) {
                    return from;
                }
                from = line;
            }
        }

        private static boolean isGap(char c) {
            return c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == '\\';
        }
    }

    /** An assignment in a unit's {@code Environment=} directive. */
    record UnitVariable(String path, String text, ParsedUnitFile.Directive in, UnitWord word, boolean alone)
            implements SettingLocation {
        List<TextEdit> rewrite(List<ReplacementOption> instead) {
            if (instead.isEmpty() && alone) {
                return List.of(new TextEdit(path, in.lineStart(), in.lineEnd(), ""));
            }
            String old = word.value().substring(word.value().indexOf('=') + 1);
            String words = instead.stream()
                    .map(g -> '"'
                            + ReplacementOption.variable(g.name())
                            + "="
                            + g.value().orElse(old).replace("\\", "\\\\").replace("\"", "\\\"")
                            + '"')
                    .collect(Collectors.joining(" "));
            return List.of(new TextEdit(path, word.start(), word.end(), words));
        }

        @Override
        public Optional<ValueText> valueText() {
            int value = text.indexOf('=', word.start()) + 1;
            // The quotes may enclose the name as well.
            return Optional.of(
                    ValueText.isQuote(text.charAt(word.start()))
                            ? new ValueText(text, value, word.end() - 1)
                            : ValueText.between(text, value, word.end()));
        }
    }

    /** An {@code -e NAME=value} of {@code docker run}, between two offsets. */
    record RunVariable(String path, String text, int start, int end) implements SettingLocation {
        List<TextEdit> rewrite(String value, List<ReplacementOption> instead) {
            if (instead.isEmpty()) {
                return new Flag(path, text, start, end, "", false).rewrite(instead);
            }
            String options = instead.stream()
                    .map(g -> "-e "
                            + UnitWordSplitter.quoted(ReplacementOption.variable(g.name()) + "="
                                    + g.value().orElse(value)))
                    .collect(Collectors.joining(" "));
            return List.of(new TextEdit(path, start, end, options));
        }
    }

    /** A line of an EnvironmentFile. */
    record FileVariable(String path, String text, ParsedEnvironmentFile.Variable variable) implements SettingLocation {
        List<TextEdit> rewrite(List<ReplacementOption> instead) {
            String raw = text.substring(variable.start(), variable.end());
            String lines = instead.stream()
                    .map(g -> ReplacementOption.variable(g.name())
                            + "="
                            + g.value().map(ParsedEnvironmentFile::written).orElse(raw)
                            + "\n")
                    .collect(Collectors.joining());
            return List.of(new TextEdit(path, variable.lineStart(), variable.lineEnd(), lines));
        }

        @Override
        public Optional<ValueText> valueText() {
            return Optional.of(ValueText.between(text, variable.start(), variable.end()));
        }
    }

    /** A key of the YAML file. */
    record FileKey(String path, String key, ParsedConfigFile.Entry entry) implements SettingLocation {
        List<TextEdit> rewrite(List<ReplacementOption> instead) {
            List<String> keys = new ArrayList<>();
            for (ReplacementOption given : instead) {
                String name = given.key().substring(given.key().lastIndexOf('.') + 1);
                String rest = given.value().isPresent() ? ": " + given.yaml() : entry.rest();
                keys.add(entry.indent() + name + rest);
            }
            return List.of(new TextEdit(path, entry.start(), entry.end(), entry.replacementText(keys)));
        }

        /** Inserts another key before this one, in the same mapping. */
        TextEdit before(String other) {
            String line = entry.between().isPresent() ? other + ", " : entry.indent() + other + "\n";
            return new TextEdit(path, entry.start(), entry.start(), line);
        }

        @Override
        public String at() {
            return key + " in " + path;
        }
    }

    /**
     * A flag on its own line in a static pod manifest.
     *
     * @param start the offset of the line
     * @param end the offset of the next line
     * @param indent the text before the flag
     */
    record ManifestFlag(String path, int start, int end, String indent) implements SettingLocation {
        List<TextEdit> rewrite(String value, List<ReplacementOption> instead) {
            String lines = instead.stream()
                    .map(g -> "--" + g.name() + "=" + g.value().orElse(value))
                    .map(flag -> indent + ParsedConfigFile.plain(flag) + "\n")
                    .collect(Collectors.joining());
            return List.of(new TextEdit(path, start, end, lines));
        }
    }

    /** A flag that is visible only in the running process, because the unit starts a wrapper. */
    record Running(String path) implements SettingLocation {
        @Override
        public String at() {
            return "the command line of the process";
        }
    }
}
