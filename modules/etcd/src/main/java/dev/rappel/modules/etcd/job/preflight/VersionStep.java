package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A step from one minor version to the next, and the problems that block it. Performs no I/O.
 *
 * @param from the minor version that the members run, ignoring those already on the target
 * @param walkable whether the versions are equal or adjacent
 */
record VersionStep(MinorVersion from, MinorVersion to, boolean walkable, List<ClusterProblem> findings) {
    VersionStep {
        findings = List.copyOf(findings);
    }

    static VersionStep of(PreflightContext context, PreflightArguments args) {
        MinorVersion to = MinorVersion.of(args.to());
        List<ClusterProblem> found = new ArrayList<>();
        Map<String, VersionNumber> runs = new LinkedHashMap<>();
        context.hosts().forEach(h -> context.runs(h).ifPresent(version -> runs.put(h.host(), version)));
        TreeSet<MinorVersion> others = new TreeSet<>();
        runs.values().stream().map(MinorVersion::of).filter(m -> !m.equals(to)).forEach(others::add);
        Optional<MinorVersion> wanted = args.from().map(MinorVersion::of);
        if (others.size() > 1) {
            found.add(new ClusterProblem(
                    "the cluster",
                    "its members run several minor versions: " + describe(runs),
                    sameVersionHelp(others.first(), others.last())));
        } else if (wanted.isPresent() && !others.isEmpty() && !others.contains(wanted.get())) {
            found.add(new ClusterProblem(
                    "the cluster",
                    "the playbook starts from etcd " + wanted.get() + ", but the members run " + describe(runs),
                    firstStepHelp(others.first(), to, args)));
        }
        MinorVersion from =
                others.isEmpty() ? wanted.filter(w -> runs.isEmpty()).orElse(to) : farthest(others, to);
        boolean near = from.equals(to) || from.isNextTo(to);
        if (!near) {
            found.add(new ClusterProblem(
                    "the cluster",
                    "from " + from + " to " + to + " is more than one minor version",
                    firstStepHelp(from, to, args)));
        }
        return new VersionStep(from, to, near, found);
    }

    private static String sameVersionHelp(MinorVersion oldest, MinorVersion newest) {
        return "move all members to the same minor version first"
                + newest.playbookTo(oldest)
                        .map(down -> ": to %s with %s, or to %s with %s"
                                .formatted(oldest, down, newest, newest.rollbackPlaybook()))
                        .orElse("");
    }

    /** Names the playbook that leads from the running version towards the target. */
    private static String firstStepHelp(MinorVersion running, MinorVersion to, PreflightArguments args) {
        MinorVersion next = running.towards(to);
        Optional<String> playbook = running.playbookTo(next)
                .map(step -> args.back() && running.compareTo(next) < 0 ? next.rollbackPlaybook() : step);
        String with = playbook.map(name -> " with " + name).orElse("");
        String help = next.equals(to)
                ? "change to " + to + with
                : "change to " + next + " first" + with + ", or use etcd-change-version.yml for all steps";
        // Whoever has chosen a downgrade may mean the direction rather than the target, and likewise for an upgrade.
        int direction = args.from()
                .map(from -> Integer.signum(to.compareTo(MinorVersion.of(from))))
                .orElse(0);
        MinorVersion onward = new MinorVersion(running.major(), running.minor() + direction);
        return args.back() || onward.equals(next)
                ? help
                : help
                        + running.playbookTo(onward)
                                .map(name -> ", or to " + onward + " with " + name)
                                .orElse("");
    }

    /** Whether the step leads from 3.5 to 3.4 or back. */
    boolean involves34() {
        return from.isNextTo(to)
                && (EtcdVersions.DOWNGRADE_BY_OPTION.includes(from) || EtcdVersions.DOWNGRADE_BY_OPTION.includes(to));
    }

    private static MinorVersion farthest(TreeSet<MinorVersion> others, MinorVersion to) {
        return others.first().compareTo(to) < 0 ? others.first() : others.last();
    }

    private static String describe(Map<String, VersionNumber> runs) {
        return String.join(
                ", ",
                runs.entrySet().stream()
                        .map(e -> e.getKey() + " " + e.getValue())
                        .toList());
    }
}
