package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.UnsupportedVersion;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Installation.Binaries.Directories;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Preflight checks on one host for a change of the etcd version. */
public final class VersionChangeCheck {
    /** The space needed for the three binaries: staged, installed, and in a copied version directory. */
    private static final long BINARY_BYTES = 250L << 20;

    /** The space needed to install copies of the staged binaries. */
    private static final long INSTALL_BYTES = 100L << 20;

    private VersionChangeCheck() {}

    /**
     * Returns all problems found.
     *
     * @param from the minor version that the configuration is written for
     * @param to the target minor version; equals {@code from} for a patch update
     * @param release the version to install, with its patch if that is known
     * @param freeSpaceFactor the free space required in the data directory, as a multiple of the
     *     database size
     */
    public static List<HostProblem> of(
            Member member, MinorVersion from, MinorVersion to, VersionNumber release, double freeSpaceFactor) {
        List<HostProblem> found = new ArrayList<>();
        Optional<HostProblem> unusable = member.supervisor().versionRefusal(member);
        if (unusable.isPresent()) {
            return List.of(unusable.get());
        }
        if (!member.host().isRoot()) {
            found.add(new HostProblem("only root can read the member's state", "add `become: true` to the play"));
        }
        Optional<UnsupportedVersion> unsupported =
                UnsupportedVersion.among(Stream.concat(member.runningMinor().stream(), Stream.of(from, to)));
        if (unsupported.isPresent()) {
            return List.of(
                    new HostProblem(unsupported.get().why(), unsupported.get().help()));
        }
        if (!ConfigTranslator.supports(from, to)) {
            found.add(new HostProblem(
                    "cannot change directly from etcd " + from + " to " + to,
                    "change one minor version at a time, between %s and %s"
                            .formatted(EtcdVersions.OLDEST, EtcdVersions.NEWEST)));
            return Collections.unmodifiableList(found);
        }
        if (member.etcd().isEmpty()) {
            found.add(missingBinary(member));
        }
        readOnlyDirectory(member).ifPresent(found::add);
        noexecDirectory(member).ifPresent(found::add);
        MemberConfig config = member.config(from);
        ConfigTranslation translation = CheckedTranslation.of(member, from, to);
        translation.refusals().forEach(r -> found.add(problem(r)));
        // The start checks report what the present version rejects too.
        if (OptionConflicts.rejectedBy(from, config).findAny().isEmpty()
                && translation.refusals().isEmpty()
                && !member.isKeptFor(to, from)) {
            found.addAll(afterTranslation(
                    ConfigFileInstaller.promised(member, translation).stopped(), config, from, to));
        }
        checkDataSpace(member, config, freeSpaceFactor, found);
        checkBinarySpace(member, release, found);
        return Collections.unmodifiableList(found);
    }

    /**
     * Returns the option problems that would block a later step of the version change. Translates the configuration
     * one minor version at a time, and stops when the result can no longer be predicted.
     */
    public static List<HostProblem> ofLaterSteps(Member member, MinorVersion first, MinorVersion target) {
        Member predicted = member;
        for (MinorVersion from = first; !from.equals(target); from = from.towards(target)) {
            MinorVersion to = from.towards(target);
            if (!ConfigTranslator.supports(from, to) || member.isKeptFor(to, from)) {
                break;
            }
            MemberConfig config = predicted.config(from);
            if (config.parseError().isPresent()) {
                break;
            }
            ConfigTranslation translation = CheckedTranslation.of(predicted, from, to);
            if (!translation.refusals().isEmpty()) {
                return from.equals(first)
                        ? List.of()
                        : translation.refusals().stream()
                                .map(VersionChangeCheck::problem)
                                .toList();
            }
            // The options of the current process no longer apply after the first restart.
            predicted = ConfigFileInstaller.promised(predicted, translation).stopped();
            List<HostProblem> rejected = afterTranslation(predicted, member.config(first), from, to);
            if (!rejected.isEmpty()) {
                return from.equals(first) ? List.of() : rejected;
            }
        }
        return List.of();
    }

    /** Returns what the restart would refuse once the target version is installed. */
    private static List<HostProblem> afterTranslation(
            Member translated, MemberConfig present, MinorVersion from, MinorVersion to) {
        MemberConfig next = translated.config(to).forEditing(to).locatedAs(present);
        // A wrapper has started the present version. What that would reject too was therefore misread in the script.
        List<HostProblem> misread =
                next.wrapper() ? OptionConflicts.rejectedBy(from, next).toList() : List.of();
        return OptionConflicts.rejectedBy(to, next)
                .filter(problem -> !misread.contains(problem))
                .map(problem -> new HostProblem("with etcd " + to + ", " + problem.what(), problem.help()))
                .toList();
    }

