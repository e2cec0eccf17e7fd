package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.testkit.LocalHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose WAL directory has changed. Data directories need a real database, and are tested in a lab. */
@Tag("shell")
final class DirectoryCheckTest {
    private final LocalHost host = new LocalHost();

    @TempDir
    private Path root;

    @Test
    void only_a_wal_that_continues_the_old_one_is_a_move() throws Exception {
        MemberCheckpoint before = withWal("old", "head first");

        assertThat(reason(before, withWal("copy", "head first"), false)).isEmpty();
        assertThat(reason(before, withWal("fresh", "head other records"), false))
                .isEmpty();
        assertThat(reason(before, withWal("stale", "head"), false)).isEmpty();
        assertThat(reason(before, withWal("used", "head first second"), false))
                .contains(GuardVerdict.Reason.DATA_MOVED);
        assertThat(reason(before, withWal("serving", "head"), true)).contains(GuardVerdict.Reason.DATA_MOVED);
    }

    @Test
    void a_directory_that_is_gone_is_a_move_unless_the_rollback_restores_it() throws Exception {
        MemberCheckpoint before = withWal("old", "head first");

        Path moved = Files.move(root.resolve("old"), root.resolve("moved"));
        assertThat(reason(before, at("old"), false)).contains(GuardVerdict.Reason.DATA_MOVED);

        Files.move(moved, Files.createDirectory(root.resolve(".rappel-backup")).resolve("old"));
        assertThat(reason(before, at("old"), false)).isEmpty();
    }

    private Optional<GuardVerdict.Reason> reason(MemberCheckpoint before, MemberCheckpoint now, boolean serving)
            throws Exception {
        return new DirectoryCheck(host, before, now, serving).evaluate().map(GuardVerdict.Denied::reason);
    }

    private MemberCheckpoint withWal(String name, String records) throws Exception {
        Path segment = Files.createDirectory(root.resolve(name)).resolve("0000000000000000-0000000000000000.wal");
        Files.write(segment, Arrays.copyOf(records.getBytes(StandardCharsets.US_ASCII), 4096));
        return at(name);
    }

    private MemberCheckpoint at(String name) throws Exception {
        Optional<MemberDirectory> wal =
                MemberDirectory.at(host, root.resolve(name).toString()).getFirst();
        return new MemberCheckpoint(
                "etcd", "", "", Optional.empty(), Optional.empty(), false, Optional.empty(), wal, Optional.empty());
    }
}
