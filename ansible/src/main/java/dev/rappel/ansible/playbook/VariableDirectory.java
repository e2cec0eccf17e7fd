package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.syntax.PythonRegex;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Selects the files that {@code include_vars} loads from a directory.
 *
 * @param depth the number of levels, of which the directory itself is the first
 * @param extensions without their dots; an empty one stands for a name without any
 */
record VariableDirectory(int depth, List<Pattern> matching, List<Pattern> ignored, List<String> extensions) {
    /** A file with another extension is always skipped, so {@code ignore_unknown_extensions} has no effect. */
    static final Set<String> ARGUMENTS =
            Keywords.words("depth extensions files_matching ignore_files ignore_unknown_extensions");

    private static final int MAX_DEPTH = 10;

    static VariableDirectory of(Invocation task, StaticValues statics) throws Refusal {
        Reader reader = new Reader(task, statics);
        List<String> extensions = reader.texts("extensions");
        return new VariableDirectory(
                reader.depth(),
                reader.patterns("files_matching", reader.texts("files_matching")),
                reader.patterns(
                        "ignore_files",
                        reader.words("ignore_files").stream()
                                .map(name -> name + "$")
                                .toList()),
                extensions.isEmpty() ? List.of("yml", "yaml", "json") : extensions);
    }

    /** Returns the files of a directory, followed by those of its subdirectories. */
    List<Path> filesIn(Path directory) {
        return YamlFiles.under(directory, depth, this::selects).stream()
                .sorted(Comparator.comparing(YamlFiles::directoryOf))
                .toList();
    }

    private boolean selects(String name) {
        int dot = name.lastIndexOf('.');
        return extensions.contains(dot > 0 ? name.substring(dot + 1) : "")
                && matching.stream().allMatch(pattern -> pattern.matcher(name).find())
                && ignored.stream().noneMatch(pattern -> pattern.matcher(name).find());
    }

    /** Evaluates the arguments, which must be known when the playbook is read. */
    private record Reader(Invocation task, StaticValues statics) {
        int depth() throws Refusal {
            String depth = texts("depth").stream().findFirst().orElse("0");
            if (!depth.matches("\\d{1,9}")) {
                throw Refusal.malformed("`depth` must be a number", span("depth"));
            }
            int levels = Integer.parseInt(depth);
            return levels == 0 ? MAX_DEPTH : levels;
        }

        List<String> texts(String argument) throws Refusal {
            return StaticValues.flatten(value(argument)).toList();
        }

        /** Returns the elements of a list, or the words of a string. */
        List<String> words(String argument) throws Refusal {
            return value(argument) instanceof Value.Text(String text)
                    ? Pattern.compile("\\s+")
                            .splitAsStream(text)
                            .filter(word -> !word.isEmpty())
                            .toList()
                    : texts(argument);
        }

        List<Pattern> patterns(String argument, List<String> sources) throws Refusal {
            List<Pattern> patterns = new ArrayList<>();
            for (String source : sources) {
                Optional<String> untranslated = PythonRegex.findUntranslated(source);
                if (untranslated.isPresent()) {
                    throw Refusal.unsupported("`" + untranslated.get() + "` in a regular expression", span(argument));
                }
                try {
                    patterns.add(PythonRegex.compile(source, Pattern.UNICODE_CHARACTER_CLASS));
                } catch (PatternSyntaxException invalid) {
                    throw Refusal.malformed("invalid regular expression: " + invalid.getDescription(), span(argument));
                }
            }
            return patterns;
        }

        private Value value(String argument) throws Refusal {
            Optional<YamlNode> node = task.action().argument(argument);
            return node.isEmpty()
                    ? new Value.Nothing()
                    : statics.evaluate(node.get(), task.place().variables());
        }

        private SourceSpan span(String argument) {
            return Nodes.start(task.action().argument(argument).orElseThrow());
        }
    }
}
