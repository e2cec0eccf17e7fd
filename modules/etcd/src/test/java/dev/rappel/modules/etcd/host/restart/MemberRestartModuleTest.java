package dev.rappel.modules.etcd.host.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.host.TestMember;
import dev.rappel.modules.etcd.host.member.BinaryVersionCache;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.MemberTimeouts;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import dev.rappel.modules.etcd.host.options.KeepsStartConditions;
import dev.rappel.modules.etcd.host.options.NextStart;
import dev.rappel.modules.etcd.host.options.OptionsModule;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Units that should not be restarted. */
final class MemberRestartModuleTest {
    private static final ModuleCall<MemberRestartArguments> CALL = ModuleCall.of(new MemberRestartArguments(
            Optional.empty(), false, false, Optional.empty(), Optional.empty(), MemberAccess.DEFAULTS));

    private static Change<RestartNeed> change(String activeState, String... more) throws Exception {
        return new MemberRestartModule(BinaryVersionCache.none()).diff(RestartNeed.of(member(activeState, more)), CALL);
    }

    private static DiscoveredMember member(String activeState, String... more) throws Exception {
        return TestMember.of(Stream.concat(Stream.of("show ActiveState=" + activeState), Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void a_unit_that_runs_something_else_is_not_stopped() throws Exception {
        assertThat(change("active"))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("has no etcd process"));
    }

    @Test
    void one_in_a_container_is_named_with_what_runs_it() throws Exception {
        assertThat(change("active", "elsewhere container"))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("etcd runs in a container there"));
    }

    @Test
    void who_goes_down_with_a_member_is_planned_with_it() throws Exception {
        String[] told = running("down kube-apiserver.service Requires=");
        assertThat(change("active", told))
                .isInstanceOfSatisfying(
                        Change.Some.class,
                        some -> assertThat(some.acts().toString())
                                .contains("and with it kube-apiserver.service (Requires=)"));
    }

    @Test
    void one_that_does_not_run_is_started() throws Exception {
        assertThat(change("inactive"))
                .isInstanceOfSatisfying(
                        Change.Some.class,
                        some -> assertThat(some.acts().toString()).contains("not running"));
    }

    @Test
    void one_that_would_make_a_new_cluster_of_itself_is_not_started() throws Exception {
        for (String[] told : new String[][] {
            {TestMember.text("unit", "/u", "[Service]\nExecStart=/bin/etcd --force-new-cluster\n")},
            {
                TestMember.text("unit", "/u", "[Service]\nExecStart=/bin/etcd\n"),
                TestMember.text("env", "/etc/default/etcd", "ETCD_FORCE_NEW_CLUSTER=true\n")
            },
            {
                TestMember.text("unit", "/u", "[Service]\nExecStart=/bin/etcd --config-file=/y\n"),
                TestMember.text("config", "/y", "force-new-cluster: true\n")
            }
        }) {
            String place = told[told.length - 1].replaceFirst(".* ", "");
            assertThat(change("inactive", "program etcd 00 3.7.1 - /bin/etcd", told[0], told[told.length - 1]))
                    .isInstanceOfSatisfying(
                            Change.Blocked.class,
                            b -> assertThat(b.why()).contains("removes all other members", place));
        }
    }

    @Test
    void one_whose_configuration_file_has_an_empty_mapping_for_tls_would_not_start_since_3_6() throws Exception {
        String[] told = {
            "program etcd 00 3.6.17 - /bin/etcd",
            TestMember.text("unit", "/u", "[Service]\nExecStart=/bin/etcd --config-file=/y\n"),
            TestMember.text("config", "/y", "name: a\npeer-transport-security:\n  # cert-file: /p\n")
        };
        assertThat(change("inactive", told))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        b -> assertThat(b.why()).contains("peer-transport-security in /y is empty"));
        told[0] = "program etcd 00 3.5.36 - /bin/etcd";
        assertThat(change("inactive", told)).isInstanceOf(Change.Some.class);
    }

    /** The answer of a member that runs what is installed, with more lines. */
    private static String[] running(String... more) {
        Stream<String> first = Stream.of(
                "program etcd 00 3.7.1 - /bin/etcd",
                "pid 7",
                "exe_sha 00",
                "exe_version 3.7.1",
                "cwd /",
                "cmdline /bin/etcd");
        return Stream.concat(first, Stream.of(more)).toArray(String[]::new);
    }

    private static boolean isFresh(String... more) throws Exception {
        String unit = "[Service]\nEnvironment=ETCD_NAME=a GOGC=50\nExecStart=/bin/etcd --debug\n";
        String[] told = running(
                Stream.concat(Stream.of("show SubState=running", TestMember.text("unit", "/u", unit)), Stream.of(more))
                        .toArray(String[]::new));
        return RestartNeed.of(member("active", told)).isFresh();
    }

