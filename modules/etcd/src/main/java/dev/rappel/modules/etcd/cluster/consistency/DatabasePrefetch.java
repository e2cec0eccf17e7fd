package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a member's database into the page cache before it is hashed. The member applies no writes while it hashes, and
 * it would fetch the missing pages one at a time, because bbolt turns read-ahead off (MADV_RANDOM).
 */
final class DatabasePrefetch {
    private static final Logger LOG = LoggerFactory.getLogger(DatabasePrefetch.class);

    /** A smaller database stalls its member too briefly to justify the round trips. */
    private static final long MIN_BYTES = 16 << 20;

    /** A host that reclaims idle memory can evict pages during a pass, so one pass is not always enough. */
    private static final int MAX_PASSES = 4;

    /** Fetching this much lengthens a hash by about a heartbeat. */
    private static final long NEGLIGIBLE_BYTES = 4 << 20;

    private static final String READ = ScriptFactory.text(DatabasePrefetch.class, "prefetch.sh");

    private DatabasePrefetch() {}

    /**
     * Reads the database until a pass finds it cached. A failure, such as a missing permission, only makes the hash slower.
     *
     * @return how many bytes did not stay cached; 0 if that is unknown
     */
    static long run(Etcd etcd, MemberReport.Answered member, Duration deadline) throws InterruptedException {
        Optional<HostAccess> own = ClusterState.hostOf(member, etcd.host());
        return own.isPresent()
                ? run(own.get(), etcd.connections(), member.status().dbSize(), deadline)
                : 0;
    }

    static long run(HostAccess member, MemberAccessByHost connections, long databaseBytes, Duration deadline)
            throws InterruptedException {
        if (databaseBytes < MIN_BYTES) {
            return 0;
        }
        try {
            Script read = ScriptFactory.reading(READ, deadline, MemberConnector.dataDir(new Etcd(member, connections)));
            long fetched = 0;
            for (int pass = 1; pass <= MAX_PASSES; pass++) {
                String count = BestEffortQuery.output(member, read).strip();
                fetched = count.matches("[0-9]{1,18}") ? Long.parseLong(count) : 0;
                LOG.debug("{}: pass {} fetched {} bytes of the database from the disk", member.name(), pass, fetched);
                if (fetched <= NEGLIGIBLE_BYTES) {
                    return 0;
                }
            }
            return fetched;
        } catch (Failure failure) {
            LOG.debug("{}: the database was not prefetched: {}", member.name(), failure.getMessage());
            return 0;
        }
    }
}
