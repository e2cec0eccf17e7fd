package dev.rappel.modules.etcd.change.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Units that should not be restarted. */
final class MemberRestartModuleTest {
    private static final ModuleCall<MemberRestartArguments> CALL = ModuleCall.of(new MemberRestartArguments(
            Optional.empty(), false, false, Optional.empty(), Optional.empty(), MemberAccess.DEFAULTS));

    private static Change<RestartNeed> change(String activeState, String... more) throws Exception {
        return new MemberRestartModule(BinaryVersionCache.none()).diff(RestartNeed.of(member(activeState, more)), CALL);
    }

    private static Member member(String activeState, String... more) throws Exception {
        return TestMember.of(Stream.concat(Stream.of("property ActiveState=" + activeState), Stream.of(more))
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
        assertThat(change("active", "elsewhere server 7 container /data"))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("etcd runs in a container there"));
    }

    @Test
    void who_goes_down_with_a_member_is_planned_with_it() throws Exception {
        String[] told = running("dependent kube-apiserver.service Requires=");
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

    /** The answer of a member that runs what is installed, with more lines. */
    private static String[] running(String... more) {
        Stream<String> first = Stream.of(
                "binary etcd 00 3.7.1 - /bin/etcd",
                "pid 7",
                "exe_sha 00",
                "exe_version 3.7.1",
                "cwd /",
                "cmdline /bin/etcd");
        return Stream.concat(first, Stream.of(more)).toArray(String[]::new);
    }

    private static boolean isFresh(String... more) throws Exception {
        String unit = "[Service]\nEnvironment=ETCD_NAME=a GOGC=50\nExecStart=/bin/etcd --debug\n";
        String[] told = running(Stream.concat(
                        Stream.of("property SubState=running", TestMember.text("unit", "/u", unit)), Stream.of(more))
                .toArray(String[]::new));
        return RestartNeed.of(member("active", told)).isFresh();
    }

    @Test
    void one_that_runs_with_what_only_a_deleted_drop_in_said_is_not_fresh() throws Exception {
        String flag = "cmdline --debug";
        String name = "environ ETCD_NAME=a";
        String go = "environ GOGC=50";
        String more = "environ ETCD_QUOTA_BACKEND_BYTES=8";
        assertThat(isFresh("drop_ins_changed 9", flag, name, go)).isTrue();
        assertThat(isFresh("drop_ins_changed 9", flag, name, go, more)).isFalse();
        assertThat(isFresh("drop_ins_changed 9", flag, "environ ETCD_NAME=b", go))
                .isFalse();
        assertThat(isFresh("drop_ins_changed 9", flag, name)).isFalse();
        assertThat(isFresh("drop_ins_changed 9", flag, "cmdline --metrics=basic", name, go))
                .isFalse();
    }

    @Test
    void one_that_was_told_more_than_its_unit_says_is_fresh_where_no_drop_in_was_deleted() throws Exception {
        String[] told = {"cmdline --debug", "environ ETCD_NAME=a", "environ GOGC=50", "environ ETCD_QUOTA=8", ""};
        assertThat(isFresh(told)).isTrue();
        told[4] = "drop_ins_changed 9\nmanager_environ ETCD_QUOTA=8";
        assertThat(isFresh(told)).as("systemd says it to all that it starts").isTrue();
    }

    /** A member with much data may take as long as its unit allows. */
    @Test
    void stop_and_start_have_the_units_own_time() throws Exception {
        Member slow = member("active", "property TimeoutStopUSec=10min", "property TimeoutStartUSec=infinity");
        assertThat(MemberTimeouts.of(slow, Optional.empty()))
                .isEqualTo(new MemberTimeouts(Duration.ofMinutes(10), Duration.ofMinutes(30)));
        assertThat(MemberTimeouts.of(member("active", "property TimeoutStopUSec=1min 30s"), Optional.empty()))
                .isEqualTo(new MemberTimeouts(Duration.ofMinutes(3), Duration.ofMinutes(3)));
    }

    @Test
    void an_isolated_peer_blocks_the_plan_unless_a_file_of_this_member_changes_first() throws Exception {
        MemberRestartModule module = new MemberRestartModule(BinaryVersionCache.none());
        RestartNeed observed = new RestartNeed(member("active", running()), true, false)
                .withDenial(Optional.of(
                        new RestartNeed.Denial(new HostProblem("isolated", ""), Change.Lifted.BY_PROGRAMS)));
        Act renewal = Act.quiet(Act.Kind.CREATE, "/peer.pem", "");

        assertThat(module.diff(module.predict(observed, CALL, List.of()), CALL))
                .isEqualTo(new Change.Blocked<>("isolated", "", Change.Lifted.BY_PROGRAMS));
        assertThat(module.diff(module.predict(observed, CALL, List.of(renewal)), CALL))
                .isEqualTo(new Change.Blocked<>("isolated", "", Change.Lifted.BY_ACTS));
    }
}
