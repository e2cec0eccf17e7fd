package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.mount.MountFault;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import dev.rappel.modules.etcd.member.mount.Mounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that a member's data and WAL will still be available after a reboot, and that a start mounts nothing over
 * them. Otherwise etcd starts without data, and a single member then forms a new cluster.
 */
final class DataMountRule implements StartRule {
    private static final String BENEATH_NEW_DATA = MemberScripts.HIDDEN_DATA_FUNCTIONS + """
            for file in "$2"/*.wal; do [ ! -e "$file" ] || [ ! -e "$1/member/snap/db" ] || exit 0; done
            find_hidden_data "$1" "$2" "$3"
            """;
    private static final String SAME_DATA = ScriptFactory.text(DataMountRule.class, "same-data.sh");
    private static final Duration DIGEST_TIMEOUT = Duration.ofMinutes(10);

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        Member member = start.member();
        String unit = member.deployment().unit().map(Deployment.Unit::name).orElse("");
        // Without data in view, the file system that the start mounts may be the one that has it.
        boolean atStake = !unit.isEmpty() && member.data().stream().anyMatch(directory -> holdsData(member, directory));
        return start.occasion() == Occasion.REBOOT || atStake
                ? List.of(Mounts.query(unit, directories(start)))
                : List.of();
    }

    private static List<String> directories(MemberStart start) {
        Member member = start.member();
        // Only root can see which of the configured directories holds the database.
        boolean all = start.occasion() == Occasion.REBOOT && !member.host().isRoot();
        Stream<String> data = member.data().stream()
                .filter(dir -> all || holdsData(member, dir))
                .flatMap(dir -> Stream.of(dir.path(), dir.path() + "/member/snap", dir.path() + "/member/wal"));
        return Stream.concat(data, start.option("wal-dir").map(member::locate).stream())
                .toList();
    }

    private static boolean holdsData(Member member, DataDirectory directory) {
        return directory.isOpen() || (member.process().isEmpty() && directory.dbBytes() > 0);
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        List<SafetyQuery> queries = queries(start);
        if (queries.isEmpty()) {
            return List.of();
        }
        Mounts mounts = Mounts.parse(probe.answer(queries.getFirst()));
        Optional<Fault> fault = start.occasion() == Occasion.REBOOT
                ? beforeReboot(start, mounts)
                : beforeStart(start, mounts, probe.host());
        return fault.stream().toList();
    }

    private static Optional<Fault> beforeReboot(MemberStart start, Mounts mounts) {
        return afterReboot(start, mounts)
                .map(fault -> fault.kind() == MountFault.Kind.NOT_AWAITED
                        ? Fault.advice(fault.problem())
                        : Fault.harm(fault.problem())
                                .waivedBy(
                                        MountSettings.ASSUME_MOUNTED,
                                        fault.restsOnConfiguration() && start.has(MemberStart.Trait.ASSUME_MOUNTED)))
                .min(Comparator.comparing(Fault::severity)
                        .thenComparing(fault -> fault.acceptedBy().isPresent()));
    }

    private static Stream<MountFault> afterReboot(MemberStart start, Mounts mounts) {
        return directories(start).stream().flatMap(directory -> mounts.afterReboot(directory).stream());
    }

    private static Optional<Fault> beforeStart(MemberStart start, Mounts mounts, HostAccess host)
            throws Failure, InterruptedException {
        List<MountFault> required = directories(start).stream()
                .flatMap(directory -> mounts.atStart(directory).stream())
                .toList();
        for (MountFault fault : required) {
            if (start.hasProcess() || !isReplacedByCopy(host, mounts, fault)) {
                return Optional.of(Fault.harm(fault.problem()).restingOn(StartInput.DATA));
            }
        }
        // A member that has run there earlier in this run has its latest data there.
        boolean wasDown = !start.hasProcess()
                && !start.has(MemberStart.Trait.WAS_SERVING)
                && start.lastSeen().isEmpty();
        if (!required.isEmpty() || !wasDown || start.occasion() != Occasion.START) {
            return Optional.empty();
        }
        return afterReboot(start, mounts)
                .filter(MountFault::isUncovered)
                .findFirst()
                .map(fault -> Fault.risk(
                                new HostProblem(
                                        "%s is not mounted, so the data in %s may be an old copy"
                                                .formatted(fault.point(), fault.directory()),
                                        "mount it if it has the member's latest data; otherwise remove its entry or unit, or set etcd_assume_mounted=true"))
                        .restingOn(StartInput.DATA)
                        .waivedBy(MountSettings.ASSUME_MOUNTED, start.has(MemberStart.Trait.ASSUME_MOUNTED)));
    }

    /** Whether the mount brings an exact copy of the directory that it hides, as when the data is being moved. */
    private static boolean isReplacedByCopy(HostAccess host, Mounts mounts, MountFault fault)
            throws Failure, InterruptedException {
        Optional<String> copy = mounts.replacement(fault);
        return copy.isPresent()
                && !SafetyQuery.of(
                                "the copy of the member's data",
                                SAME_DATA,
                                DIGEST_TIMEOUT,
                                fault.directory(),
                                copy.get())
                        .lines(host)
                        .isEmpty();
    }

    /** Returns what a plan can say about a start whose mounts a task changes first. */
    static HostProblem uncheckedMounts() {
        return new HostProblem(
                "a task changes the mounts, so the start check `data-mount` is made only right before the start. It refuses a start"
                        + " that would mount a file system over the data, except a bind mount of an exact copy",
                "mount a new disk in a task of its own, while the member is stopped");
    }

    /** Checks the directories into which the data of a new or restored member will go. */
    static List<Fault> ofNewData(HostAccess host, String data, String wal, MountSettings settings)
            throws Failure, InterruptedException {
        List<Fault> faults = new ArrayList<>(missingMounts(host, data, wal, settings.assumeMounted()));
        Duration timeout = settings.searchTimeout();
        KeywordLines search = KeywordLines.parse(SafetyQuery.of(
                        "what is beneath the mounts of the member's data",
                        BENEATH_NEW_DATA,
                        timeout.multipliedBy(2).plusMinutes(1),
                        data,
                        wal,
                        Long.toString(Math.max(1, timeout.toSeconds())))
                .output(host));
        // Only a note: a host without unshare must still be restorable.
        search.first("unfinished")
                .ifPresent(_ -> faults.add(Fault.advice(new HostProblem(
                        "a file system above " + data
                                + " may hide etcd data: the search beneath it failed or did not finish",
                        "it needs unshare, and may need a higher etcd_search_timeout"))));
        for (String point : new TreeSet<>(search.all("beneath"))) {
            String hides = "the file system on " + point + " hides etcd data";
            String help = "if that is the member's latest data, unmount the file system";
            Optional<MountFault> lost = Mounts.above(host, point)
                    .afterReboot(point)
                    .filter(fault -> fault.kind() != MountFault.Kind.NOT_AWAITED);
            if (lost.isEmpty()) {
                faults.add(Fault.advice(new HostProblem(hides, help)));
                continue;
            }
            faults.add(Fault.harm(new HostProblem(
                            hides + ", and a reboot would replace the new data with that",
                            help + "; otherwise remove the hidden data, and have a disk mounted there at boot"))
                    .waivedBy(
                            MountSettings.ASSUME_MOUNTED,
                            lost.get().restsOnConfiguration() && settings.assumeMounted()));
        }
        return faults;
    }

    private static List<Fault> missingMounts(HostAccess host, String data, String wal, boolean assumeMounted)
            throws Failure, InterruptedException {
        try {
            return Mounts.above(host, data, wal).missing(data, wal).stream()
                    .map(mount -> Fault.harm(mount.problem()).waivedBy(MountSettings.ASSUME_MOUNTED, assumeMounted))
                    .toList();
        } catch (Failure unknown) {
            Failures.throwIfUnreachable(unknown);
            if (assumeMounted) {
                return List.of();
            }
            throw unknown;
        }
    }
}
