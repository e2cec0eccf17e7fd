package dev.rappel.e2e.etcd.advice;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Following the help of a refused version change on a healthy cluster removes the refusal. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RefusalAdviceIT {
    private static final String DOWNGRADE = "etcd-downgrade-3.7-to-3.6";
    private static final String PLAYBOOK = "(etcd-[\\w.-]+)\\.yml";

    private final TestRoll roll;
    private final Path archive;

    RefusalAdviceIT(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        archive = site.release(TestSite.NEW).archive();
    }

    /** Returns the output on one line. */
    private String plan(int status, String playbook, String... variables) throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of("plan", playbook, "-i", roll.inventory().toString()));
        Stream.of(variables).forEach(variable -> Collections.addAll(arguments, "-e", variable));
        LocalCommand.Result result = new Command(roll.directory()).run(arguments);
        String output = result.out() + result.err();
        assertThat(result.status()).as(output).isEqualTo(status);
        return output.replaceAll("\\s+", " ");
    }

    private static String help(String output, String regex) {
        return Operator.remedy(output, "help: .*?" + regex).group(1);
    }

    @Test
    void the_wrong_playbook_names_the_right_one_which_asks_for_its_archive() throws Exception {
        String playbook = help(plan(REFUSED, "etcd-downgrade-3.6-to-3.5"), PLAYBOOK);
        String variable = help(plan(REFUSED, playbook), "-e (\\w+=)");

        assertThat(plan(0, playbook, variable + archive)).contains("3.7.5 → 3.6.18");
    }

    @Test
    void a_wrong_unit_names_its_variable_and_no_repair() throws Exception {
        String refusal = plan(REFUSED, "etcd-rolling-restart", "etcd_unit=typo");

        assertThat(refusal).doesNotContain("etcd-restore", "etcd_remove");
        assertThat(plan(0, "etcd-rolling-restart", help(refusal, "(etcd_unit)") + "=etcd"))
                .doesNotContain("help:");
    }

    @Test
    void a_lack_of_space_names_its_variable() throws Exception {
        String refusal = plan(REFUSED, DOWNGRADE, "etcd_archive=" + archive, "etcd_free_space=1000000000");

        assertThat(plan(0, DOWNGRADE, "etcd_archive=" + archive, help(refusal, "(etcd_free_space)") + "=1"))
                .contains("0 blocked");
    }

    @Test
    void the_health_check_names_the_playbook_that_cancels_a_forgotten_downgrade() throws Exception {
        Operator.exec(roll, "etcd1", "etcdctl put kept yes; etcdctl downgrade enable 3.6");
        assertThat(plan(REFUSED, "etcd-clean-up")).contains("a downgrade is enabled");

        String cancel = Operator.remedy(
                        Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-health.yml")), "to cancel: " + PLAYBOOK)
                .group(1);
        Operator.run(roll, 0, Command.PLAYBOOKS.resolve(cancel + ".yml"));

        roll.storageIs("3.7.0");
        assertThat(Operator.exec(roll, "etcd3", "etcdctl get kept --print-value-only"))
                .isEqualTo("yes");
    }

    @Test
    void a_cluster_of_a_fleet_gets_commands_for_itself() throws Exception {
        Operator.exec(roll, "etcd3", "systemctl stop etcd; rm -r /var/lib/etcd/member");
        Command rappel = new Command(roll.directory());
        List<String> health = List.of(
                "run",
                "etcd-health",
                "-i",
                roll.inventory().toString(),
                "-i",
                roll.written("site.yml", "etcd: {vars: {site: north}}").toString(),
                "--each",
                "site");
        LocalCommand.Result unhealthy = rappel.run(health);
        List<String> commands = (unhealthy.out() + unhealthy.err())
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("rappel run "))
                .toList();
        assertThat(commands).as(unhealthy.out()).hasSize(2).allMatch(line -> line.contains("--cluster north"));

        for (String command : commands) {
            LocalCommand.Result result = rappel.run(AdviceFollower.arguments(command));
            assertThat(result.status()).as(result.out() + result.err()).isZero();
        }

        assertThat(Operator.exec(roll, "etcd3", "etcdctl put later yes")).isEqualTo("OK");
    }
}
