package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.job.snapshot.LatestBackup;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the writes that still exist, and that a restore of a cluster without a quorum would leave behind. */
record NewerData(RestoreSource source, ClusterLineage lineage) {
    /** Returns the hazard about members that are ahead of the source. */
    Optional<Hazard> onSurvivors(List<Survivor> newer) {
        Optional<Survivor> newest = Survivor.newest(newer);
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        String host = newest.get().host();
        String evidence = newest.get().maxRevision() > source.snapshot().revision()
                ? "the data of %s ends at %s, but %s at %s: the restore would lose the later writes"
                        .formatted(
                                host,
                                newest.get().describeEnd(),
                                source.snapshot().describe(),
                                source.describeEnd())
                : "the data of %s has changes of users or roles that %s lacks"
                        .formatted(host, source.snapshot().describe());
        String remedy = "to restore the data of %1$s instead, add -e etcd_snapshot_from=%1$s".formatted(host);
        long voters = newest.get().backend().members().stream()
                .filter(member -> !member.learner())
                .count();
        if (Majority.isReached(newer.size(), voters)) {
            remedy +=
                    "\na majority has its data, so the cluster may need no restore: etcd-health.yml says how to start it";
        }
        return Optional.of(RestoreHazards.NEWER_DATA
                .of(evidence)
                .withRemedy(remedy)
                .on(newer.stream().map(Survivor::host).toList()));
    }

    /**
     * Returns the hazard about a backup that is ahead of a survivor, which may have been down for long.
     *
     * @param given the snapshot that the operator has named besides the survivor
     */
    Optional<Hazard> inBackups(List<HostAccess> hosts, Path directory, Optional<SnapshotSummary> given)
            throws Failure, InterruptedException {
        Optional<String> id = source.snapshot().cluster();
        if (source.survivor().isEmpty() || id.isEmpty()) {
            return Optional.empty();
        }
        if (given.isPresent()
                && lineage.originOf(given.get()) == ClusterLineage.Origin.OWN
                && given.get().revision() > source.maxRevision()) {
            return Optional.of(ofBackup("etcd_snapshot", given.get().revision()).withRemedy("omit etcd_snapshot_from"));
        }
        return LatestBackup.in(directory, id.get(), Parallel.all(hosts, MachineIdentity::of))
                .filter(backup -> backup.revision() > source.maxRevision())
                .map(backup -> ofBackup(backup.file().toString(), backup.revision())
                        .withRemedy("to restore that instead, replace etcd_snapshot_from with -e "
                                + ShellWords.quote("etcd_snapshot=" + backup.file())));
    }

    private Hazard ofBackup(String name, long revision) {
        return RestoreHazards.NEWER_DATA
                .of("%s ends at revision %d, but %s at %s: the restore would lose the later writes"
                        .formatted(name, revision, source.snapshot().describe(), source.describeEnd()))
                .about("backup");
    }
}
