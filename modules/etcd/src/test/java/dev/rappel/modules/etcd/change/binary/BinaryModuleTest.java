package dev.rappel.modules.etcd.change.binary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.StagingOptions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The plan for a program that is to be replaced. */
final class BinaryModuleTest {
    private static String described(String home, String before, String after) throws Exception {
        return change("real_directory " + home, before, after, true) instanceof Change.Some<BinaryState> some
                ? some.acts().getFirst().description()
                : "nothing";
    }

    /**
     * @param kept whether the program that comes lies beside the one that goes
     */
    private static Change<BinaryState> change(String more, String before, String after, boolean kept) throws Exception {
        Member member = TestMember.of("binary etcd 00 " + before + " - /opt/current/etcd", more);
        BinaryArguments args = new BinaryArguments(
                VersionNumber.parse(after).orElseThrow(),
                Optional.empty(),
                false,
                true,
                Optional.empty(),
                Optional.empty(),
                "etcd",
                ArchiveOptions.DEFAULT,
                StagingOptions.DEFAULT);
        BinaryModule module = new BinaryModule(BinaryVersionCache.none(), new LocalReleaseCache());
        BinaryState state = new BinaryState(member, after, Map.of("etcd", ""), kept);
        return module.diff(state, ModuleCall.of(args));
    }

    @Test
    void where_no_program_can_be_started_none_is_brought_and_one_that_was_kept_comes_back() throws Exception {
        String noexec = "noexec /var/lib";
        assertThat(change(noexec, "3.7.1", "3.6.14", false))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("from /var/lib,", "noexec"));
        assertThat(change(noexec, "3.6.14", "3.7.1", true)).isInstanceOf(Change.Some.class);
    }

    @Test
    void a_folder_that_is_named_for_the_version_that_goes_is_told_with_the_way_around_it() throws Exception {
        assertThat(described("/opt/etcd-v3.7.1", "3.7.1", "3.6.14"))
                .startsWith("3.7.1 → 3.6.14; its directory /opt/etcd-v3.7.1 is still named after")
                .contains("point ExecStart at a symlink");
        assertThat(described("/opt/etcd/3.7", "3.7.1", "3.6.14")).contains("/opt/etcd/3.7 is still named");
    }

    @Test
    void one_whose_name_stays_right_or_never_was_is_not() throws Exception {
        assertThat(described("/usr/local/bin", "3.7.1", "3.6.14")).isEqualTo("3.7.1 → 3.6.14");
        assertThat(described("/opt/etcd/3.7", "3.7.1", "3.7.10")).isEqualTo("3.7.1 → 3.7.10");
        assertThat(described("/opt/etcd-v3.7.1", "3.6.14", "3.7.1")).isEqualTo("3.6.14 → 3.7.1");
        assertThat(described("/opt/go1.25/etcd", "3.7.1", "3.6.14")).isEqualTo("3.7.1 → 3.6.14");
    }

    @Test
    void a_release_that_is_installed_is_not_staged() throws Exception {
        Member member = TestMember.of(
                TestMember.unit("[Service]\nExecStart=/usr/bin/etcd\n"), "binary etcd 00 3.7.4 - /usr/bin/etcd");
        BinaryArguments args = new BinaryArguments(
                VersionNumber.parse("3.7.4").orElseThrow(),
                Optional.empty(),
                true,
                false,
                Optional.empty(),
                Optional.empty(),
                "etcd",
                ArchiveOptions.DEFAULT,
                StagingOptions.DEFAULT);
        BinaryModule module = new BinaryModule(BinaryVersionCache.none(), new LocalReleaseCache());

        assertThat(module.diff(new BinaryState(member, "3.7.4", Map.of("etcd", "00"), false), ModuleCall.of(args)))
                .isInstanceOf(Change.None.class);
    }
}
