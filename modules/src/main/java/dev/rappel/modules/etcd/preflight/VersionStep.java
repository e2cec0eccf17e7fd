package dev.rappel.modules.etcd.preflight;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.host.ArchiveVersionReader;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The step from one minor to the next, and what is wrong with taking it; pure.
 *
 * @param from the minor that the members run, those that have arrived aside
 * @param walkable whether there is a way from the one to the other at all
 */
record VersionStep(
        MinorVersion from, MinorVersion to, boolean walkable, List<ClusterProblem> findings) {
    VersionStep {
        findings = List.copyOf(findings);
    }

    static VersionStep of(PreflightContext situation, PreflightArguments args) {
        MinorVersion to = MinorVersion.of(args.to());
        List<ClusterProblem> found = new ArrayList<>();
        Map<String, VersionNumber> runs = new LinkedHashMap<>();
        situation
                .hosts()
                .forEach(h -> situation.runs(h).ifPresent(version -> runs.put(h.host(), version)));
        TreeSet<MinorVersion> others = new TreeSet<>();
        runs.values().stream()
                .map(MinorVersion::of)
                .filter(m -> !m.equals(to))
                .forEach(others::add);
        Optional<MinorVersion> wanted = args.from().map(MinorVersion::of);
        if (others.size() > 1) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "its members run several minor versions: " + told(runs),
                            "bring all of them to one minor first"));
        } else if (wanted.isPresent() && !others.isEmpty() && !others.contains(wanted.get())) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "the playbook starts from etcd "
                                    + wanted.get()
                                    + ", but the members run "
                                    + told(runs),
                            "use the playbook for the version that runs"));
        }
        MinorVersion from =
                others.isEmpty()
                        ? wanted.filter(w -> runs.isEmpty()).orElse(to)
                        : farthest(others, to);
        boolean near = from.equals(to) || from.isNextTo(to);
        if (!near) {
            MinorVersion next = from.towards(to);
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "from " + from + " to " + to + " is more than one minor version",
                            "go to "
                                    + next
                                    + " first, or take etcd-change-version.yml for the whole way"));
        }
        if (!args.anyPatch()) {
            MinimumPatches floors = MinimumPatches.of(from, to);
            // The version that ran before may return, whatever its patch.
            if (!args.back()) {
                tooOld(from, situation.target(args.to())).ifPresent(found::add);
            }
            members(runs, floors, from, to, found);
        }
        return new VersionStep(from, to, near, found);
    }

    private static MinorVersion farthest(TreeSet<MinorVersion> others, MinorVersion to) {
        return others.first().compareTo(to) < 0 ? others.first() : others.last();
    }

    /** Returns why a release is too old to be installed on a cluster of another minor. */
    static Optional<ClusterProblem> tooOld(MinorVersion from, VersionNumber target) {
        MinorVersion to = MinorVersion.of(target);
        MinimumPatches floors = MinimumPatches.of(from, to);
        if (ArchiveVersionReader.isMinor(target) || target.patch() >= floors.target()) {
            return Optional.empty();
        }
        String rollback =
                from.compareTo(to) < 0
                        ? "; to return to the "
                                + to
                                + " binaries that a downgrade kept on the hosts, run "
                                + to.playbookBack()
                                + (from.isNextTo(to) ? "" : " from " + to.towards(from))
                        : "";
        return Optional.of(
                new ClusterProblem(
                        "the target",
                        target + " is too old a patch of " + to + ": " + floors.fault(),
                        "take " + to + "." + floors.target() + " or newer" + rollback));
    }

    private static void members(
            Map<String, VersionNumber> runs,
            MinimumPatches floors,
            MinorVersion from,
            MinorVersion to,
            List<ClusterProblem> found) {
        runs.forEach((host, version) -> {
            if (MinorVersion.of(version).equals(from) && version.patch() < floors.members()) {
                found.add(
                        new ClusterProblem(
                                host,
                                "it runs " + version + ", which cannot be changed to " + to,
                                "bring it to "
                                        + from
                                        + "."
                                        + floors.members()
                                        + " or newer first"));
            }
        });
    }

    private static String told(Map<String, VersionNumber> runs) {
        return String.join(
                ", ", runs.entrySet().stream().map(e -> e.getKey() + " " + e.getValue()).toList());
    }
}
