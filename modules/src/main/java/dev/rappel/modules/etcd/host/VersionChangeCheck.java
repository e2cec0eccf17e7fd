package dev.rappel.modules.etcd.host;

import dev.rappel.modules.etcd.cluster.OtherEtcdInstances;
import dev.rappel.modules.etcd.config.ConfigTranslation;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Everything on one host that would refuse a change of etcd's version, found before it begins. */
public final class VersionChangeCheck {
    /** The size of the three programs, kept old ones included. */
    private static final long PROGRAM_BYTES = 250L << 20;

    private VersionChangeCheck() {}

    /**
     * All findings at once.
     *
     * @param from the minor that the configuration is written for
     * @param to the minor that comes; the same as {@code from} for a change of the patch
     * @param space how many times the size of the database must be free where it lies
     */
    public static List<HostProblem> of(
            DiscoveredMember member, MinorVersion from, MinorVersion to, double space) {
        List<HostProblem> found = new ArrayList<>();
        Optional<HostProblem> unusable = member.supervisor().refusal(member);
        if (unusable.isPresent()) {
            return List.of(unusable.get());
        }
        if (!member.isRoot()) {
            found.add(
                    new HostProblem(
                            "only root can read the member's state",
                            "add `become: true` to the play"));
        }
        if (!ConfigTranslator.knows(from, to)) {
            found.add(
                    new HostProblem(
                            "there is no way from etcd " + from + " to " + to,
                            "go one minor version at a time, between 3.4 and 3.7"));
            return found;
        }
        if (!member.programs().containsKey("etcd")) {
            found.add(noProgram(member));
        }
        fixed(member).ifPresent(found::add);
        barred(member).ifPresent(found::add);
        MemberConfig config = member.config(from);
        ConfigTranslator.translate(config, from, to).refusals().forEach(r -> found.add(problem(r)));
        RestartHindrances.hindrances(member, config).forEach(found::add);
        room(member, config, space, found);
        if (from.equals(to) || !isReady(member, to)) { // there is no telling which patch comes
            roomForPrograms(member, found);
        }
        return found;
    }

    /**
     * Returns the options that a step after the first one would refuse, by translating the
     * configuration from minor to minor. It stops where the configuration cannot be predicted.
     */
    public static List<HostProblem> ofLaterSteps(
            DiscoveredMember member, MinorVersion first, MinorVersion target) {
        DiscoveredMember predicted = member;
        for (MinorVersion from = first; !from.equals(target); from = from.towards(target)) {
            MinorVersion to = from.towards(target);
            if (!ConfigTranslator.knows(from, to) || member.isKeptFor(to, from)) {
                break;
            }
            MemberConfig config = predicted.config(from);
            if (config.trouble().isPresent()) {
                break;
            }
            ConfigTranslation translation = ConfigTranslator.translate(config, from, to);
            if (!translation.refusals().isEmpty()) {
                return from.equals(first)
                        ? List.of()
                        : translation.refusals().stream().map(VersionChangeCheck::problem).toList();
            }
            // The options of today's process are gone after the first restart.
            predicted = ConfigFileInstaller.promised(predicted, translation).stopped();
        }
        return List.of();
    }

    private static HostProblem problem(ConfigTranslation.Refusal refusal) {
        return new HostProblem(
                refusal.setting() + " (" + refusal.where() + "): " + refusal.why(), refusal.help());
    }

    /** The problem that systemd knows no such unit, with what runs etcd there. */
    static HostProblem noUnit(DiscoveredMember member) {
        OtherEtcdInstances other = member.elsewhere();
        return new HostProblem(other.why(member.unit(), false), other.help());
    }

    /** The problem that the unit starts no program that could be replaced. */
    static HostProblem noProgram(DiscoveredMember member) {
        OtherEtcdInstances other = member.elsewhere();
        return member.property(DiscoveredMember.ELSEWHERE).isEmpty()
                ? new HostProblem(
                        member.unit() + " does not start an etcd of this host",
                        "let ExecStart name etcd itself; containers, images and scripts in its name"
                                + " are not handled")
                : new HostProblem(other.why(member.unit(), true), other.help());
    }

    /** The reason why no program can take the place of etcd's. */
    static Optional<HostProblem> fixed(DiscoveredMember member) {
        return member.fixed()
                .map(folder ->
                        new HostProblem(
                                "cannot write to " + folder + ", where etcd is installed",
                                "make it writable: its file system is read-only, or its attributes"
                                        + " forbid it"));
    }

    /** The reason why no program can be staged and verified. */
    static Optional<HostProblem> barred(DiscoveredMember member) {
        return member.barred()
                .map(folder ->
                        new HostProblem(
                                "no program can be started from "
                                        + folder
                                        + ", where the new ones are tried: its file system is"
                                        + " mounted with noexec",
                                "mount it with exec, or put a file system with exec at "
                                        + BinaryModule.FOLDER));
    }

    /**
     * The reason why a member must stay that is the last one with an API server; empty where others
     * have one that runs, and where there never was another.
     */
    public static Optional<HostProblem> lastApiServer(
            DiscoveredMember member, List<DiscoveredMember> others) {
        boolean runs = StaticPod.hasApiServer(member).orElse(false);
        List<Boolean> rest =
                others.stream().flatMap(other -> StaticPod.hasApiServer(other).stream()).toList();
        return runs && !rest.isEmpty() && !rest.contains(true)
                ? Optional.of(
                        new HostProblem(
                                "its API server is the only one that runs, and fails while the"
                                        + " member is down",
                                "start those of the other control-plane nodes first"))
                : Optional.empty();
    }

    private static void room(
            DiscoveredMember member, MemberConfig config, double space, List<HostProblem> found) {
        Optional<DiscoveredMember.DataFolder> data = member.dataFolder(config);
        if (data.isEmpty() && config.trouble().isEmpty()) {
            found.add(
                    new HostProblem(
                            "its data directory "
                                    + config.value("data-dir").orElse("(not configured)")
                                    + " was not found",
                            "start the member once, or correct its data-dir"));
        }
        data.filter(d -> d.freeBytes() < d.dbBytes() * space)
                .ifPresent(d ->
                        found.add(
                                new HostProblem(
                                        "only %s are free at %s, whose database has %s"
                                                .formatted(
                                                        mib(d.freeBytes()),
                                                        d.path(),
                                                        mib(d.dbBytes())),
                                        "free %s times the size of the database, or set etcd_free_space"
                                                .formatted(space))));
    }

    /** Whether nothing has to be sent any more: its programs lie ready, or are installed. */
    private static boolean isReady(DiscoveredMember member, MinorVersion minor) {
        return member.installed().map(MinorVersion::of).filter(minor::equals).isPresent()
                || member.staged().entrySet().stream()
                        .filter(staged -> staged.getValue().containsKey("etcd"))
                        .anyMatch(staged ->
                                MinorVersion.parse(staged.getKey()).equals(Optional.of(minor)));
    }

    private static void roomForPrograms(DiscoveredMember member, List<HostProblem> found) {
        member.room()
                .forEach((folder, bytes) -> {
                    if (bytes < PROGRAM_BYTES) {
                        found.add(
                                new HostProblem(
                                        "only %s are free at %s, where programs are put"
                                                .formatted(mib(bytes), folder),
                                        "free " + mib(PROGRAM_BYTES)));
                    }
                });
    }

    private static String mib(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
