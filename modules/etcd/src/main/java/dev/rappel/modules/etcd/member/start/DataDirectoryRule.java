package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.member.discovery.ContainerDataCheck;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a member finds its latest data. On an empty directory etcd bootstraps again: a single member then serves
 * without its keys, and any other exits or forms a cluster of its own. A changed setting alone proves nothing, because
 * the data may have been moved or restored, or the member added again.
 */
final class DataDirectoryRule implements StartRule {
    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        return NextData.query(start).stream().toList();
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Optional<NextData> next = probe.nextData();
        boolean hadData = start.hasProcess() || start.previousData().isPresent();
        Optional<HostProblem> unmounted = outsideHostPaths(start);
        if (unmounted.isPresent()) {
            // A manifest with neither a directory nor a volume leaves both to the image, which Rappel does not read.
            boolean declared = start.config().value("data-dir").isPresent()
                    || start.member().manifest().orElseThrow().text().contains("volumes");
            return List.of(Fault.harmIf(hadData && declared, unmounted.get()));
        }
        Optional<HostProblem> remounted = ContainerDataCheck.ofRestart(start.member());
        // Where the host shows the next container's directory, its content tells a move from a loss.
        boolean visible =
                next.filter(data -> !data.directories().wal().isEmpty()).isPresent();
        if (remounted.isPresent() && (!visible || start.has(MemberStart.Trait.STRICT))) {
            return List.of(Fault.harmIf(
                    hadData && ContainerDataCheck.loss(start.member()).isPresent(), remounted.get()));
        }
        if (next.isEmpty() || next.get().isSame()) {
            return List.of();
        }
        return (next.get().hasDatabase()
                        ? ofOtherDatabase(start, probe, next.get())
                        : ofEmptyDirectory(start, probe, next.get()))
                .stream().toList();
    }

    /** Finds a directory of a static pod that a new pod would not keep. Only the kubelet can expand subPathExpr. */
    private static Optional<HostProblem> outsideHostPaths(MemberStart start) {
        var pod = start.member().manifest();
        if (pod.isEmpty()
                || start.config().parseError().isPresent()
                || pod.get().text().contains("subPathExpr")) {
            return Optional.empty();
        }
        String data = start.config().value("data-dir").orElse("the default data directory");
        return Stream.concat(Stream.of(data), start.option("wal-dir").stream())
                .filter(path -> ConfigSetting.isLiteral(path)
                        && pod.get().hostPath(path).isEmpty())
                .findFirst()
                .map(path -> new HostProblem(
                        "the pod would have " + path
                                + " on no hostPath volume, so the member would start without its data",
                        "correct the directory or the volumes in the manifest"));
    }

    private static Optional<Fault> ofEmptyDirectory(MemberStart start, StartProbe probe, NextData next)
            throws Failure, InterruptedException {
        StartProbe.Standing standing = probe.standing();
        boolean joins = start.option("initial-cluster-state").equals(Optional.of("existing"));
        boolean leavesData = next.abandoned().isPresent();
        boolean hasStarted = standing == StartProbe.Standing.STARTED;
        // It gets the data from its peers, or exits if it has not been added.
        boolean isNewcomer = joins && !start.member().isRunning() && !hasStarted;
        boolean isAwaited = standing == StartProbe.Standing.ADDED && (joins || !leavesData);
        boolean isFirstStart = !leavesData && !hasStarted && !start.has(MemberStart.Trait.WAS_SERVING);
        if (isNewcomer || isAwaited || isFirstStart) {
            return Optional.empty();
        }
        Fault fault = leavesData ? leavingData(start, probe, next) : missingData(start, next);
        return Optional.of(joins ? fault.restingOn(StartInput.CLUSTER) : fault);
    }

    private static Fault leavingData(MemberStart start, StartProbe probe, NextData next)
            throws Failure, InterruptedException {
        // A package may have started a member with default options, which has nothing to lose.
        boolean isUnused = probe.database(next.abandoned().orElseThrow())
                .map(StartProbe.Database::summary)
                .filter(stored -> stored.revision() <= 1 && stored.members().size() <= 1 && !stored.auth())
                .isPresent();
        return Fault.harmIf(!isUnused, elsewhere(start, next.directories().data() + ", which has no data"));
    }

    private static Fault missingData(MemberStart start, NextData next) {
        return Fault.harmIf(
                !start.has(MemberStart.Trait.OUTAGE_ALLOWED),
                new HostProblem(
                        next.directories().data() + " has no database, so the member would start without its data",
                        "check that the right file system is mounted there; otherwise put the data there, or set data-dir to where it is; if it is lost, replace the member: etcd-replace-member.yml"));
    }

    private static Optional<Fault> ofOtherDatabase(MemberStart start, StartProbe probe, NextData next)
            throws Failure, InterruptedException {
        // The guard compares the two directories of a rollback with its checkpoint, which shows which one is the copy.
        if (next.abandoned().isEmpty() || start.occasion() == Occasion.ROLLBACK) {
            return Optional.empty();
        }
        Optional<Fault> harm = harmOfSwitch(start, probe, next);
        if (harm.isPresent() || !start.hasProcess()) {
            return harm;
        }
        return Optional.of(Fault.risk(elsewhere(start, next.directories().data())));
    }

    private static Optional<Fault> harmOfSwitch(MemberStart start, StartProbe probe, NextData next)
            throws Failure, InterruptedException {
        Optional<StartProbe.Database> current = probe.database(next.abandoned().orElseThrow());
        Optional<StartProbe.Database> other = probe.nextDatabase();
        if (current.isEmpty() || other.isEmpty() || start.has(MemberStart.Trait.OUTAGE_ALLOWED)) {
            return Optional.empty();
        }
        String directory = next.directories().data();
        boolean hasPeers = current.get().summary().members().size() > 1;
        if (next.isFreshlyRestored(other.get())) {
            boolean leavesServingCluster = hasPeers && probe.witness().isPresent();
            return leavesServingCluster ? Optional.of(restoredAlone(directory)) : Optional.empty();
        }
        boolean lacksWrites =
                other.get().summary().revision() < current.get().summary().revision();
        boolean lacksEntries =
                other.get().progress().index() < current.get().progress().index();
        // The leader does not send entries again that a member has acknowledged.
        boolean lacksAcknowledgedEntries = hasPeers && (start.member().isRunning() || lacksEntries);
        return lacksWrites || lacksAcknowledgedEntries
                ? Optional.of(Fault.harm(elsewhere(start, directory + ", which lacks its latest writes")))
                : Optional.empty();
    }

    private static Fault restoredAlone(String directory) {
        HostProblem problem = new HostProblem(
                directory + " holds a restored snapshot, on which the member would leave its serving cluster",
                "restore all members with etcd-restore.yml, or in a play with `allow_outage: true`");
        return Fault.harm(problem).restingOn(StartInput.CLUSTER);
    }

    /** @param destination the next data directory, with what is wrong with it */
    private static HostProblem elsewhere(MemberStart start, String destination) {
        String previous = start.previousData().orElseThrow();
        String remedy = start.member().accountUnit().isEmpty()
                ? "restore its data-dir and its mount"
                : "set its data-dir to " + previous;
        return new HostProblem(
                "the member's data is in " + previous + ", but after a restart the member would use " + destination,
                remedy + "; to move the data, stop the member first");
    }
}
