package dev.rappel.engine.command;

import dev.rappel.engine.module.MemberData;
import dev.rappel.engine.module.MemberData.Location;
import dev.rappel.engine.module.MemberData.Reset;
import dev.rappel.engine.text.syntax.GlobPattern;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes the tasks that discard the data of a member. */
public record ResetFinder(MemberData data) {

    /**
     * Returns how a task resets the member, if it does.
     *
     * @param whileDown whether the member is stopped during the task. A restore at another time may only test a backup,
     *     so it counts only if it writes to the member's directory or to one that {@code configured} names
     * @param configured the lines that are added to files before the member starts again
     */
    public Optional<Reset> find(DataChanges task, boolean whileDown, List<String> configured) {
        boolean restores = task.commands().stream()
                .filter(command ->
                        data.restoreCommand().matcher(String.join(" ", command)).find())
                .anyMatch(command -> whileDown || writesToMember(command, configured));
        if (restores || anyLocation(task.overwritten(), ResetFinder::isOverwrittenAt)) {
            return Optional.of(Reset.RESTORE);
        }
        boolean forces = Stream.concat(
                        task.commands().stream().map(command -> String.join(" ", command)),
                        task.writtenLines().stream())
                .anyMatch(line -> !line.stripLeading().startsWith("#")
                        && data.newCluster().matcher(line).find());
        if (forces) {
            return Optional.of(Reset.NEW_CLUSTER);
        }
        return Optional.of(Reset.DELETION).filter(_ -> anyLocation(task.removed(), ResetFinder::isRemovedWith));
    }

    private boolean writesToMember(List<String> command, List<String> configured) {
        List<String> paths = command.stream()
                .skip(1)
                .map(word -> word.substring(word.indexOf('=') + 1))
                .filter(word -> word.startsWith("/"))
                .toList();
        return anyLocation(paths, ResetFinder::isOverwrittenAt)
                || paths.stream().anyMatch(path -> configured.stream().anyMatch(line -> line.contains(path)));
    }

    private boolean anyLocation(List<String> paths, BiPredicate<Location, String> test) {
        return paths.stream()
                .filter(path -> path.indexOf('\0') < 0)
                .anyMatch(path -> data.locations().stream().anyMatch(location -> test.test(location, path)));
    }

    /** Whether removing a path removes the files. */
    private static boolean isRemovedWith(Location location, String path) {
        List<String> parts = split(path);
        if (path.startsWith("$/")) {
            // An unknown directory counts as the member's if the rest of the path is typical of it.
            return parts.size() > 1
                    && !parts.get(1).contains("*")
                    && isPrefix(parts.subList(1, parts.size()), split(location.files()));
        }
        return path.startsWith("/") && isPrefix(parts, split(location.directory() + "/" + location.files()));
    }

    /** Whether copying to a path replaces the files. The path may also name an entry below one of them. */
    private static boolean isOverwrittenAt(Location location, String path) {
        List<String> parts = split(path);
        List<String> all = split(location.directory() + "/" + location.files());
        return contains(location, path) && isPrefix(parts.subList(0, Math.min(parts.size(), all.size())), all);
    }

    private static boolean contains(Location location, String path) {
        return path.startsWith("/") && Path.of(path).normalize().startsWith(location.directory());
    }

    private static boolean isPrefix(List<String> prefix, List<String> parts) {
        return prefix.size() <= parts.size()
                && IntStream.range(0, prefix.size())
                        .allMatch(i -> matches(prefix.get(i), parts.get(i)) || matches(parts.get(i), prefix.get(i)));
    }

    private static boolean matches(String glob, String name) {
        return GlobPattern.withoutClasses(glob).matches(name);
    }

    private static List<String> split(String path) {
        return Stream.of(Path.of(path).normalize().toString().split("/", -1))
                .filter(part -> !part.isEmpty())
                .toList();
    }
}
