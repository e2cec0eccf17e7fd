package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The existing paths on a new host that the member's user cannot access.
 *
 * @param emptyDirectories the directories that contain at most {@code lost+found}, such as the mount point of a new disk
 * @param others files, and directories that are in use
 */
record DeniedPaths(Set<String> emptyDirectories, Set<String> others) {
    static final DeniedPaths NONE = new DeniedPaths(Set.of(), Set.of());

    /**
     * The access that the member needs to a path.
     *
     * @param permissions any of the letters {@code rwx}
     * @param like the corresponding path on the source host
     */
    record Requirement(String path, String permissions, String like) {}

    /**
     * Checks the requirements on the new host. A requirement that the source host does not meet either is ignored: its
     * member runs, so systemd reads that file or grants the access in another way.
     */
    static DeniedPaths find(
            HostAccess host, HostAccess source, String user, String group, Collection<Requirement> requirements)
            throws Failure, InterruptedException {
        DeniedPaths denied = query(host, user, group, requirements, Requirement::path);
        List<Requirement> unmet =
                requirements.stream().filter(r -> denied.contains(r.path())).toList();
        if (unmet.isEmpty()) {
            return NONE;
        }
        DeniedPaths onSource = query(source, user, group, unmet, Requirement::like);
        Map<Boolean, Set<String>> byEmptiness = unmet.stream()
                .filter(r -> !onSource.contains(r.like()))
                .map(Requirement::path)
                .collect(Collectors.partitioningBy(denied.emptyDirectories::contains, Collectors.toSet()));
        return new DeniedPaths(byEmptiness.getOrDefault(true, Set.of()), byEmptiness.getOrDefault(false, Set.of()));
    }

    boolean contains(String path) {
        return emptyDirectories.contains(path) || others.contains(path);
    }

    private static DeniedPaths query(
            HostAccess host,
            String user,
            String group,
            Collection<Requirement> requirements,
            Function<Requirement, String> path)
            throws Failure, InterruptedException {
        String[] arguments = Stream.concat(
                        Stream.of(user, group),
                        requirements.stream().flatMap(r -> Stream.of(r.permissions(), path.apply(r))))
                .toArray(String[]::new);
        Set<String> empty = new HashSet<>();
        Set<String> others = new HashSet<>();
        String script = ScriptFactory.text(DeniedPaths.class, "denied.sh");
        for (String line : SafetyQuery.of("the permissions of the member's user", script, arguments)
                .lines(host)) {
            String[] parts = line.split(" ", 2);
            (parts[0].equals("empty") ? empty : others).add(parts[1]);
        }
        return new DeniedPaths(empty, others);
    }
}
