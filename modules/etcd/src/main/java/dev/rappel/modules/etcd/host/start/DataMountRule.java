package dev.rappel.modules.etcd.host.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.host.member.DataDirectory;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.Member;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import dev.rappel.modules.etcd.host.member.MissingMount;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that a member's data and WAL will still be available after a reboot, and that a start mounts nothing over
 * them. Otherwise etcd starts without data, and a single member then forms a new cluster.
 */
final class DataMountRule implements StartRule {
    private static final String BEFORE_REBOOT =
            MemberScripts.MOUNT_FUNCTIONS + ScriptFactory.text(DataMountRule.class, "mounts.sh");
    private static final String BEFORE_START = ScriptFactory.text(DataMountRule.class, "required-mounts.sh");
    private static final String BENEATH_NEW_DATA = MemberScripts.HIDDEN_DATA_FUNCTIONS + """
            for file in "$2"/*.wal; do [ ! -e "$file" ] || [ ! -e "$1/member/snap/db" ] || exit 0; done
            find_hidden_data "$1" "$2" 20
            """;
    private static final String SUBJECT = "the mounts of the member's data";

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        Member member = start.member();
        if (start.occasion() == Occasion.REBOOT) {
            // Only root can see which of the configured directories holds the database.
            return List.of(SafetyQuery.of(
                    SUBJECT,
                    BEFORE_REBOOT,
                    directories(start, !member.host().isRoot()).toArray(String[]::new)));
        }
        // Without data in view, the file system that the start mounts may be the one that has it.
        if (member.deployment().unit().isEmpty() || member.data().stream().noneMatch(dir -> holdsData(member, dir))) {
            return List.of();
        }
        return List.of(SafetyQuery.of(
                SUBJECT,
                BEFORE_START,
                Stream.concat(Stream.of(member.unit()), directories(start, false))
                        .toArray(String[]::new)));
    }

    private static Stream<String> directories(MemberStart start, boolean evenWithoutData) {
        Member member = start.member();
        Stream<String> data = member.data().stream()
                .filter(dir -> evenWithoutData || holdsData(member, dir))
                .flatMap(dir -> Stream.of(dir.path(), dir.path() + "/member/snap", dir.path() + "/member/wal"));
        return Stream.concat(data, start.option("wal-dir").map(member::locate).stream());
    }

    private static boolean holdsData(Member member, DataDirectory directory) {
        return directory.isOpen() || (member.process().isEmpty() && directory.dbBytes() > 0);
    }

    /** Data in memory is refused even if the operator vouches for the mounts. */
    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        List<SafetyQuery> queries = queries(start);
        List<String> lines = queries.isEmpty()
                ? List.of()
                : probe.answer(queries.getFirst()).lines().toList();
        for (int i = 0; i + 2 < lines.size(); i += 3) {
            if (lines.get(i).equals("memory") || !start.has(MemberStart.Trait.ASSUME_MOUNTED)) {
                Fault fault = Fault.harm(problem(lines.get(i), lines.get(i + 1), lines.get(i + 2)));
                return List.of(start.occasion() == Occasion.REBOOT ? fault : fault.restingOn(StartInput.DATA));
            }
        }
        return List.of();
    }

    /** Checks the directories into which the data of a new or restored member will go. */
    static List<Fault> ofNewData(HostAccess host, String data, String wal) throws Failure, InterruptedException {
        List<Fault> faults = new ArrayList<>();
        MissingMount.above(host, data, wal).forEach(mount -> faults.add(Fault.harm(mount.problem())));
        // An unfinished search is no finding: a host without unshare must still be restorable.
        String hiding = SafetyQuery.of(SUBJECT, BENEATH_NEW_DATA, data, wal).output(host);
        for (String point : new TreeSet<>(KeywordLines.parse(hiding).all("beneath"))) {
            String hides = "the file system on " + point + " hides etcd data";
            String help = "if that is the member's latest data, unmount the file system";
            faults.add(
                    SafetyQuery.of(SUBJECT, BEFORE_REBOOT, point).lines(host).isEmpty()
                            ? Fault.advice(new HostProblem(hides, help))
                            : Fault.harm(
                                    new HostProblem(
                                            hides + ", and a reboot would replace the new data with that",
                                            help
                                                    + "; otherwise remove the hidden data, and have a disk mounted there at boot")));
        }
        return faults;
    }

    private static HostProblem problem(String kind, String mountPoint, String directory) {
        String lost = "after a reboot the member would start without its data in " + directory + ": ";
        String override = "; if the data is mounted at boot in another way, set etcd_assume_mounted=true";
        return switch (kind) {
            case "memory" ->
                new HostProblem(
                        "the member's data is in memory (" + directory + ") and would be lost on reboot",
                        "move it to a disk first, or replace the member: etcd-replace-member.yml");
            case "required" ->
                new HostProblem(
                        "starting the member would mount %s over its data in %s, because its unit requires that mount"
                                .formatted(mountPoint, directory),
                        "find out which of the two has the member's latest data. If it is that file system, mount it while the member is stopped; otherwise remove the /etc/fstab entry or the mount unit, or move the data there");
            case "manual" ->
                new HostProblem(
                        lost + "neither /etc/fstab nor a mount unit mounts " + mountPoint + " at boot",
                        "add it to /etc/fstab" + override);
            case "source" ->
                new HostProblem(
                        lost + "the source of " + mountPoint + " in /etc/fstab differs from the one mounted now",
                        "correct /etc/fstab" + override);
            case "unit" ->
                new HostProblem(
                        lost + "the mount unit for " + mountPoint + " is not active now and would hide the data",
                        "remove the unit, or move the data to that file system");
            default ->
                new HostProblem(
                        lost + "the /etc/fstab entry for " + mountPoint + " is not mounted now and would hide the data",
                        "remove the entry, or move the data to that file system");
        };
    }
}
