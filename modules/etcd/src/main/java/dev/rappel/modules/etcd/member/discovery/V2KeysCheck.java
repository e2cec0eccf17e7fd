package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds data written through the v2 API, for example by flannel. 3.5 keeps v2 keys even with that
 * API disabled, and 3.6 exits at startup if there are any (v3.6.17: server/storage/util.go,
 * AssertNoV2StoreContent, and server/etcdserver/apply_v2.go).
 */
public final class V2KeysCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Raft snapshots store v2 keys as JSON: members under /0, keys under /1, users and roles under
     * /2.
     */
    private static final String IN_SNAPSHOT =
            "if yes_or_no grep -qE '\"Path\":\"/(1|2/[a-z]+)/' -- \"$1\" ; then echo yes; fi";

    /**
     * The pattern for v2 requests in the WAL. It includes quorum reads, which also crash 3.6. With enable-v2, every
     * health check is a quorum read (v3.5.36: server/etcdserver/api/etcdhttp/health.go, checkV2API).
     */
    public static final String IN_LOG = "PUT\\032./[12]/|(QGET|POST|DELETE)\\032";

    public static final HostProblem PROBLEM = new HostProblem(
            "the member's data contains v2 keys or its WAL contains v2 requests, so etcd "
                    + EtcdVersions.V2_STORE.lastMinor().next() + " would not start",
            "delete the keys with etcdctl 3.5 or older (ETCDCTL_API=2 etcdctl ls, rm --recursive,"
                    + " user remove, role remove), which requires enable-v2 on the members; then"
                    + " restart the members one at a time without enable-v2 and with snapshot-count=10, write 20 keys, and run this playbook again");

    /** The pattern for writes of v2 keys in the WAL. */
    private static final String WRITE_IN_LOG = "(PUT|POST)\\032./1/";

    private static final String SIZE = "wc -c < \"$1\"";

    private V2KeysCheck() {}

    /**
     * Returns the size of the v2 data in a running member's newest raft snapshot, which holds little else. It is 0 if
     * the keys are only in the WAL, and empty if there are none.
     */
    public static OptionalLong size(HostAccess host, Member member) throws Failure, InterruptedException {
        Optional<MinorVersion> running = member.runningMinor().filter(EtcdVersions.V2_STORE::includes);
        if (running.isEmpty()) {
            return OptionalLong.empty();
        }
        Optional<DataDirectory> data = UnreadableWalEntries.data(member, member.config(running.get()))
                .filter(directory -> !directory.snapshot().isEmpty());
        if (data.isPresent() && isInSnapshot(host, data.get().path(), data.get().snapshot())) {
            return OptionalLong.of(Long.parseLong(
                    readSnapshot(host, data.get().path(), data.get().snapshot(), SIZE)));
        }
        return UnreadableWalEntries.isInLog(host, member, running.get(), WRITE_IN_LOG)
                ? OptionalLong.of(0)
                : OptionalLong.empty();
    }

    /** Whether a member's newest raft snapshot has v2 data, or its WAL a later write of a v2 key. It need not run. */
    public static boolean isIn(HostAccess host, String dataDirectory, String walDirectory)
            throws Failure, InterruptedException {
        String snapshot = SafetyQuery.of(
                        "the raft snapshots of etcd", MemberDiscovery.text("newest-snapshot.sh"), dataDirectory)
                .output(host)
                .strip();
        long index = DataDirectory.indexOf(snapshot);
        return (!snapshot.isEmpty() && isInSnapshot(host, dataDirectory, snapshot))
                || UnreadableWalEntries.newest(host, walDirectory, WRITE_IN_LOG, index) > index;
    }

    /** Whether the raft snapshot with this file name has v2 keys, users or roles. */
    public static boolean isInSnapshot(HostAccess host, String dataDirectory, String snapshot)
            throws Failure, InterruptedException {
        return !readSnapshot(host, dataDirectory, snapshot, IN_SNAPSHOT).isEmpty();
    }

    private static String readSnapshot(HostAccess host, String dataDirectory, String snapshot, String script)
            throws Failure, InterruptedException {
        String path = dataDirectory + "/member/snap/" + snapshot;
        return SafetyQuery.of("the raft snapshot " + path, script, TIMEOUT, path)
                .output(host)
                .strip();
    }
}
