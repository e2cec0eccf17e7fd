package dev.rappel.modules.etcd.member.start;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static dev.rappel.modules.etcd.member.start.TestChanges.RESTART;
import static dev.rappel.modules.etcd.member.start.TestChanges.START;
import static dev.rappel.modules.etcd.member.start.TestChanges.STOP;
import static dev.rappel.modules.etcd.member.start.TestChanges.install;
import static dev.rappel.modules.etcd.member.start.TestChanges.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.guard.DefaultGuardSettings;
import dev.rappel.modules.etcd.guard.EtcdGuard;
import dev.rappel.modules.etcd.job.snapshot.ChangeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which work gets a snapshot first, and what a plan says about it. */
final class SnapshotFirstTest {
    private static final PendingChange ENABLE = shell("etcdctl downgrade enable 3.5");

    private final FakeMemberHost host = new FakeMemberHost();
    private final Path directory;
    private ChangeSnapshot snapshot;

    SnapshotFirstTest(@TempDir Path directory) {
        this.directory = directory;
        snapshot = new ChangeSnapshot(true, directory.resolve("backups"), Duration.ofSeconds(1));
    }

    private GuardSettings settings() {
        return new DefaultGuardSettings(Waivers.NONE, snapshot);
    }

    private StartReview review(PendingChange... changes) throws Exception {
        return new EtcdGuard()
                .reviewStart(host, TestChanges.upcoming(ServiceMember.Purpose.PLAN, false, changes), settings());
    }

    private StartReview reviewAct(PendingChange change, PendingChange... before) throws Exception {
        Act act = change.acts().getFirst();
        assertThat(new EtcdGuard().affectsLaterStarts(act)).isTrue();
        return new EtcdGuard().reviewAct(host, act, List.of(before), settings());
    }

    private static List<String> changes(StartReview review) {
        return review.safeguards().stream().map(Safeguard::change).toList();
    }

    private Notices upgrade(Safeguard.Work... earlier) throws Exception {
        return review(install("3.7.4"), RESTART)
                .safeguards()
                .getFirst()
                .preview(List.of(earlier))
                .notices();
    }

    private void blockDirectory() throws IOException {
        Files.createFile(directory.resolve("backups"));
    }

    private static Safeguard.Work work(PendingChange change, String field, Value value) {
        return new Safeguard.Work(
                "elsewhere",
                change.module(),
                change.acts(),
                Optional.of(new ResultBuilder().put(field, value).fields()));
    }

    private PendingChange update(String version, Effect... effects) {
        host.answers.put("member/discovery/packages.sh", "dpkg free etcd-server /bin/etcd");
        List<Effect> all = new ArrayList<>(List.of(effects));
        all.add(new PackageChange("etcd-server", "3.6.14-1", "1:" + version + "-2", List.of()));
        all.add(new Disruption(TestChanges.ETCD, Disruption.Extent.TEMPORARY));
        return TestChanges.of("apt", all.toArray(Effect[]::new));
    }

    @Test
    void another_minor_version_needs_one_and_a_patch_does_not() throws Exception {
        assertThat(changes(review(STOP, install("3.7.4"), START))).containsExactly("etcd 3.7");
        assertThat(changes(review(install("3.6.17"), RESTART))).isEmpty();
        assertThat(changes(review(RESTART))).isEmpty();
    }

    @Test
    void so_does_a_binary_that_another_tool_has_installed() throws Exception {
        host.versions("3.6.14", "3.7.4");
        assertThat(changes(review(RESTART))).containsExactly("etcd 3.7");

        host.stopped = true;
        assertThat(changes(review(START))).containsExactly("etcd 3.7");
    }

    @Test
    void so_does_a_package() throws Exception {
        assertThat(changes(review(update("3.7.4")))).containsExactly("etcd 3.7");
        assertThat(changes(review(update("3.6.17")))).isEmpty();
    }

    @Test
    void so_does_the_image_of_a_pod() throws Exception {
        host.style = FakeMemberHost.Style.POD;
        PendingChange edit = TestChanges.edit(
                FakeMemberHost.MANIFEST,
                host.definition(),
                host.definition().replace("3.6.14", "3.7.4"),
                new Disruption(new Disruption.Container("etcd"), Disruption.Extent.TEMPORARY));

        assertThat(changes(review(edit))).containsExactly("etcd 3.7");
    }

