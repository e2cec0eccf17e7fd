package dev.rappel.modules.etcd.host.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.Member;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a member's data and WAL will still be available after a reboot. If a mount is missing, etcd starts
 * without data, and a single member then forms a new cluster.
 */
final class DataMountRule implements StartRule {
    private static final String SCRIPT =
            MemberScripts.MOUNT_FUNCTIONS + ScriptFactory.text(DataMountRule.class, "mounts.sh");

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        Member member = start.member();
        // Only root can see which of the configured directories holds the database.
        Stream<String> data = member.data().stream()
                .filter(dir -> dir.isOpen()
                        || !member.host().isRoot()
                        || (member.process().isEmpty() && dir.dbBytes() > 0))
                .flatMap(dir -> Stream.of(dir.path(), dir.path() + "/member/snap", dir.path() + "/member/wal"));
        Optional<String> wal = start.option("wal-dir").map(member::locate);
        String[] directories = Stream.concat(data, wal.stream()).toArray(String[]::new);
        return List.of(SafetyQuery.of("the mounts of the member's data", SCRIPT, directories));
    }

    /** Data in memory is refused even if the operator vouches for the mounts. */
    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        List<String> lines = probe.answer(queries(start).getFirst()).lines().toList();
        for (int i = 0; i + 2 < lines.size(); i += 3) {
            if (lines.get(i).equals("memory") || !start.has(MemberStart.Trait.ASSUME_MOUNTED)) {
                return List.of(Fault.harm(problem(lines.get(i), lines.get(i + 1), lines.get(i + 2))));
            }
        }
        return List.of();
    }

    private static HostProblem problem(String kind, String mountPoint, String directory) {
        String lost = "after a reboot the member would start without its data in " + directory + ": ";
        String override = "; if the data is mounted at boot in another way, set etcd_assume_mounted=true";
        return switch (kind) {
            case "memory" ->
                new HostProblem(
                        "the member's data is in memory (" + directory + ") and would be lost on reboot",
                        "move it to a disk first, or replace the member: etcd-replace-member.yml");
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
                        "disable the unit, or move the data to that file system" + override);
            default ->
                new HostProblem(
                        lost + "the /etc/fstab entry for " + mountPoint + " is not mounted now and would hide the data",
                        "remove the entry, or move the data to that file system" + override);
        };
    }
}
