package dev.rappel.modules.etcd.host.restart;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.host.member.BinaryVersionCache;
import dev.rappel.modules.etcd.host.member.ContainerDataCheck;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a member's data and WAL will still be available after a reboot. If a mount is missing, etcd starts
 * without data, and a single member then forms a new cluster.
 */
public final class DataMountCheck {
    private static final String SCRIPT = ScriptFactory.text(DataMountCheck.class, "mounts.sh");

    private DataMountCheck() {}

    /** Checks the member of a unit, unless it is both stopped and disabled. */
    public static Optional<HostProblem> ofUnit(HostAccess host, String unit, boolean assumeMounted)
            throws Failure, InterruptedException {
        DiscoveredMember member = new MemberDiscovery(BinaryVersionCache.persistent()).on(host, unit);
        return member.process().isPresent() || member.startsWithHost()
                ? problem(host, member, assumeMounted)
                : Optional.empty();
    }

    /**
     * @param assumeMounted whether the operator vouches for the mounts; data in memory is still
     *     refused
     */
    static Optional<HostProblem> problem(HostAccess host, DiscoveredMember member, boolean assumeMounted)
            throws Failure, InterruptedException {
        Optional<HostProblem> discarded = ContainerDataCheck.loss(member);
        if (discarded.isPresent()) {
            return discarded;
        }
        // Only root can see which of the configured directories holds the database.
        Stream<String> data = member.data().stream()
                .filter(dir ->
                        dir.isOpen() || !member.isRoot() || (member.process().isEmpty() && dir.dbBytes() > 0))
                .flatMap(dir -> Stream.of(dir.path(), dir.path() + "/member/snap", dir.path() + "/member/wal"));
        Optional<String> wal = RestartBlockers.minor(member)
                .flatMap(_ -> member.option("wal-dir"))
                .map(member::locate);
        String[] directories = Stream.concat(data, wal.stream()).toArray(String[]::new);
        List<String> lines = host.run(ScriptFactory.reading(SCRIPT, directories))
                .out()
                .lines()
                .toList();
        for (int i = 0; i + 2 < lines.size(); i += 3) {
            if (lines.get(i).equals("memory") || !assumeMounted) {
                return Optional.of(problem(lines.get(i), lines.get(i + 1), lines.get(i + 2)));
            }
        }
        return Optional.empty();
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
            default ->
                new HostProblem(
                        lost + "the /etc/fstab entry for " + mountPoint + " is not mounted now and would hide the data",
                        "remove the entry, or move the data to that file system" + override);
        };
    }
}
