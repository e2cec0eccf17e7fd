package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.value.YamlNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is known of a templated name while the playbook is read.
 *
 * @param patterns its possible forms, with {@link #ANY} in place of each part that is not known
 */
record PartialName(List<String> patterns) {
    private static final String ANY = "\0";
    private static final Pattern TAG = Pattern.compile("(?s)\\{\\{.*?}}|\\{%.*%}");
    private static final String LITERAL = "\\s*['\"]([^'\"]*)['\"]\\s*";

    /** Matches a choice between two literal texts, written with {@code if} or with {@code ternary}. */
    private static final Pattern CHOICE = Pattern.compile(
            "(?s)\\{\\{(?:%1$sif\\b(?:(?!\\belse\\b).)*else%1$s|(?:(?!\\b(?:if|and|or)\\b|~|\\+).)*\\|\\s*ternary\\(%1$s,%1$s\\)\\s*)}}"
                    .formatted(LITERAL));

    private static final Pattern DEFAULT = Pattern.compile("\\b(default|d|defined|undefined)\\b");
    private static final int MAX_DEPTH = 3;

    static PartialName of(YamlNode.Scalar name, StaticValues statics, VariableStack variables) {
        String text = name.text().strip();
        List<String> patterns = List.of("");
        Matcher tag = TAG.matcher(text);
        int end = 0;
        while (tag.find()) {
            String before = text.substring(end, tag.start());
            List<String> values = values(Nodes.string(tag.group(), name.span()), statics, variables);
            patterns = patterns.stream()
                    .flatMap(start -> values.stream().map(value -> start + before + value))
                    .toList();
            end = tag.end();
        }
        String rest = text.substring(end);
        return new PartialName(patterns.stream().map(start -> start + rest).toList());
    }

    private static List<String> values(YamlNode.Scalar tag, StaticValues statics, VariableStack variables) {
        // Here a loop variable or a fact may still be undefined, and a default would hide that.
        Optional<String> known =
                DEFAULT.matcher(tag.text()).find() ? Optional.empty() : statics.constantText(tag, variables);
        Matcher choice = CHOICE.matcher(tag.text());
        if (known.isPresent() || !choice.matches()) {
            return List.of(known.orElse(ANY));
        }
        int first = choice.group(1) != null ? 1 : 3;
        return List.of(choice.group(first), choice.group(first + 1));
    }

    /** Whether nothing but its extension is known of the last part of the name. */
    boolean matchesAnyFile() {
        return patterns.stream().anyMatch(pattern -> pattern.matches("(?s)(.*/)?" + ANY + "(\\.ya?ml)?"));
    }

    /** Returns the forms of the name that have no unknown part. */
    Stream<String> knownForms() {
        return patterns.stream().filter(pattern -> !pattern.contains(ANY));
    }

    boolean matches(String name) {
        return patterns.stream()
                .anyMatch(pattern -> regex(pattern).matcher(name).matches());
    }

    /** Returns the YAML files that the name can refer to, if it is relative to these directories or absolute. */
    List<Path> filesIn(List<Path> directories) {
        return directories.stream()
                .flatMap(directory -> patterns.stream().flatMap(pattern -> filesIn(directory, pattern)))
                .map(file -> file.toAbsolutePath().normalize())
                .distinct()
                .toList();
    }

    private static Stream<Path> filesIn(Path directory, String pattern) {
        int known = pattern.lastIndexOf('/', pattern.contains(ANY) ? pattern.indexOf(ANY) : pattern.length()) + 1;
        Path start = directory.resolve(pattern.substring(0, known));
        // What precedes a `..` says nothing about the path that is left.
        String rest = pattern.substring(known)
                .replaceFirst("(?s)^.*/\\.\\.?/", ANY + "/")
                .replaceAll("/+", "/");
        Pattern regex = regex(rest);
        // An unknown start may be any directory, also an absolute one.
        boolean isAnywhere = known == 0 && rest.startsWith(ANY);
        return YamlFiles.under(start, rest.contains("/") || pattern.equals(ANY) ? MAX_DEPTH : 1).stream()
                .filter(file -> regex.matcher((isAnywhere ? file.toAbsolutePath() : start.relativize(file)).toString())
                        .matches());
    }

    /** Returns the names, relative to these directories, of the subdirectories that the name can refer to. */
    Stream<String> directoriesIn(List<Path> directories) {
        return patterns.stream()
                .flatMap(pattern -> {
                    int depth = pattern.split("/", -1).length;
                    return directories.stream()
                            .flatMap(directory -> subdirectories(directory, depth))
                            .filter(regex(pattern).asMatchPredicate());
                })
                .distinct();
    }

    private static Stream<String> subdirectories(Path directory, int depth) {
        try (Stream<Path> found = Files.walk(directory, depth, FileVisitOption.FOLLOW_LINKS)) {
            return found
                    .skip(1)
                    .filter(Files::isDirectory)
                    .map(path -> directory.relativize(path).toString())
                    .sorted()
                    .toList()
                    .stream();
        } catch (IOException | UncheckedIOException missing) {
            return Stream.empty();
        }
    }

    private static Pattern regex(String pattern) {
        return Pattern.compile(
                Arrays.stream(pattern.split(ANY, -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }
}
