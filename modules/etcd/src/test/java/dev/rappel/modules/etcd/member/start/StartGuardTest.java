package dev.rappel.modules.etcd.member.start;

import static dev.rappel.modules.etcd.member.start.TestChanges.RESTART;
import static dev.rappel.modules.etcd.member.start.TestChanges.START;
import static dev.rappel.modules.etcd.member.start.TestChanges.STOP;
import static dev.rappel.modules.etcd.member.start.TestChanges.edit;
import static dev.rappel.modules.etcd.member.start.TestChanges.install;
import static dev.rappel.modules.etcd.member.start.TestChanges.review;
import static dev.rappel.modules.etcd.member.start.TestChanges.shell;
import static dev.rappel.modules.etcd.member.start.TestChanges.upcoming;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.modules.etcd.access.database.TestDatabase;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.TestMember;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the tasks before a start, the state of the cluster and a failed query do to the guard's answer. */
final class StartGuardTest {
    private static final String FORCE = "force-new-cluster";
    private static final String DROP_IN = FakeMemberHost.UNIT + ".d/new.conf";
    private static final String LISTENER = "listen-peer-urls: http://10.0.0.1:2380\n";
    private static final String RESTORED = "0000000000000001-0000000000000003.snap";

    private static FakeMemberHost healthy() {
        return new FakeMemberHost();
    }

    private static FakeMemberHost forced() {
        return healthy().option(FORCE, "true");
    }

    private static FakeMemberHost onCopy(long index, long revision) {
        return healthy()
                .option("data-dir", "/d/copy")
                .with(host -> host.databases.put("/d/copy", new TestDatabase("3.6.0", index, revision, 3, false)));
    }

    private static FakeMemberHost withFile(String text) {
        return healthy()
                .option("config-file", "/y")
                .with(host -> host.discovered.add(TestMember.text(
                        "config",
                        "/y",
                        "data-dir: /d/data\n" + (text.contains("listen-peer") ? "" : LISTENER) + text)));
    }

    private static PendingChange set(String option, String value) {
        return edit(
                FakeMemberHost.UNIT,
                healthy().definition(),
                healthy().option(option, value).definition());
    }

    /** @param expected the checks that block, {@code warning}, or {@code clean} */
    private static Arguments row(String name, String expected, FakeMemberHost host, PendingChange... changes) {
        return Arguments.argumentSet(name, expected, host, changes);
    }

