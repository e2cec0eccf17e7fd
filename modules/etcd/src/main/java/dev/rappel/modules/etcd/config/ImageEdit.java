package dev.rappel.modules.etcd.config;

import dev.rappel.modules.etcd.config.ConfigTranslation.FileChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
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
        /** Replaces it outside comments, wherever it is not part of a longer name. */
        String in(String text) {
            return Pattern.compile("(?m)^[ \\t]*[#;].*|(?<![0-9./])(" + Pattern.quote(before) + ")(?![\\w.@-])")
                    .matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(found.group(1) == null ? found.group() : after));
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
        Stream<FileChange> inPlace = new TreeMap<>(source.containerFiles())
                .entrySet().stream()
                        .filter(file -> !ConfigSources.isPackaged(file.getKey())
                                && !file.getKey().matches("/(run|usr/share)/.*"))
                        .map(file -> new FileChange(file.getKey(), file.getValue(), replacement.in(file.getValue())));
        String dropIn = "/etc/systemd/system/" + source.unit() + ".d/" + DROP_IN;
        String existing = source.containerFiles().getOrDefault(dropIn, "");
        Stream<FileChange> overrides = new UnitCommands(source)
                .environment().all().stream()
                        .filter(variable -> !replacement.in(variable.value()).equals(variable.value()))
                        .map(variable -> new FileChange(
                                dropIn,
                                existing,
                                (existing.isEmpty() ? ConfigFileRewriter.HEADING + "[Service]\n" : existing)
                                        + "Environment="
                                        + UnitWordSplitter.literal(
                                                variable.name() + "=" + replacement.in(variable.value()))
                                        + "\n"));
        return Stream.concat(inPlace, overrides)
                .filter(change -> !change.after().equals(change.before()));
    }

    /** Returns what must stay the same: the mounts, and the options that etcd gets. */
    private static List<Object> rest(ContainerDefinition definition) {
        Map<String, String> variables = new UnitEnvironment(definition.variables()).values();
        variables.keySet().removeIf(name -> name.matches(".*(IMAGE|TAG|_VER).*"));
        return List.of(
                definition.volumes(),
                definition.flags().stream().map(ConfigSetting::written).toList(),
                variables);
    }
}
