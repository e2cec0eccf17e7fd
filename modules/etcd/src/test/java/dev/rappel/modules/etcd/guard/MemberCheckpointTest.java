package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberCheckpointTest {
    /** A rollback skips its checks of the data for an untouched member. */
    @ParameterizedTest
    @CsvSource(textBlock = """
    # PID before; then PID, invocation, binary, database and WAL now; untouched
    7,  7,  a, 3.7.1,  /new, /new, true
    7,  8,  a, 3.6.14, /db,  /wal, false
    7,  7,  b, 3.6.14, /db,  /wal, false
    7,  '', a, 3.6.14, /db,  /wal, false
    '', 8,  b, 3.6.14, /db,  /wal, false
    '', '', b, 3.6.14, /db,  /wal, true
    '', '', a, 3.7.1,  /db,  /wal, false
    '', '', a, 3.6.14, /new, /wal, false
    '', '', a, 3.6.14, /db,  /new, false
    """)
    void a_member_is_untouched_unless_it_was_restarted_or_changed_while_down(
            String pidBefore,
            String pid,
            String invocation,
            String binary,
            String database,
            String wal,
            boolean untouched) {
        MemberCheckpoint before = checkpoint(pidBefore, "a", "3.6.14", "/db", "/wal");

        assertThat(checkpoint(pid, invocation, binary, database, wal).isUntouchedSince(before))
                .isEqualTo(untouched);
    }

    private static MemberCheckpoint checkpoint(
            String pid, String invocation, String binary, String database, String wal) {
        return new MemberCheckpoint(
                "etcd.service",
                invocation,
                pid,
                Optional.empty(),
                VersionNumber.parse(binary),
                false,
                Optional.of(new MemberDirectory(database, "/", "1")),
                Optional.of(new MemberDirectory(wal, "/", "2")),
                Optional.empty());
    }
}
