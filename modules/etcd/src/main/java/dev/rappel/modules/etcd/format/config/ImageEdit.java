package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the edit of one file that gives a unit's container another image. The name may be put together from variables
 * in several files, so each place that has the name, its tag or its version is tried, and the files are parsed again:
 * an edit counts only if it changes the image and nothing else of the container.
 */
public final class ImageEdit {
    /** The drop-in that overrides a variable of a unit that a package owns, such as Flatcar's. */
    private static final String DROP_IN = "zz-rappel-image.conf";

    /** A part of the image's name, and what replaces it. */
    private record Replacement(String before, String after) {
        /**
         * Returns the text with each occurrence replaced in turn, except in comments and longer names. A whole name
         * means the same wherever it is, as in {@code docker pull}, so all its occurrences are tried together first.
         */
        Stream<String> in(String text) {
            List<TextEdit> edits = Pattern.compile(
                            "(?m)^[ \\t]*[#;].*|(?<![0-9./])(" + Pattern.quote(before) + ")(?![\\w.@-])")
                    .matcher(text)
                    .results()
                    .filter(found -> found.group(1) != null)
                    .map(found -> new TextEdit("", found.start(), found.end(), after))
                    .toList();
            Stream<List<TextEdit>> together = before.matches(".*[:/].*") ? Stream.of(edits) : Stream.empty();
            return Stream.concat(together, edits.stream().map(List::of))
                    .map(chosen -> TextEdit.apply(text, chosen))
                    .filter(edited -> !edited.equals(text));
        }
    }

    private ImageEdit() {}

    /** Returns the edit; empty if there is none. A file that does not exist yet has an empty text before it. */
    public static Optional<FileChange> of(ConfigSources source, String image) {
        return ContainerDefinition.of(source)
                .flatMap(current -> replacements(current.image(), image)
                        .flatMap(replacement -> candidates(source, replacement))
                        .filter(change -> ContainerDefinition.of(source.with(change.path(), change.after()))
                                .filter(next ->
                                        next.image().equals(image) && rest(next).equals(rest(current)))
                                .isPresent())
                        .findFirst());
    }

    private static Stream<Replacement> replacements(String before, String after) {
        return Stream.<UnaryOperator<String>>of(
                        name -> name,
                        name -> name.replaceFirst("^[^@]*?:(?=[^/]*$)", ""),
                        name -> name.replaceFirst("^[^@]*?:v?(?=[^/]*$)", ""),
                        name -> name.replaceFirst("^.*:v?(\\d+\\.\\d+\\.\\d+)[^/]*$", "$1"))
                .map(part -> new Replacement(part.apply(before), part.apply(after)))
                .distinct();
    }

    private static Stream<FileChange> candidates(ConfigSources source, Replacement replacement) {
        Map<String, String> files = new TreeMap<>(source.containerFiles());
        Stream<FileChange> inPlace = files.entrySet().stream()
                .filter(file -> !ConfigSources.isPackaged(file.getKey())
                        && !file.getKey().matches("/(run|usr/share)/.*"))
                .flatMap(file -> replacement
                        .in(file.getValue())
                        .map(text -> new FileChange(file.getKey(), file.getValue(), text)));
        String dropIn = "/etc/systemd/system/" + source.unit() + ".d/" + DROP_IN;
        String existing = files.getOrDefault(dropIn, "");
        String start = existing.isEmpty() ? ConfigFileRewriter.HEADING + "[Service]\n" : existing;
        List<UnitEnvironment.Assigned> variables =
                new UnitCommands(source).environment().all();
        Stream<FileChange> overrides = variables.stream()
                .flatMap(variable -> replacement.in(variable.value()).map(value -> variable.name() + "=" + value))
                .map(assignment -> new FileChange(
                        dropIn, existing, start + "Environment=" + UnitWordSplitter.literal(assignment) + "\n"));
        return Stream.concat(inPlace, overrides);
    }

    /** Returns what must stay the same: the mounts, and the options of the engine and of etcd. */
    private static List<Object> rest(ContainerDefinition definition) {
        Map<String, String> variables = new UnitEnvironment(definition.variables()).values();
        // The variables that make up the image may be passed on too.
        variables.keySet().removeIf(name -> name.matches(".*(IMAGE|TAG|_VER).*"));
        return List.of(
                definition.volumes(),
                definition.otherOptions(),
                definition.flags().stream().map(ConfigSetting::written).toList(),
                variables);
    }
}
