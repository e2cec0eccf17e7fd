package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a member finds its WAL. Without it, etcd bootstraps again even if the database exists
 * (server/etcdserver/bootstrap.go, bootstrapCluster).
 */
final class WalDirectoryRule implements StartRule {
    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        return Stream.concat(NextData.query(start).stream(), openWalQuery(start).stream())
                .toList();
    }

    /** Compares the WAL that the process has open with the configured one, both as the process sees them. */
    private static Optional<SafetyQuery> openWalQuery(MemberStart start) {
        return start.member()
                .process()
                .filter(_ -> start.config().parseError().isEmpty())
                .map(process -> {
                    String next = start.config()
                            .value("wal-dir")
                            .filter(path -> !path.isEmpty())
                            .map(process::absolute)
                            .orElse(process.dataDir(start.config()::value) + "/member/wal");
                    return SafetyQuery.of(
                            "the member's WAL",
                            MemberDiscovery.text("places.sh"),
                            Long.toString(process.pid()),
                            ConfigSetting.isLiteral(next) ? next : "");
                });
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        KeywordLines open = KeywordLines.parse(
                String.join("\n", probe.lines(openWalQuery(start).stream().toList())));
        Optional<NextData> found = probe.nextData();
        boolean hasWal = found.filter(NextData::hasWal).isPresent();
        if (open.first("deleted").isPresent()) {
            return List.of(
                    Fault.harmIf(
                            !hasWal
                                    && !start.has(MemberStart.Trait.OUTAGE_ALLOWED)
                                    && probe.standing() != StartProbe.Standing.ADDED,
                            new HostProblem(
                                    "the member's WAL in "
                                            + open.first("deleted").get()
                                            + " was deleted, so it could not start again, and may exit at any moment",
                                    "take a snapshot now with etcd-backup.yml, then replace the member: etcd-replace-member.yml")));
        }
        Optional<String> previous = open.first("log").or(() -> start.lastSeen().map(MemberStart.Directories::wal));
        if (found.isEmpty()
                || !found.get().hasDatabase()
                || found.get().directories().wal().isEmpty()) {
            return List.of(); // see DataDirectoryRule
        }
        NextData next = found.get();
        String wal = next.directories().wal();
        Optional<String> other = previous.filter(path -> !path.equals(wal));
        if (!hasWal) {
            // A first start that has failed leaves a database without a WAL, and so does an old way to restore.
            StartProbe.Standing standing = probe.standing();
            boolean hasRun = previous.isPresent() || standing == StartProbe.Standing.STARTED;
            return !hasRun || standing == StartProbe.Standing.ADDED
                    ? List.of()
                    : List.of(Fault.harmIf(
                            NewClusterRule.setting(start).isEmpty(),
                            other.map(path -> elsewhere(path, wal)).orElseGet(() -> missing(wal))));
        }
        boolean stale = other.isPresent()
                && next.isSame()
                && start.occasion() != Occasion.ROLLBACK
                && (start.hasProcess() || WalComparison.continues(probe.host(), wal, other.get()));
        return stale ? List.of(Fault.harm(elsewhere(other.orElseThrow(), wal))) : List.of();
    }

    private static HostProblem elsewhere(String previous, String next) {
        return new HostProblem(
                "the member's WAL is in " + previous + ", but after a restart the member would use " + next,
                "set its wal-dir to " + previous + "; to move the WAL, stop the member first");
    }

    private static HostProblem missing(String next) {
        return new HostProblem(
                next + " has no WAL, so the member would bootstrap again",
                "put the WAL there, or set wal-dir to where it is; if it is lost, replace the member: etcd-replace-member.yml");
    }
}
