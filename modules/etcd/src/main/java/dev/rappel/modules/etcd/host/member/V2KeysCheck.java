package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.DataDirectory;
import dev.rappel.modules.etcd.version.MinorVersion;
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
    private static final MinorVersion LAST_V2_MINOR = new MinorVersion(3, 5);

    /**
     * Raft snapshots store v2 keys as JSON: members under /0, keys under /1, users and roles under
     * /2.
     */
    private static final String IN_SNAPSHOT = "grep -qE '\"Path\":\"/(1|2/[a-z]+)/' -- \"$1\" && echo yes; exit 0";

    /**
     * The pattern for v2 requests in the WAL. It includes quorum reads, which also crash 3.6. With enable-v2, every
     * health check is a quorum read (v3.5.36: server/etcdserver/api/etcdhttp/health.go, checkV2API).
     */
    private static final String IN_LOG = "PUT\\032./[12]/|(QGET|POST|DELETE)\\032";

    private static final HostProblem PROBLEM = new HostProblem(
            "the member's data contains v2 keys or its WAL contains v2 requests, so etcd " + LAST_V2_MINOR.next()
                    + " would not start",
            "delete the keys with etcdctl 3.5 or older (ETCDCTL_API=2 etcdctl ls, rm --recursive,"
                    + " user remove, role remove), which requires enable-v2 on the members; then"
                    + " restart all members without enable-v2 and with snapshot-count=10, write 20 keys, and run this playbook again");

    /** The pattern for writes of v2 keys in the WAL. */
    private static final String WRITE_IN_LOG = "(PUT|POST)\\032./1/";

    private static final String SIZE = "wc -c < \"$1\"";

    private V2KeysCheck() {}

    /**
     * Returns the size of the v2 data in a running member's newest raft snapshot, which holds little else. It is 0 if
     * the keys are only in the WAL, and empty if there are none.
     */
    public static OptionalLong size(HostAccess host, DiscoveredMember member) throws Failure, InterruptedException {
        Optional<MinorVersion> running = member.runningMinor().filter(minor -> minor.compareTo(LAST_V2_MINOR) <= 0);
        if (running.isEmpty()) {
            return OptionalLong.empty();
        }
        if (isInSnapshot(host, member, running.get())) {
            String bytes = readSnapshot(host, member, running.get(), SIZE);
            return OptionalLong.of(bytes.matches("\\d+") ? Long.parseLong(bytes) : 0);
        }
        return isInLog(host, member, running.get(), WRITE_IN_LOG) ? OptionalLong.of(0) : OptionalLong.empty();
    }

    /**
     * Returns a problem if v2 data would keep the member from starting with the next version.
     *
     * @param to the target minor version
     */
    public static Optional<HostProblem> problem(HostAccess host, DiscoveredMember member, MinorVersion to)
            throws Failure, InterruptedException {
        boolean affected = to.equals(LAST_V2_MINOR.next())
                && member.runningMinor().filter(LAST_V2_MINOR::equals).isPresent();
        return affected && (isInSnapshot(host, member, LAST_V2_MINOR) || isInLog(host, member, LAST_V2_MINOR, IN_LOG))
                ? Optional.of(PROBLEM)
                : Optional.empty();
    }

    /**
     * Returns a problem if a member older than 3.5 has v2 keys and the target is newer. Only the raft snapshot is
     * searched, because the WAL may have been purged by the time that step starts.
     */
    public static Optional<HostProblem> ofLaterStep(
            HostAccess host, DiscoveredMember member, MinorVersion running, MinorVersion target)
            throws Failure, InterruptedException {
        boolean affected = running.compareTo(LAST_V2_MINOR) < 0 && target.compareTo(LAST_V2_MINOR) > 0;
        return affected && isInSnapshot(host, member, running) ? Optional.of(PROBLEM) : Optional.empty();
    }

    /**
     * Whether the WAL contains v2 requests. An unreadable WAL or a timeout does not block the upgrade, because few
     * clusters have v2 keys and a member that fails to start is rolled back.
     */
    private static boolean isInLog(HostAccess host, DiscoveredMember member, MinorVersion running, String request)
            throws InterruptedException {
        try {
            return UnreadableWalEntries.isInLog(host, member, running, request);
        } catch (Failure e) {
            return false;
        }
    }

    private static boolean isInSnapshot(HostAccess host, DiscoveredMember member, MinorVersion running)
            throws Failure, InterruptedException {
        return !readSnapshot(host, member, running, IN_SNAPSHOT).isEmpty();
    }

    /** Returns the output of a script that reads the newest raft snapshot; empty if there is no snapshot. */
    private static String readSnapshot(HostAccess host, DiscoveredMember member, MinorVersion running, String script)
            throws Failure, InterruptedException {
        Optional<DataDirectory> data = UnreadableWalEntries.data(member, member.config(running))
                .filter(directory -> !directory.snapshot().isEmpty());
        if (data.isEmpty()) {
            return "";
        }
        String newest = data.get().path() + "/member/snap/" + data.get().snapshot();
        Script search = ScriptFactory.reading(script, TIMEOUT, newest);
        return host.run(search).out().strip();
    }
}
