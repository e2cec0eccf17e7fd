package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartRules;
import dev.rappel.testkit.LocalHost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Log files with entries as 3.5.33 writes them, and their unused rest. */
@Tag("shell")
final class UnreadableWalEntriesTest {
    @TempDir
    Path log;

    /** The entry 300, whose request has a number of nine bytes, as etcd's have. */
    private static final byte[] REQUEST = {
        0x08,
        0,
        0x10,
        2,
        0x18,
        (byte) 0xac,
        2,
        0x22,
        (byte) 0x85,
        1,
        0x08,
        (byte) 0x81,
        (byte) 0x82,
        (byte) 0x83,
        (byte) 0x84,
        (byte) 0x85,
        (byte) 0x86,
        (byte) 0x87,
        (byte) 0x88,
        0x71,
        0x12,
        3,
        'P',
        'U',
        'T',
        0x1a,
        0x0a
    };

    private void write(String name, byte[]... parts) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(new byte[100]);
        for (byte[] part : parts) {
            all.write(part);
        }
        all.write(new byte[1000]);
        Files.write(log.resolve(name), all.toByteArray());
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private long newest() throws Exception {
        return UnreadableWalEntries.newest(new LocalHost(), log.toString(), UnreadableWalEntries.METADATA, 0);
    }

    @Test
    void the_newest_request_tells_its_place_in_the_log() throws Exception {
        write("0000000000000001-0000000000000100.wal", REQUEST, text("/0/version"));
        write("0000000000000002-0000000000000200.wal", text("nothing of that kind"));
        assertThat(newest()).isEqualTo(300);
    }

    @Test
    void a_log_without_any_is_fine_and_so_is_a_key_that_is_called_like_one() throws Exception {
        write("0000000000000001-0000000000000100.wal", text("a key"));
        assertThat(newest()).isZero();
        write("0000000000000001-0000000000000100.wal", text("x".repeat(60) + "/0/version"));
        assertThat(newest()).isZero();
    }

    @Test
    void only_the_first_patches_of_3_7_end_on_them() {
        assertThat(UnreadableWalEntries.isAffected(VersionNumber.parse("3.7.3").orElseThrow()))
                .isTrue();
        assertThat(UnreadableWalEntries.isAffected(VersionNumber.parse("3.7.4").orElseThrow()))
                .isFalse();
        assertThat(UnreadableWalEntries.isAffected(VersionNumber.parse("3.6.1").orElseThrow()))
                .isFalse();
    }

    @Test
    void a_program_that_was_put_there_by_hand_and_would_end_on_them_is_not_started() throws Exception {
        write("0000000000000001-0000000000000100.wal", REQUEST, text("/0/version"));
        assertThat(hindrance("3.7.1", "-")).hasValueSatisfying(problem -> {
            assertThat(problem.what()).contains("3.7.1 crashes");
            assertThat(problem.help()).contains("3.7.4", "etcd-back-to-3.7");
        });
        assertThat(hindrance("3.7.4", "-")).isEmpty();
        String later = "0000000000000002-0000000000000200.snap";
        assertThat(hindrance("3.7.1", later)).as("a start begins at " + later).isEmpty();
    }

    @Test
    void keys_of_etcd_2_are_found_in_the_log_and_in_the_newest_snapshot() throws Exception {
        Path data = log.resolve("d");
        Files.createDirectories(data.resolve("member/snap"));
        write("0000000000000001-0000000000000100.wal", REQUEST, text("/0/version"));
        assertThat(keysOfEtcd2(data)).isEmpty();
        write("0000000000000001-0000000000000100.wal", REQUEST, text("/1/coreos.com"));
        assertThat(keysOfEtcd2(data)).isPresent();
        String later = "0000000000000002-0000000000000200.snap";
        Files.writeString(data.resolve("member/snap/" + later), "\"Path\":\"/0/members\"");
        assertThat(keysOfEtcd2(data)).isEmpty();
        Files.writeString(data.resolve("member/snap/" + later), "\"Path\":\"/1/coreos.com\"");
        assertThat(keysOfEtcd2(data)).isPresent();
    }

    /** As a member with enable-v2 logs each time when somebody asks for its health. */
    @Test
    void questions_by_the_interface_of_etcd_2_are_found_in_the_log() throws Exception {
        byte[] start = Arrays.copyOf(REQUEST, REQUEST.length - 6);
        write("0000000000000001-0000000000000100.wal", start, new byte[] {4, 'Q', 'G', 'E', 'T', 0x1a, 0, 0x22, 0});
        assertThat(keysOfEtcd2(Files.createDirectory(log.resolve("d")))).isPresent();
    }

    /** A container may have its own names for folders. */
    @Test
    void a_log_that_cannot_be_read_tells_nothing_of_keys_of_etcd_2() throws Exception {
        log = log.resolve("elsewhere");
        assertThat(keysOfEtcd2(log)).isEmpty();
    }

    private Optional<HostProblem> keysOfEtcd2(Path data) throws Exception {
        return problem(StartCheck.V2_DATA, "3.5.36", "3.6.14", data);
    }

    /** Of a member that runs 3.6. */
    private Optional<HostProblem> hindrance(String installed, String snapshot) throws Exception {
        if (!snapshot.equals("-")) {
            Files.createFile(Files.createDirectories(log.resolve("member/snap")).resolve(snapshot));
        }
        return problem(StartCheck.WAL_ENTRIES, "3.6.14", installed, log);
    }

    private Optional<HostProblem> problem(StartCheck check, String running, String installed, Path data)
            throws Exception {
        Member member = TestMember.of(
                "property ActiveState=active",
                "property SubState=running",
                "binary etcd 11 " + installed + " - /bin/etcd",
                "pid " + ProcessHandle.current().pid(),
                "exe_version " + running,
                TestMember.unit("[Service]\nExecStart=/bin/etcd --data-dir " + data + " --wal-dir " + log + "\n"));
        return StartRules.problems(new LocalHost(), MemberStart.of(Occasion.START, member), check).stream()
                .findFirst();
    }
}
