package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.text.Failure;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Maps the fatal log message of an exited member to a remedy. The first matching constant wins. Each constant's
 * comment cites the etcd source that logs the message.
 */
public enum ExitExplainer implements Failure.Reason {
    /**
     * Logged by 3.5 at startup and when the cluster version is lowered (membership/downgrade.go).
     */
    OTHER_DOWNGRADE(
            "not allowed to join when downgrade is enabled",
            "a downgrade is enabled on its cluster, which prevents members of this version from starting. Cancel it"
                    + " with etcdctl 3.6 or later: etcdctl downgrade cancel (against 3.5 members it reports a timeout but"
                    + " succeeds). A 3.5 member must then be started once with 3.6 to apply the cancellation"),
    /** Logged by 3.4, with the version in the message (membership/cluster.go, detectDowngrade). */
    UNPREPARED_3_4(
            "\\(etcd 3\\.4\\.\\S+ in a cluster of 3\\.5"
                    + "|current version: 3\\.4\\.\\S+ is lower than determined cluster version: 3\\.5",
            "etcd 3.4 starts on 3.5 data only with next-cluster-version-compatible (since 3.4.32): reinstall 3.5, then"
                    + " downgrade with etcd-downgrade-3.5-to-3.4.yml, which sets it"),
    /**
     * The binary is older than the data. Since 3.6 the schema check at startup detects this (storage/schema), and
     * earlier versions detect it from the cluster version.
     */
    OLDER_THAN_DATA(
            JournalExplainer.NEWER_DATA + "|lower than determined cluster version|cannot be downgraded",
            "its binary is older than its data, and a downgrade was never enabled or has been cancelled; to reinstall"
                    + " the newer binary: "
                    + Constants.PLAYBOOKS_BACK),
    /** Logged by 3.4 on data written by 3.6 or later (mvcc/kvstore.go, restore). */
    OLDER_THAN_3_5(
            "unsupported storage version",
            "etcd 3.4 cannot read data written by 3.6 or later: reinstall the previous binary"),
    /** Logged by 3.7.0 to 3.7.3 on Raft log entries written by 3.5. Later releases skip such entries. */
    ENTRIES_OF_3_5(
            "unmarshal should never fail",
            "etcd 3.7.0 to 3.7.3 cannot read log entries that 3.5 wrote: install 3.7.4 or later; or reinstall 3.6,"
                    + " start it, and upgrade with etcd-back-to-3.7.yml, which makes etcd skip those entries"),
    /** Logged by 3.6 on data written through the v2 API (storage/util.go, apply_v2.go). */
    V2_KEYS(
            "detected disallowed (?:custom content in v2store|v2 WAL)",
            "its data contains v2 keys, which prevent 3.6 from starting; reinstall 3.5, then see the plan of etcd-upgrade-3.5-to-3.6.yml for how to delete them"),
    /**
     * Logged by a new member that tries to join (etcdserver/cluster_util.go,
     * isCompatibleWithCluster).
     */
    CANNOT_JOIN(
            "incompatible with current running cluster",
            "a member without data must match the cluster version, and cannot join while a downgrade is enabled; to"
                    + " cancel the downgrade and start it: "
                    + Constants.PLAYBOOKS_BACK),
    /** The data directory was empty at that start (etcdserver/bootstrap.go). */
    NO_DATA(
            "has already been bootstrapped",
            "it was started without its data, but is still in the member list" + Constants.SEE_HEALTH),
    /** The data is damaged, or lacks entries that the member has acknowledged (raft, commitTo; storage/wal). */
    DAMAGED_DATA(
            "raft log corrupted, truncated, or lost|crc mismatch|failed to find database snapshot file|wal: (file|snapshot) not found"
                    + "|wal: max entry size limit exceeded|failed to recover v3 backend from snapshot"
                    + "|assertion failed: Page expected to be|freepages: failed to get all reachable pages|invalid freelist page|page \\d+ already freed|cannot use none as id",
            "its data is damaged or out of date" + Constants.SEE_HEALTH),
    /** Logged by systemd. The OOM killer has a message of its own. */
    KILLED("code=killed, status=9/KILL", "");

    private final Pattern pattern;
    private final String help;

    ExitExplainer(String regex, String help) {
        this.pattern = Pattern.compile(regex);
        this.help = help;
    }

    /** Returns the remedy for a fatal log message; empty if the message is not recognized. */
    static Optional<String> help(String reason) {
        return of(reason).map(entry -> entry.help).filter(help -> !help.isEmpty());
    }

    static Optional<ExitExplainer> of(String reason) {
        return Arrays.stream(values())
                .filter(entry -> entry.pattern.matcher(reason).find())
                .findFirst();
    }

    /** Holds constants for the enum's constructor arguments, which cannot refer to the enum's own static fields. */
    private static final class Constants {
        static final String SEE_HEALTH = "; " + ClusterProblem.SEE_DIAGNOSIS;
        static final String PLAYBOOKS_BACK = "etcd-back-to-3.7.yml, or etcd-back-to-3.6.yml, or etcd-back-to-3.5.yml";
    }
}
