package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import java.time.Duration;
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

    private static final String READ = """
        # Reads the database into the page cache
        cat -- "$1/member/snap/db" >/dev/null
        """;

    private DatabasePrefetch() {}

    /** A failure, such as a missing permission, only makes the hash slower. */
    static void run(HostAccess member, MemberAccessByHost connections, long databaseBytes, Duration deadline)
            throws InterruptedException {
        if (databaseBytes < MIN_BYTES) {
            return;
        }
        try {
            Value dataDir = new Value.Text(MemberConnector.dataDir(member, connections));
            var _ = member.run(Script.of(READ, deadline, dataDir).withImpact(Script.Impact.NONE));
        } catch (Failure failure) {
            LOG.debug("{}: the database was not prefetched: {}", member.name(), failure.getMessage());
        }
    }
}
