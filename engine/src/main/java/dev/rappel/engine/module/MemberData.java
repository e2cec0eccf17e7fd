package dev.rappel.engine.module;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a member keeps its data, and how its service is reset. The plan uses this to recognize work that only makes
 * sense while the whole cluster is down.
 *
 * @param variables the shell variables that conventionally hold those locations
 * @param restoreCommand finds a restore in a command's arguments, joined with spaces
 * @param newCluster finds what forces a new cluster, in such a command or in a line of a configuration file
 */
public record MemberData(
        List<Location> locations, Map<String, String> variables, Pattern restoreCommand, Pattern newCluster) {
    public MemberData {
        locations = List.copyOf(locations);
        variables = Map.copyOf(variables);
    }

    /** A way to discard a cluster's present state. */
    public enum Reset {
        RESTORE,
        NEW_CLUSTER,
        DELETION
    }

    /**
     * Files without which the member has lost its data.
     *
     * @param directory the absolute path of a directory that belongs to the member
     * @param files a glob, relative to the directory
     */
    public record Location(String directory, String files) {
        /** Whether removing a path removes the files. */
        boolean isRemovedWith(String path) {
            List<String> parts = split(path);
            if (path.startsWith("$/")) {
                // An unknown directory counts as the member's if the rest of the path is typical of it.
                return parts.size() > 1
                        && !parts.get(1).contains("*")
                        && isPrefix(parts.subList(1, parts.size()), split(files));
            }
            return path.startsWith("/") && isPrefix(parts, split(directory + "/" + files));
        }

        /** Whether copying to a path replaces the files. The path may also name an entry below one of them. */
        boolean isOverwrittenAt(String path) {
            List<String> parts = split(path);
            List<String> all = split(directory + "/" + files);
            return contains(path) && isPrefix(parts.subList(0, Math.min(parts.size(), all.size())), all);
        }

        boolean contains(String path) {
            return path.startsWith("/") && Path.of(path).normalize().startsWith(directory);
        }

        private static boolean isPrefix(List<String> prefix, List<String> parts) {
            return prefix.size() <= parts.size()
                    && IntStream.range(0, prefix.size())
                            .allMatch(
                                    i -> matches(prefix.get(i), parts.get(i)) || matches(parts.get(i), prefix.get(i)));
        }

        private static boolean matches(String glob, String name) {
            String regex = Pattern.quote(glob).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q");
            return name.matches(regex);
        }

        private static List<String> split(String path) {
            return Stream.of(Path.of(path).normalize().toString().split("/", -1))
                    .filter(part -> !part.isEmpty())
                    .toList();
        }
    }

    /**
     * Returns how a task resets the member, if it does.
     *
     * @param whileDown whether the member is stopped during the task. A restore at another time may only test a backup,
     *     so it counts only if it writes to the member's directory or to one that {@code configured} names
     * @param configured the lines that are added to files before the member starts again
     */
    public Optional<Reset> findReset(DataChanges task, boolean whileDown, List<String> configured) {
        boolean restores = task.commands().stream()
                .filter(command ->
                        restoreCommand.matcher(String.join(" ", command)).find())
                .anyMatch(command -> whileDown || writesToMember(command, configured));
        if (restores || anyLocation(task.overwritten(), Location::isOverwrittenAt)) {
            return Optional.of(Reset.RESTORE);
        }
        boolean forces = Stream.concat(
                        task.commands().stream().map(command -> String.join(" ", command)),
                        task.writtenLines().stream())
                .anyMatch(line -> !line.stripLeading().startsWith("#")
                        && newCluster.matcher(line).find());
        if (forces) {
            return Optional.of(Reset.NEW_CLUSTER);
        }
        return Optional.of(Reset.DELETION).filter(_ -> anyLocation(task.removed(), Location::isRemovedWith));
    }

    private boolean writesToMember(List<String> command, List<String> configured) {
        List<String> paths = command.stream()
                .skip(1)
                .map(word -> word.substring(word.indexOf('=') + 1))
                .filter(word -> word.startsWith("/"))
                .toList();
        return anyLocation(paths, Location::isOverwrittenAt)
                || paths.stream().anyMatch(path -> configured.stream().anyMatch(line -> line.contains(path)));
    }

    private boolean anyLocation(List<String> paths, BiPredicate<Location, String> test) {
        return paths.stream()
                .filter(path -> path.indexOf('\0') < 0)
                .anyMatch(path -> locations.stream().anyMatch(location -> test.test(location, path)));
    }
}