    static Stream<Arguments> plays() {
        PendingChange fix =
                edit(FakeMemberHost.UNIT, forced().definition(), healthy().definition());
        PendingChange snapshot = TestChanges.of("etcd.snapshot");
        Supplier<FakeMemberHost> on37 = () -> healthy().versions("3.7.4", "3.7.4");
        Supplier<FakeMemberHost> on35 = () -> healthy().versions("3.5.33", "3.5.33");
        return Stream.of(
                row("an edit adds the fault", FORCE, healthy(), set(FORCE, "true"), RESTART),
                row(
                        "a new drop-in adds it",
                        FORCE,
                        healthy(),
                        edit(DROP_IN, "", "[Service]\nEnvironment=ETCD_FORCE_NEW_CLUSTER=1\n"),
                        RESTART),
                row("a configuration file has it", FORCE, withFile("force-new-cluster: true\n"), RESTART),
                row(
                        "a new configuration file lacks the data",
                        "data-dir",
                        healthy(),
                        edit("/y", "", LISTENER),
                        set("config-file", "/y"),
                        RESTART),
                row(
                        "one that has it",
                        "clean",
                        healthy(),
                        set("config-file", "/y"),
                        edit("/y", "", "data-dir: /d/data\n" + LISTENER),
                        RESTART),
                row("one that is unknown", "clean", healthy(), set("config-file", "/y"), RESTART),
                row(
                        "a new environment file",
                        FORCE,
                        healthy(),
                        edit(DROP_IN, "", "[Service]\nEnvironmentFile=/e\n"),
                        edit("/e", "", "ETCD_FORCE_NEW_CLUSTER=1\n"),
                        RESTART),
                row(
                        "a lost peer listener",
                        "peer-url",
                        healthy().with(host -> host.options.remove("listen-peer-urls")),
                        RESTART),
                row(
                        "a second ExecStart",
                        "unit",
                        healthy(),
                        edit(DROP_IN, "", healthy().definition()),
                        RESTART),
                row(
                        "an unknown flag in a pod that is down",
                        "warning",
                        healthy()
                                .option("max-walz", "7")
                                .with(host -> host.style = FakeMemberHost.Style.POD)
                                .with(host -> host.stopped = true),
                        RESTART),
                row("invalid YAML", "options", withFile("name: [m1\n"), RESTART),
                row(
                        "TLS keys outside their section",
                        "options",
                        withFile("listen-peer-urls: https://10.0.0.1:2380\npeer-auto-tls: true\n"),
                        RESTART),
                row("the option is false", "clean", healthy().option(FORCE, "false"), RESTART),
                row("an edit fixes it", "clean", forced(), STOP, fix, START),
                row("another file cannot fix it", FORCE, forced(), STOP, edit("/etc/motd", "", "x"), START),
                row("a binary cannot fix it", FORCE, forced(), STOP, install("3.6.17"), START),
                row("a pause cannot fix it", FORCE, forced(), STOP, shell("sleep 5"), START),
                row("a command may fix it", "warning", forced(), STOP, shell("/opt/fix"), START),
                row(
                        "the restarting command fixes it",
                        "warning",
                        forced(),
                        shell("sed -i s/--force-new-cluster=true// $u; systemctl restart etcd")),
                row(
                        "the restarting command does other work",
                        FORCE,
                        forced(),
                        shell("/opt/drain; systemctl restart etcd")),
                row("a start of a running member", "clean", forced(), shell("systemctl start etcd")),
                row(
                        "a stop and a start in one command",
                        FORCE,
                        forced(),
                        shell("systemctl stop etcd; systemctl start etcd")),
                row("a command starts the unit as it is loaded", FORCE, notReloaded(), shell("systemctl restart etcd")),
                row(
                        "it reloads first",
                        "clean",
                        notReloaded(),
                        shell("systemctl daemon-reload; systemctl restart etcd")),
                row("a module always does", "clean", notReloaded(), RESTART),
                row("a kill of another program", "clean", forced(), shell("pkill -HUP nginx")),
                row("a kill of etcd", FORCE, forced(), shell("pkill etcd")),
                row("the quorum is lost", "warning", forced().with(host -> host.hasQuorum = false), RESTART),
                row("a single member", "warning", forced().with(host -> host.members = 1), RESTART),
                row("a new directory", "data-dir", healthy(), STOP, set("data-dir", "/d/new"), START),
                row(
                        "a new directory for a stopped member",
                        "data-dir",
                        healthy().with(host -> host.stopped = true),
                        set("data-dir", "/d/new"),
                        START),
                row(
                        "a new directory beside an unknown WAL",
                        "data-dir",
                        healthy().option("data-dir", "/d/new").option("wal-dir", "%S/wal"),
                        RESTART),
                row(
                        "a pod's data on no volume",
                        "data-dir",
                        healthy().option("data-dir", "/new").with(host -> host.style = FakeMemberHost.Style.POD),
                        RESTART),
                row(
                        "a pod's WAL on no volume",
                        "data-dir",
                        healthy().option("wal-dir", "/new").with(host -> host.style = FakeMemberHost.Style.POD),
                        RESTART),
                row("a package cannot fix the options", FORCE, forced(), TestChanges.of("package"), RESTART),
                row(
                        "after a command, the run judges an option",
                        "warning",
                        healthy().option("election-timeout", "1"),
                        shell("systemctl daemon-reload"),
                        RESTART),
                row("a move", "warning", healthy(), STOP, shell("mv /d/data /d/new"), set("data-dir", "/d/new"), START),
                row(
                        "a move in one command",
                        "warning",
                        healthy(),
                        set("data-dir", "/d/new"),
                        shell("systemctl stop etcd; mv /d/data /d/new; systemctl start etcd")),
                row("a copy of a running member", "data-dir", onCopy(100, 50), RESTART),
                row("a single member's old copy", "data-dir", onCopy(90, 49).with(host -> host.members = 1), RESTART),
                row(
                        "a single member's complete copy",
                        "warning",
                        onCopy(90, 50).with(host -> host.members = 1),
                        RESTART),
                row(
                        "a restore of one of three",
                        "data-dir",
                        onCopy(3, 40).with(host -> host.snapshot = RESTORED),
                        RESTART),
                row(
                        "a first start",
                        "clean",
                        healthy().option("data-dir", "/d/new").with(host -> host.stopped = true),
                        START),
                row("a downgrade that is not enabled", "version", on37.get(), snapshot, STOP, install("3.6.14"), START),
                row(
                        "one that a task enables",
                        "clean",
                        on37.get(),
                        snapshot,
                        TestChanges.of("etcd.downgrade"),
                        STOP,
                        install("3.6.14"),
                        START),
                row(
                        "a stopped member's newer data",
                        "version",
                        healthy().versions("3.7.4", "3.6.14").with(host -> host.stopped = true),
                        START),
                row("a skipped minor", "version", on35.get(), install("3.7.4"), RESTART),
                row(
                        "a task replaces that binary",
                        "clean",
                        healthy().versions("3.5.33", "3.7.4"),
                        snapshot,
                        install("3.6.14"),
                        RESTART),
                row("an upgrade without a snapshot", "clean", on35.get(), install("3.6.14"), RESTART),
                row("a removed flag", "options", on35.get().option("enable-v2", "false"), install("3.6.14"), RESTART),
                row("3.4 without its option", "version", on35.get(), install("3.4.45"), RESTART),
                row(
                        "3.4 with it",
                        "clean",
                        on35.get(),
                        snapshot,
                        set("next-cluster-version-compatible", "true"),
                        install("3.4.45"),
                        RESTART),
                row("an empty section in 3.6", "options", withFile("peer-transport-security:\n"), RESTART),
                row(
                        "an empty section in 3.5",
                        "clean",
                        withFile("peer-transport-security:\n").versions("3.5.33", "3.5.33"),
                        RESTART),
                row("a missing file", "files", unreadable(), set("peer-trusted-ca-file", "/d/ca"), RESTART),
                row(
                        "a task provides it",
                        "clean",
                        unreadable(),
                        edit("/d/ca", "", "x"),
                        set("peer-trusted-ca-file", "/d/ca"),
                        RESTART),
                row("no root", "warning", healthy().with(host -> host.discovered.add("user 1000")), RESTART));
    }