    @Test
    void one_that_runs_with_what_only_a_deleted_drop_in_said_is_not_fresh() throws Exception {
        String flag = "cmdline --debug";
        String name = "environ ETCD_NAME=a";
        String go = "environ GOGC=50";
        String more = "environ ETCD_QUOTA_BACKEND_BYTES=8";
        assertThat(isFresh("dropped 9", flag, name, go)).isTrue();
        assertThat(isFresh("dropped 9", flag, name, go, more)).isFalse();
        assertThat(isFresh("dropped 9", flag, "environ ETCD_NAME=b", go)).isFalse();
        assertThat(isFresh("dropped 9", flag, name)).isFalse();
        assertThat(isFresh("dropped 9", flag, "cmdline --metrics=basic", name, go))
                .isFalse();
    }

    @Test
    void one_that_was_told_more_than_its_unit_says_is_fresh_where_no_drop_in_was_deleted() throws Exception {
        String[] told = {"cmdline --debug", "environ ETCD_NAME=a", "environ GOGC=50", "environ ETCD_QUOTA=8", ""};
        assertThat(isFresh(told)).isTrue();
        told[4] = "dropped 9\ncommon ETCD_QUOTA=8";
        assertThat(isFresh(told)).as("systemd says it to all that it starts").isTrue();
    }