    @Test
    void it_precedes_a_command_that_enables_a_downgrade() throws Exception {
        assertThat(changes(reviewAct(ENABLE))).containsExactly("etcd 3.5");
        assertThat(new EtcdGuard()
                        .affectsLaterStarts(
                                shell("etcdctl downgrade validate 3.5").acts().getFirst()))
                .isFalse();
    }

    @Test
    void the_plan_announces_it_unless_the_playbook_has_saved_one() throws Exception {
        PendingChange save = shell("etcdctl snapshot save /var/tmp/a.db");

        assertThat(upgrade().noteLines()).singleElement().asString().contains("before etcd changes to 3.7");
        assertThat(upgrade(work(save, "rc", new Value.Int(0))).all()).isEmpty();
        assertThat(upgrade(work(save, "rc", new Value.Int(1))).notes()).hasSize(1);
        assertThat(upgrade(work(TestChanges.of("etcd.snapshot"), "cluster_id", new Value.Text("other")))
                        .notes())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
        etcdctl snapshot save a.db || true -> 1
        etcdctl snapshot save a.db; echo done -> 1
        etcdctl snapshot save a.db | tee log -> 1
        etcdctl snapshot save a.db & -> 1
        echo TODO etcdctl snapshot save >>todo -> 1
        mkdir -p b; etcdctl snapshot save b/a.db 2>&1 && gzip b/a.db -> 0
        set -eu; etcdctl snapshot save a.db; echo done -> 0
        """)
    void a_command_counts_only_if_it_would_fail_without_a_snapshot(String script, int announced) throws Exception {
        assertThat(upgrade(work(shell(script), "rc", new Value.Int(0))).notes()).hasSize(announced);
    }

    @Test
    void a_change_that_cannot_have_one_is_a_hazard() throws Exception {
        blockDirectory();

        assertOpenUntilAccepted(upgrade().hazards(), "etcd-no-snapshot");
        assertThat(upgrade().hazards())
                .singleElement()
                .satisfies(hazard -> assertThat(hazard.remedy()).contains("etcd_backups"));
        assertThat(upgrade(work(shell("etcdctl snapshot save a.db"), "rc", new Value.Int(0)))
                        .hazards())
                .as("the playbook has saved one")
                .isEmpty();
    }

    @Test
    void the_variable_accepts_that_hazard() throws Exception {
        snapshot = new ChangeSnapshot(false, directory, Duration.ofSeconds(1));

        assertThat(upgrade().hazards())
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_snapshot_first=false"));
    }

    @Test
    void a_rollback_goes_on_without_one() throws Exception {
        blockDirectory();
        PendingChange back =
                TestChanges.of("etcd.binary", new PlannedBinary("/bin/etcd", VersionNumber.parse("3.7.1"), true));

        Notices notices =
                review(back, RESTART).safeguards().getFirst().take(List.of()).notices();

        assertThat(notices.hazards()).isEmpty();
        assertThat(notices.noteLines()).singleElement().asString().contains("without a snapshot");
    }

    @Test
    void an_update_of_all_packages_must_not_change_the_minor_version() throws Exception {
        Effect all = new PackageChange.OfAllPackages();

        assertThat(reviewAct(update("3.7.4", all)).notices().hazards())
                .singleElement()
                .satisfies(hazard -> {
                    assertThat(hazard.remedy()).contains("apt-mark hold etcd-server");
                    assertThat(Acceptances.of(List.of("etcd-package-update"))
                                    .applyTo(hazard)
                                    .isAccepted())
                            .isTrue();
                });
        assertThat(reviewAct(update("3.6.17", all))).isEqualTo(StartReview.NONE);
        assertThat(reviewAct(update("3.7.4"))).isEqualTo(StartReview.NONE);
        assertThat(reviewAct(update("3.7.4", all), shell("apt-mark hold etcd-server")))
                .isEqualTo(StartReview.NONE);
    }
}
