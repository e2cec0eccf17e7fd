package dev.rappel.modules.etcd.change.options;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configurations that were those of another version before. */
final class ConfigTranslationModuleTest {
    private static final String BEFORE = "[Service]\nExecStart=/bin/etcd --raft-read-timeout=9s\n";
    private static final String OF_34 = "[Service]\nExecStart=/bin/etcd --debug\n";

    private static Change<Member> change(boolean translate, String... lines) {
        return change("3.4", "3.5", translate, lines);
    }

    private static Change<Member> change(String from, String to, boolean translate, String... lines) {
        ConfigTranslationArguments args = new ConfigTranslationArguments(
                "etcd", VersionNumber.parse(from), VersionNumber.parse(to).orElseThrow(), translate);
        return new ConfigTranslationModule(BinaryVersionCache.none()).diff(TestMember.of(lines), ModuleCall.of(args));
    }

    @Test
    void what_stood_in_its_files_comes_back() {
        byte[] before = BEFORE.getBytes(StandardCharsets.UTF_8);
        String past = "translated 3.5 "
                + Sha256.of(OF_34.getBytes(StandardCharsets.UTF_8))
                + " ="
                + Base64.getEncoder().encodeToString(before)
                + " /etc/systemd/system/etcd.service";
        assertThat(change(false, TestMember.unit(OF_34), past))
                .isInstanceOfSatisfying(
                        Change.Some.class,
                        some -> assertThat(some.acts().toString())
                                .contains("restored from the backup for etcd 3.5", "raft-read-timeout"));
        assertThat(change(false, TestMember.unit(BEFORE), past)).isInstanceOf(Change.None.class);
    }

    @Test
    void what_was_kept_on_the_way_down_from_a_version_does_not_count_on_the_way_down_to_it() {
        String[] lines = {
            TestMember.unit("[Service]\nExecStart=/bin/etcd --feature-gates=FastLeaseKeepAlive=true\n"),
            "translation 3.6 3.5",
            "translated 3.6 00 - /etc/systemd/system/etcd.service.d/zz-rappel.conf"
        };
        assertThat(change("3.7", "3.6", true, lines)).isInstanceOf(Change.Some.class);
        assertThat(change("3.5", "3.6", true, lines)).isInstanceOf(Change.None.class);
        lines[1] = "";
        assertThat(change("3.7", "3.6", true, lines))
                .as("early notes do not tell where it went")
                .isInstanceOf(Change.Some.class);
    }

    @Test
    void what_may_be_written_for_either_version_is_left_as_it_is() {
        assertThat(change(true, TestMember.unit(OF_34))).isInstanceOf(Change.Some.class);
        assertThat(change(false, TestMember.unit(OF_34))).isInstanceOf(Change.None.class);
    }

    @Test
    void a_lost_backup_is_neither_installed_nor_taken_for_a_file_that_did_not_exist() {
        String past = "translated 3.5 " + Sha256.of(OF_34.getBytes(StandardCharsets.UTF_8))
                + " %s /etc/systemd/system/etcd.service";
        assertThat(change(false, TestMember.unit(OF_34), past.formatted("-"))).isInstanceOf(Change.Some.class);
        assertThat(change(false, TestMember.unit(OF_34), past.formatted("!"))).isInstanceOf(Change.None.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    GOMAXPROCS=$(nproc) /bin/etcd                       | -      | None
    exec nice -n 5 /bin/etcd                            | -      | None
    /bin/etcd $(cat /flags)                             | -      | Blocked
    /bin/etcd $(cat /flags)                             | ,3.7.1 | None
    /bin/etcd --experimental-compaction-batch-limit=9   | ,3.7.1 | Blocked
    ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT=9 etcd     | -      | Blocked
    set -a; ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT=9; etcd | - | Blocked
    """)
    void a_stopped_wrapper_passes_if_its_options_fit_or_have_run_with_the_version(
            String script, String kept, String expected) {
        Change<Member> change = change(
                "3.6",
                "3.7",
                true,
                TestMember.unit("[Service]\nExecStart=/bin/bash -c '" + script + "'\n"),
                "binary etcd 00 3.6.14 " + kept + " /bin/etcd");

        assertThat(change.getClass().getSimpleName()).isEqualTo(expected);
    }
}