    @Test
    void one_whose_configuration_names_another_folder_than_the_one_with_its_data_is_not_restarted() throws Exception {
        String[] told = running(
                "environ ETCD_DATA_DIR=/old",
                "data - 0 20480 open /old",
                "data - 0 0 - /new",
                "free 2048 /old",
                "free 2048 /new",
                TestMember.text("unit", "/u", "[Service]\nExecStart=/bin/etcd\nEnvironment=ETCD_DATA_DIR=/new\n"));
        assertThat(change("active", told))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("data is in /old", "would use /new"));
        told[8] = "data - 0 20480 open /new"; // the same folder by a link
        assertThat(change("active", told)).isInstanceOf(Change.Some.class);
    }

    @Test
    void one_whose_disk_is_full_would_not_start_again() throws Exception {
        String[] told = running("environ ETCD_DATA_DIR=/data", "data - 0 20480 open /data", "free 0 /data");
        assertThat(change("active", told))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("/data is full"));
        told[8] = "free 2048 /data";
        assertThat(change("active", told)).isInstanceOf(Change.Some.class);
    }

    @Test
    void one_is_not_restarted_with_a_program_that_is_two_minors_away() throws Exception {
        String[] told = {"program etcd 11 3.7.1 - /bin/etcd", "pid 7", "exe_sha 00", "exe_version 3.5.33"};
        assertThat(change("active", told))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        b -> assertThat(b.why()).contains("3.5 is running, but 3.7 is installed"));
        told[0] = "program etcd 11 3.6.14 - /bin/etcd";
        assertThat(change("active", told)).isInstanceOf(Change.Some.class);
    }

    @Test
    void a_3_4_is_not_started_on_data_of_3_5_without_the_option_for_it() throws Exception {
        String[] told = {
            "program etcd 11 3.4.45 - /bin/etcd",
            "pid 7",
            "exe_sha 00",
            "exe_version 3.5.33",
            TestMember.text("unit", "/u", "[Service]\nExecStart=/bin/etcd\n")
        };
        assertThat(change("active", told))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        b -> assertThat(b.why() + b.help())
                                .contains("without next-cluster-version-compatible", "etcd-downgrade-3.5-to-3.4.yml"));
        told[4] = TestMember.text("unit", "/u", """
            [Service]
            Environment=ETCD_NEXT_CLUSTER_VERSION_COMPATIBLE=true
            ExecStart=/bin/etcd
            """);
        assertThat(change("active", told)).isInstanceOf(Change.Some.class);
    }

    /** A member with much data may take as long as its unit allows. */
    @Test
    void stop_and_start_have_the_units_own_time() throws Exception {
        DiscoveredMember slow = member("active", "show TimeoutStopUSec=10min", "show TimeoutStartUSec=infinity");
        assertThat(MemberTimeouts.of(slow, Optional.empty()))
                .isEqualTo(new MemberTimeouts(Duration.ofMinutes(10), Duration.ofMinutes(30)));
        assertThat(MemberTimeouts.of(member("active", "show TimeoutStopUSec=1min 30s"), Optional.empty()))
                .isEqualTo(new MemberTimeouts(Duration.ofMinutes(3), Duration.ofMinutes(3)));
    }

    @Test
    void a_program_that_is_replaced_first_cures_what_was_wrong_with_it_and_not_the_configuration() throws Exception {
        String unit = TestMember.text("unit", "/u", "[Service]\nExecStart=/bin/etcd --force-new-cluster\n");
        String program = "program etcd 11 3.7.1 - /bin/etcd";
        assertThat(afterANewProgram(program, unit)).isPresent();
        assertThat(afterANewProgram(program, "pid 7", "exe_version 3.5.33")).isEmpty();
    }

    @Test
    void what_the_host_has_against_new_options_blocks_unless_another_task_may_fix_it() throws Exception {
        DiscoveredMember member = member("active", running());
        HostProblem missing = new HostProblem("/peer.pem cannot be read", "");
        Act options = Act.quiet(Act.Kind.CREATE, "/etc/systemd/system/etcd.service.d/options.conf", "")
                .withEffects(List.of(
                        new OptionsModule.OptionsWritten(member, new NextStart(true, Optional.of(missing))),
                        new KeepsStartConditions()));
        Act copy = Act.quiet(Act.Kind.CREATE, "/peer.pem", "");
        MemberRestartModule module = new MemberRestartModule(BinaryVersionCache.none());

        assertThat(module.predict(RestartNeed.of(member), CALL, List.of(options))
                        .blocker())
                .hasValue(missing);
        assertThat(module.predict(RestartNeed.of(member), CALL, List.of(copy, options))
                        .blocker())
                .isEmpty();
    }

    @Test
    void an_isolated_peer_blocks_the_plan_unless_a_file_of_this_member_changes_first() throws Exception {
        MemberRestartModule module = new MemberRestartModule(BinaryVersionCache.none());
        RestartNeed observed = new RestartNeed(member("active", running()), true, false, Optional.empty())
                .withDenial(Optional.of(
                        new RestartNeed.Denial(new HostProblem("isolated", ""), Change.Lifted.BY_PROGRAMS)));
        Act renewal = Act.quiet(Act.Kind.CREATE, "/peer.pem", "");

        assertThat(module.diff(module.predict(observed, CALL, List.of()), CALL))
                .isEqualTo(new Change.Blocked<>("isolated", "", Change.Lifted.BY_PROGRAMS));
        assertThat(module.diff(module.predict(observed, CALL, List.of(renewal)), CALL))
                .isEqualTo(new Change.Blocked<>("isolated", "", Change.Lifted.BY_ACTS));
    }

    @Test
    void storage_that_is_too_new_blocks_the_plan_unless_something_changes_first() throws Exception {
        MemberRestartModule module = new MemberRestartModule(BinaryVersionCache.none());
        RestartNeed observed = new RestartNeed(member("active", running()), true, false, Optional.empty())
                .withDenial(Optional.of(
                        new RestartNeed.Denial(new HostProblem("storage version 3.7", ""), Change.Lifted.BY_ACTS)));

        assertThat(module.diff(module.predict(observed, CALL, List.of()), CALL))
                .isEqualTo(new Change.Blocked<>("storage version 3.7", "", Change.Lifted.BY_ACTS));
    }

    private static Optional<HostProblem> afterANewProgram(String... told) throws Exception {
        RestartNeed found = RestartNeed.of(member("active", told));
        assertThat(found.blocker()).isPresent();
        List<Act> earlier = List.of(Act.quiet(Act.Kind.CHANGE, "/bin/etcd", "another version"));
        return new MemberRestartModule(BinaryVersionCache.none())
                .predict(found, CALL, earlier)
                .blocker();
    }

    @Test
    @Tag("shell")
    void options_that_the_program_refuses_are_told_before_anything_is_restarted(@TempDir Path directory)
            throws Exception {
        Path program = directory.resolve("etcd");
        Files.writeString(program, """
            #!/bin/sh
            case "$*" in *cuont*) echo 'flag provided but not defined: -snapshot-cuont' >&2; exit 2 ;; esac
            """);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        for (String flag : List.of("--snapshot-cuont=5", "--snapshot-count=5")) {
            String unit = "[Service]\nExecStart=" + program + " " + flag + "\n";
            DiscoveredMember member =
                    member("active", "program etcd 00 3.7.1 - " + program, TestMember.text("unit", "/u", unit));
            assertThat(RestartBlockers.refusal(new LocalHost(), member).map(HostProblem::what))
                    .isEqualTo(
                            flag.contains("cuont")
                                    ? Optional.of(program
                                            + " rejects its options: flag provided but"
                                            + " not defined: -snapshot-cuont")
                                    : Optional.empty());
        }
    }
}
