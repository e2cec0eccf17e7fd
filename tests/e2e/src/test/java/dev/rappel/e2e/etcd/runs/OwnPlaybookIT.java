package dev.rappel.e2e.etcd.runs;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the plan, the result and the report say about an operator's own playbook. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class OwnPlaybookIT {
    private static final String ROLL = "- hosts: etcd\n  become: true\n  serial: 1\n  tasks:\n";
    private static TestRoll roll;

    @BeforeAll
    static void up(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
    }

    private static String plan(String playbook, String... options) throws Exception {
        LocalCommand.Result plan = roll.rappel("plan", roll.written("play.yml", playbook), options);
        assertThat(plan.status()).as(plan.out() + plan.err()).isZero();
        return plan.out().replaceAll("\\s+", " ");
    }

    @Test
    void only_an_ansible_play_without_an_interruption_takes_the_leader_first() throws Exception {
        roll.lead("etcd1");
        String play = ROLL + "  - command: /bin/true\n";

        assertThat(plan(play)).contains("etcd2 etcd3 etcd1", "leader last: etcd1 leads etcd");
        assertThat(plan(play, "--ansible"))
                .contains("in Ansible's order: etcd1 leads etcd")
                .doesNotContain("etcd3 etcd1");
    }

    @Test
    void a_check_of_the_new_version_belongs_behind_the_roll() throws Exception {
        String restart = ROLL + "  - systemd: {name: etcd, state: restarted}\n";
        String verify = "  - etcd.verify: {version: %s}\n";
        String premature = restart + verify.formatted(TestSite.NEW);
        String hazard = "premature-check";

        LocalCommand.Result blocked = roll.rappel("plan", roll.written("play.yml", premature));
        assertThat(blocked.status()).isEqualTo(4);
        assertThat(blocked.out()).contains("--accept " + hazard, "a following play");
        assertThat(plan(premature, "--accept", hazard)).contains("Accepted: " + hazard);
        assertThat(plan(restart + verify.formatted(TestSite.OLD))).doesNotContain(hazard);
        assertThat(plan(restart + ROLL + verify.formatted(TestSite.NEW))).doesNotContain(hazard);
    }

    @Test
    void each_edit_of_the_options_starts_from_the_earlier_ones() throws Exception {
        Operator.exec(roll, "etcd1", "mkdir -p /etc/systemd/system/etcd.service.d");
        Operator.run(roll, 0, roll.written("edits.yml", ROLL + """
      - copy: {dest: /etc/systemd/system/etcd.service.d/own.conf, content: "[Service]\\nEnvironment=ETCD_MAX_WALS=6\\n"}
      - etcd.options: {options: {max-wals: 7, compaction-batch-limit: 900}}
      - etcd.config: {from: 3.6, to: 3.5.37}
      - etcd.options: {options: {max-wals: 8}}
    """), "-l", "etcd1");

        assertThat(Operator.exec(roll, "etcd1", "systemctl cat etcd"))
                .contains("ETCD_MAX_WALS=8", "EXPERIMENTAL_COMPACTION_BATCH_LIMIT=900");
        LocalCommand.Result undo = new Command(roll.directory()).run(List.of("undo", "--yes"));
        assertThat(undo.status()).as(undo.out() + undo.err()).isZero();
    }

    @Test
    void a_rollback_says_what_serves_and_what_stays_and_prints_how_to_cancel_the_downgrade() throws Exception {
        roll.lead("etcd3");
        String result = Operator.run(roll, NEEDS_ATTENTION, roll.written("failing.yml", ROLL + """
      - {name: Enable, etcd.downgrade: {target: "3.6", state: enabled}}
      - {name: Drain, command: {cmd: touch /run/drained, disrupts: none}}
      - file: {path: /etc/systemd/system/etcd.service.d, state: directory}
      - name: Break
        copy: {dest: /etc/systemd/system/etcd.service.d/bad.conf, content: "[Service]\\nExecStartPre=/bin/false\\n"}
      - etcd.start:
    """));

        assertThat(result)
                .containsSubsequence("etcd serves", "reverted:", "\"Break\"", "stays:", "\"Enable\"", "\"Drain\"")
                .doesNotContain("DOWN", "could not be rolled back");
        Command command = new Command(roll.directory());
        assertThat(command.run(List.of("report", "--out", "/dev/stdout")).out())
                .contains("interrupted for")
                .doesNotContain("interrupted since");
        String cancel = Operator.remedy(result, "rappel (run etcd-back-to-3.7.*? --chdir \\S+)")
                .group(1);
        LocalCommand.Result cancelled = command.run(List.of((cancel + " --yes").split(" ")));
        assertThat(cancelled.status()).as(cancelled.out() + cancelled.err()).isZero();
        assertThat(plan(ROLL + "  - etcd.downgrade: {state: cancelled}\n")).doesNotContain("enabled → off");
    }
}