    private static FakeMemberHost notReloaded() {
        return healthy()
                .with(
                        host -> host.discovered.add(
                                "property ExecStart={ path=/bin/etcd ; argv[]=/bin/etcd --data-dir /d/data --force-new-cluster ; pid=7 }"));
    }

    private static FakeMemberHost unreadable() {
        return healthy().with(host -> host.answers.put("member/discovery/closed.sh", "/d/ca"));
    }

    @ParameterizedTest
    @MethodSource("plays")
    void a_fault_blocks_unless_a_task_could_fix_it(String expected, FakeMemberHost host, PendingChange[] changes)
            throws Exception {
        StartReview review = review(host, changes);
        assertThat(outcome(review)).as("%s", review).isEqualTo(expected);
    }

    private static String outcome(StartReview review) {
        String checks = review.notices().hazards().stream()
                .filter(hazard -> !hazard.isAccepted())
                .map(hazard -> hazard.name().replace("etcd-start-", ""))
                .distinct()
                .collect(Collectors.joining(","));
        if (!checks.isEmpty()) {
            return checks;
        }
        return review.notices().isEmpty() ? "clean" : "warning";
    }

    @Test
    void a_play_that_allows_an_outage_may_restore_by_hand() throws Exception {
        FakeMemberHost host = onCopy(3, 40).with(restored -> restored.snapshot = RESTORED);
        assertThat(review(host, Waivers.NONE, upcoming(ServiceMember.Purpose.ACT, true, RESTART))
                        .notices()
                        .hazards())
                .isEmpty();
    }

