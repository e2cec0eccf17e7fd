package dev.rappel.modules.etcd.member.start;

import static dev.rappel.modules.etcd.member.start.TestChanges.RESTART;
import static dev.rappel.modules.etcd.member.start.TestChanges.install;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.guard.DefaultGuardSettings;
import dev.rappel.modules.etcd.guard.EtcdGuard;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The hazards of a start that depend on the rest of the playbook, or on what has run before. */
final class StartHazardsTest {
    private static final PendingChange REBOOT =
            TestChanges.of("reboot", new Disruption(new Disruption.WholeHost(), Disruption.Extent.TEMPORARY));

    private final FakeMemberHost host = new FakeMemberHost();
    private final List<GuardSettings.WrittenTask> later = new ArrayList<>();
    private boolean anyPatch;
    private boolean hasPreflight;

    private final GuardSettings settings = new GuardSettings() {
        @Override
        public <R extends Record> R fromVariables(Class<R> type, String name) {
            return type == PatchRules.AnyPatch.class
                    ? type.cast(new PatchRules.AnyPatch(anyPatch))
                    : new DefaultGuardSettings().fromVariables(type, name);
        }

        @Override
        public Optional<Record> taskArguments(String name) {
            return Optional.empty();
        }

        @Override
        public boolean usesModule(String module) {
            return hasPreflight;
        }

        @Override
        public List<WrittenTask> laterTasks() {
            return later;
        }
    };

    private Notices review(PendingChange... changes) throws Exception {
        return new EtcdGuard()
                .reviewStart(host, TestChanges.upcoming(ServiceMember.Purpose.PLAN, false, changes), settings)
                .notices();
    }

    private static void assertHazard(Notices notices, String name) {
        assertThat(notices.hazards()).singleElement().satisfies(hazard -> {
            assertThat(hazard.isAccepted()).isFalse();
            assertThat(Acceptances.of(List.of(name)).applyTo(hazard).isAccepted())
                    .isTrue();
        });
    }

    @Test
    void a_patch_that_is_too_old_is_a_hazard_unless_the_preflight_judges_it() throws Exception {
        assertHazard(review(install("3.7.1"), RESTART), "etcd-old-patch");
        assertThat(review(install("3.7.4"), RESTART).hazards()).isEmpty();

        anyPatch = true;
        assertThat(review(install("3.7.1"), RESTART).hazards())
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_any_patch"));

        hasPreflight = true;
        assertThat(review(install("3.7.1"), RESTART).hazards()).isEmpty();
    }

    @Test
    void the_release_that_ran_before_may_come_back() throws Exception {
        host.answers.put("member/start/has-run.sh", "yes");

        assertThat(review(install("3.7.1"), RESTART).hazards()).isEmpty();
    }

    @Test
    void a_rollback_does_not_start_an_old_patch_that_a_command_has_left() throws Exception {
        host.versions("3.6.14", "3.7.1");

        assertThat(rollbackAfter("3.6.14").hazards()).extracting(Hazard::name).containsExactly("etcd-old-patch");
        assertThat(rollbackAfter("3.7.1").hazards()).isEmpty();
    }

    private Notices rollbackAfter(String running) throws Exception {
        Value member = new ResultBuilder()
                .put("unit", new Value.Text("etcd.service"))
                .put("running", new Value.Text(running))
                .fields();
        Value etcd = new ResultBuilder()
                .put("members", new Value.ListValue(List.of(member)))
                .fields();
        UpcomingStart start = new UpcomingStart(
                ServiceMember.Purpose.ROLLBACK,
                UpcomingStart.startsOf(RESTART.acts()),
                RESTART,
                List.of(),
                List.of(),
                List.of(new ResultBuilder().put("etcd", etcd).fields()),
                new UpcomingStart.Surroundings(List.of(), false, false));
        return new EtcdGuard().reviewStart(host, start, settings).notices();
    }

    @Test
    void within_a_minor_version_only_a_patch_that_loses_writes_is_a_hazard() throws Exception {
        host.versions("3.5.33", "3.5.33");

        assertHazard(review(install("3.5.2"), RESTART), "etcd-old-patch");
        assertThat(review(install("3.5.21"), RESTART).hazards()).isEmpty();
    }

    @Test
    void a_reboot_must_not_leave_a_disabled_member_down() throws Exception {
        assertThat(review(REBOOT).hazards()).isEmpty();
        host.discovered.add("property UnitFileState=disabled");
        later.add(new GuardSettings.WrittenTask("systemd", List.of("chrony", "started")));

        assertHazard(review(REBOOT), "etcd-disabled-unit");
        assertThat(review(TestChanges.shell("systemctl enable etcd"), REBOOT).hazards())
                .isEmpty();

        later.add(new GuardSettings.WrittenTask("ansible.builtin.service", List.of("etcd", "started")));
        assertThat(review(REBOOT).hazards()).isEmpty();
    }

    @Test
    void a_script_that_prepares_files_must_not_be_bypassed() throws Exception {
        assertHazard(bypass("vault read -field=key secret/etcd >/run/etcd/key.pem"), "etcd-bypassed-script");

        Notices harmless = bypass("# no curl here\nulimit -n 65536");
        assertThat(harmless.hazards()).isEmpty();
        assertThat(harmless.noteLines()).anyMatch(note -> note.contains("without its script"));
    }

    private Notices bypass(String preparation) throws Exception {
        String wrapped = host.definition() + "ExecStart=\nExecStart=/run.sh\n";
        host.directives = "ExecStart=\nExecStart=/run.sh\n";
        host.discovered.add(TestMember.text("script", "/run.sh", ""));
        host.files.put(
                "/run.sh", ("#!/bin/sh\n" + preparation + "\nexec /bin/etcd\n").getBytes(StandardCharsets.UTF_8));
        List<Act> edit = TestChanges.edit(FakeMemberHost.UNIT, wrapped, host.definition())
                .acts();
        return review(
                new PendingChange("etcd.options", edit, true),
                TestChanges.of("etcd.start", new Disruption(TestChanges.ETCD, Disruption.Extent.TEMPORARY)));
    }
}