    private static HostProblem problem(ConfigTranslation.Refusal refusal) {
        return new HostProblem(refusal.setting() + " (" + refusal.where() + "): " + refusal.why(), refusal.help());
    }

    /** Reports that the unit does not exist, and how etcd runs on the host instead. */
    public static HostProblem noUnit(Member member) {
        OtherEtcdInstances other = member.host().otherInstances();
        return new HostProblem(other.why(member.unit(), false), other.help());
    }

    /** Reports that the unit starts no etcd binary that could be replaced. */
    public static HostProblem missingBinary(Member member) {
        OtherEtcdInstances other = member.host().otherInstances();
        return !other.anyOnHost() && other.apiServerUrls().isEmpty()
                ? new HostProblem(
                        member.unit() + " does not start an etcd binary installed on this host",
                        "point ExecStart at the etcd binary, or at a `docker run` or `podman run` of it")
                : new HostProblem(other.why(member.unit(), true), other.help());
    }

    /** Reports an install directory that is not writable. */
    public static Optional<HostProblem> readOnlyDirectory(Member member) {
        return directories(member)
                .flatMap(Directories::readOnly)
                .map(
                        directory -> new HostProblem(
                                "cannot write to " + directory + ", where etcd is installed",
                                "check for a read-only mount or restrictive file attributes; if the store is read-only by design, as Nix's is, write a playbook with `etcd.downgrade`, your own switch of the unit or package, and `etcd.start`"));
    }

    /** Reports a staging directory that is mounted noexec. */
    public static Optional<HostProblem> noexecDirectory(Member member) {
        return directories(member)
                .flatMap(Directories::noexec)
                .map(directory -> new HostProblem(
                        "cannot run binaries from "
                                + directory
                                + ", where new releases are staged: its file system is mounted with noexec",
                        "stage them on a file system without noexec, for example with -e " + StagingOptions.VARIABLE
                                + "=/opt/rappel"));
    }

    /**
     * Returns a problem if the only running Kubernetes API server depends on this member. Returns empty if another
     * API server is running, or if no other host has one.
     */
    public static Optional<HostProblem> lastApiServer(Member member, List<Member> others) {
        boolean runs = StaticPod.hasApiServer(member).orElse(false);
        List<Boolean> rest = others.stream()
                .flatMap(other -> StaticPod.hasApiServer(other).stream())
                .toList();
        return runs && !rest.isEmpty() && !rest.contains(true)
                ? Optional.of(new HostProblem(
                        "this node's API server is the only one running and would fail while the member is down",
                        "start the API servers on the other control-plane nodes first"))
                : Optional.empty();
    }

    private static void checkDataSpace(
            Member member, MemberConfig config, double freeSpaceFactor, List<HostProblem> found) {
        Optional<DataDirectory> data = member.dataDirectory(config);
        if (data.isEmpty() && config.parseError().isEmpty()) {
            found.add(new HostProblem(
                    "the member's data directory " + config.value("data-dir").orElse("(not configured)")
                            + " was not found",
                    "start the member once, or correct its data-dir"));
        }
        data.filter(d -> d.freeBytes() < d.dbBytes() * freeSpaceFactor)
                .ifPresent(d -> found.add(new HostProblem(
                        "only %s free at %s, and the database size is %s"
                                .formatted(mib(d.freeBytes()), d.path(), mib(d.dbBytes())),
                        "free up disk space (required: %s times the database size), or set etcd_free_space"
                                .formatted(freeSpaceFactor))));
    }

    private static void checkBinarySpace(Member member, VersionNumber release, List<HostProblem> found) {
        Predicate<VersionNumber> isTarget = version -> release.parts().size() < 3
                ? MinorVersion.of(version).equals(MinorVersion.of(release))
                : version.equals(release);
        if (member.installed().filter(isTarget).isPresent()) {
            return;
        }
        boolean uploads = member.installation().staged().entrySet().stream()
                .noneMatch(staged -> staged.getValue().containsKey("etcd")
                        && VersionNumber.parse(staged.getKey()).filter(isTarget).isPresent());
        Optional<String> installDirectory = member.hostInstallation().flatMap(Installation.Binaries::installDirectory);
        long needed = uploads ? BINARY_BYTES : INSTALL_BYTES;
        directories(member).map(Directories::freeBytes).orElse(Map.of()).forEach((directory, bytes) -> {
            if (bytes < needed && (uploads || installDirectory.equals(Optional.of(directory)))) {
                found.add(new HostProblem(
                        "only %s free at %s, where binaries are staged or installed".formatted(mib(bytes), directory),
                        "free " + mib(needed)));
            }
        });
    }

    private static Optional<Directories> directories(Member member) {
        return member.hostInstallation().map(Installation.Binaries::directories);
    }

    private static String mib(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