    @Test
    void a_single_member_is_restored_despite_force_new_cluster() throws Exception {
        FakeMemberHost host = forced();
        assertThat(StartChecks.run(new Etcd(host, MemberAccess.DEFAULTS), MemberStart.ofRestore(host.member(), false))
                        .all())
                .isEmpty();
    }

    @Test
    void the_rollback_of_a_member_that_is_down_is_refused_only_for_its_data() throws Exception {
        UpcomingStart rollback = upcoming(ServiceMember.Purpose.ROLLBACK, false, START);
        FakeMemberHost host = healthy().option("election-timeout", "100").with(down -> down.stopped = true);
        assertThat(outcome(review(host, Waivers.NONE, rollback))).isEqualTo("warning");
        assertThat(outcome(review(host.versions("3.7.4", "3.6.14"), Waivers.NONE, rollback)))
                .isEqualTo("version");
    }

    @Test
    void an_edited_wrapper_script_counts_instead_of_the_running_flags() throws Exception {
        FakeMemberHost host = healthy();
        host.discovered.add(TestMember.text("unit", DROP_IN, "[Service]\nExecStart=\nExecStart=/run.sh\n"));
        host.discovered.add(TestMember.text("script", "/run.sh", ""));
        host.files.put(
                "/run.sh",
                "#!/bin/sh\nexec /bin/etcd --data-dir /d/data --force-new-cluster\n".getBytes(StandardCharsets.UTF_8));
        assertThat(outcome(review(host, RESTART))).isEqualTo(FORCE);

        host.discovered.add("cmdline --force-new-cluster");
        host.files.put("/run.sh", "#!/bin/sh\nexec /bin/etcd --data-dir /d/data\n".getBytes(StandardCharsets.UTF_8));
        assertThat(review(host, RESTART).notices().hazards()).isEmpty();
    }

    @Test
    void the_plan_shows_both_versions() throws Exception {
        assertThat(review(healthy(), install("3.7.4"), RESTART).notes()).containsExactly("etcd 3.6.14 → 3.7.4");
        assertThat(review(healthy(), RESTART).notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "access/probe/member.sh | data-dir",
                "member/start/stores.sh | data-dir,wal-dir",
                "member/discovery/places.sh | wal-dir",
                "member/start/try-binary.sh | warning"
            })
    void a_killed_query_is_retried_and_then_blocks_if_it_protects_data(String resource, String expected)
            throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        FakeMemberHost host = healthy();
        host.killed = script -> FakeMemberHost.is(script, resource) && first.getAndSet(false);
        assertThat(outcome(review(host, RESTART))).isEqualTo("clean");

        host.killed = script -> FakeMemberHost.is(script, resource);
        assertThat(outcome(review(host, RESTART))).isEqualTo(expected);
        StartReview waived = review(
                host,
                new Waivers(Optional.of("data-dir, wal-dir")),
                upcoming(ServiceMember.Purpose.ACT, false, RESTART));
        assertThat(waived.notices().hazards()).allMatch(Hazard::isAccepted);
        assertThat(waived.notices().all())
                .isNotEmpty()
                .allMatch(notice -> notice.text().contains("could not be made"));
    }

    @Test
    void a_restart_takes_two_round_trips_and_that_of_another_service_none() throws Exception {
        FakeMemberHost host = healthy();
        var _ = review(host, shell("systemctl restart nginx"));
        assertThat(host.roundTrips).hasValue(0);
        var _ = review(host, RESTART);
        assertThat(host.roundTrips).hasValue(2);
    }

    @Test
    void a_misspelled_waiver_is_an_error() {
        assertThatThrownBy(() -> new Waivers(Optional.of("datadir"))).hasMessageContainingAll("`datadir`", "data-dir");
    }
}
