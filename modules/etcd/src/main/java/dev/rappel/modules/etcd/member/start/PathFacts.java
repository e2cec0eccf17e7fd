package dev.rappel.modules.etcd.member.start;

import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a host has at some absolute paths, and on the way to them.
 *
 * @param lines the output of {@code path-facts.sh}
 */
public record PathFacts(KeywordLines lines) {

    public static final PathFacts NONE = parse("");

    /** @param mode such as {@code drwxr-xr-x}, followed by {@code +} if there is an ACL */
    public record Permissions(String mode, String owner, String group) {}

    /** @param freeBytes the largest number if the file system does not say */
    public record Mount(long freeBytes, List<String> options, String target) {}

    /** @param directories those whose {@link #entries} matter */
    public static SafetyQuery query(Collection<String> directories, Collection<String> others) {
        List<String> listed = directories.stream().distinct().toList();
        Stream<String> ancestors =
                Stream.concat(listed.stream(), others.stream()).flatMap(path -> fromRoot(path).stream());
        Stream<String> paths = Stream.concat(listed.stream(), ancestors).distinct();
        return SafetyQuery.of(
                "the member's directories",
                ScriptFactory.text(PathFacts.class, "path-facts.sh"),
                Stream.concat(Stream.of(Integer.toString(listed.size())), paths).toArray(String[]::new));
    }

    public static PathFacts parse(String output) {
        return new PathFacts(KeywordLines.parse(output, "\t"));
    }

    public boolean exists(String path) {
        return permissions(path).isPresent();
    }

    public boolean isReadOnly(String path) {
        return lines.all("readonly").contains(path);
    }

    public List<String> entries(String directory) {
        return lines.all("entry:" + directory);
    }

    public Optional<Permissions> permissions(String path) {
        return lines.first("path:" + path)
                .map(line -> line.split(" ", 3))
                .map(fields -> new Permissions(fields[0], fields[1], fields[2]));
    }

    /** Returns the file system that has the path, or would have it. */
    public Optional<Mount> mount(String path) {
        return lines.first("mount:" + createdIn(path))
                .map(line -> line.split(" ", 3))
                .map(fields -> new Mount(
                        fields[0].matches("[0-9]{1,18}") ? Long.parseLong(fields[0]) : Long.MAX_VALUE,
                        List.of(fields[1].split(",", -1)),
                        fields[2].replace("\\x20", " ")));
    }

    /** Returns the path without the links in that part of it which exists. */
    public String resolved(String path) {
        String existing = nearestExisting(path);
        return lines.first("real:" + existing).orElse(existing) + path.substring(existing.length());
    }

    boolean isLink(String path) {
        String inParent = resolved(parent(path)).replaceFirst("/$", "") + path.substring(path.lastIndexOf('/'));
        return isDanglingLink(path) || !resolved(path).equals(inParent);
    }

    boolean isMountPoint(String path) {
        return mount(path).map(Mount::target).equals(Optional.of(resolved(path)));
    }

    public boolean isDanglingLink(String path) {
        return permissions(path).filter(found -> found.mode().startsWith("l")).isPresent();
    }

    /**
     * Returns the path if it exists, or else where it would be created. A dangling link is followed, because a restore
     * creates its target, as systemd does for a dynamic user.
     */
    String createdIn(String path) {
        return fromRoot(path).stream()
                .flatMap(each -> lines.first("toward:" + each).stream())
                .findFirst()
                .orElseGet(() -> nearestExisting(path));
    }

    private String nearestExisting(String path) {
        return fromRoot(path).reversed().stream()
                .filter(each -> exists(each) && !isDanglingLink(each))
                .findFirst()
                .orElse("/");
    }

    /** Returns the path's ancestors, followed by itself. */
    public static List<String> fromRoot(String path) {
        return path.equals("/")
                ? List.of(path)
                : Stream.concat(fromRoot(parent(path)).stream(), Stream.of(path))
                        .toList();
    }

    public static String parent(String path) {
        return path.lastIndexOf('/') < 1 ? "/" : path.substring(0, path.lastIndexOf('/'));
    }
}
