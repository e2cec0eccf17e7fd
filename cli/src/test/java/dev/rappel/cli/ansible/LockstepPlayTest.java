package dev.rappel.cli.ansible;

import static dev.rappel.cli.ansible.FakeCluster.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a plan says about plays that take a service down on several hosts, and the order that it keeps. */
final class LockstepPlayTest {
    private static final String STOP = "service: name=db state=stopped";
    private static final String START = "service: name=db state=started";
    private static final String RESTART = "service: name=db state=restarted";
    private static final String RESTORE = "command: dbctl restore /srv/backup --to /srv/new";
    private static final String PROBE = "command: probe, register: probe";

    private final FakeCluster cluster;

    LockstepPlayTest(@TempDir Path directory) {
        cluster = new FakeCluster(directory);
    }

    private List<String> warnings(String playbook) throws Exception {
        return cluster.plan(playbook).stream()
                .flatMap(play -> play.warnings().stream())
                .toList();
    }

    private List<String> blocks(String playbook) throws Exception {
        return cluster.plan(playbook).stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(TaskPlan::outcomes)
                .flatMap(outcome -> outcome instanceof PlannedOutcome.Blocked blocked
                        ? Stream.of(blocked.why() + "; " + blocked.help())
                        : Stream.empty())
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        serial: 1                           | h3 h2 h1
        serial: 1, order: inventory         | h1 h3 h2
        serial: 1, order: reverse_inventory | h2 h3 h1
        serial: 1, order: sorted            | h1 h2 h3
        serial: 1, order: reverse_sorted    | h3 h2 h1
        serial: 2, order: sorted            | h1 h2 h3
        order: sorted                       | h1 h2 h3
        """)
    void an_explicit_order_is_kept_and_the_leader_still_transfers_first(String keywords, String order)
            throws Exception {
        List<String> hosts = List.of(order.split(" ", -1));
        assertThat(cluster.plan(play(keywords, RESTART))
                        .getFirst()
                        .clusters()
                        .getFirst()
                        .hosts())
                .isEqualTo(hosts);

        assertThat(cluster.run(play(keywords, RESTART))).isEmpty();

        assertThat(cluster.log).containsSequence("h1 transfer", "h1 restart db");
        assertThat(cluster.log.stream().map(line -> line.substring(0, 2)).distinct())
                .isEqualTo(hosts);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service: name=app state=restarted",
                "command: systemctl restart app",
                "service: name=app state=restarted}, {systemd: name=app state=restarted",
                "service: name=app state=stopped, throttle: 1",
                PROBE + "}, {service: name=app state=restarted, when: probe.rc == 0",
                PROBE + "}, {shell: 'setup {{ probe.stdout }}; systemctl restart app'",
                "command: probe, register: probe, changed_when: probe.stdout != '', notify: restart"
            })
    void an_unguarded_unit_on_all_hosts_is_named_once(String tasks) throws Exception {
        assertThat(warnings(play("handlers: [{name: restart, service: name=app state=restarted}]", tasks)))
                .singleElement()
                .asString()
                .contains("app.service", "3 hosts at once", "`serial: 1`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        serial: 1          | service: name=app state=restarted
        allow_outage: true | service: name=app state=restarted
        serial: 3          | service: name=app state=restarted, throttle: 1
        serial: 3          | service: name=app state=restarted, run_once: true
        serial: 3          | service: name=app state=restarted, delegate_to: h1
        serial: 3          | service: name=app state=reloaded
        serial: 3          | service: name=db state=restarted
        """)
    void nothing_else_is_warned_about(String keywords, String task) throws Exception {
        assertThat(warnings(play(keywords, task))).isEmpty();
    }

    @Test
    void a_stop_of_all_members_is_announced_as_a_roll() throws Exception {
        String playbook = play(
                "",
                STOP,
                "command: cp -a /var/lib/db /srv/backup",
                "copy: src=/srv/ca.pem dest=/var/lib/db remote_src=yes",
                START,
                RESTORE);

        assertThat(warnings(playbook)).singleElement().asString().contains("runs as a roll", "allow_outage");
        assertThat(blocks(playbook)).isEmpty();
    }

    @Test
    void a_stop_that_may_not_run_suggests_no_outage() throws Exception {
        assertThat(warnings(play(
                        "", PROBE, STOP + ", when: probe.rc == 1", "command: cp -a /var/lib/db /srv/backup", START)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                STOP + "}, {" + RESTORE + "}, {" + START,
                STOP + "}, {file: path=/var/lib/db/data state=absent}, {" + START,
                STOP + "}, {unarchive: src=/srv/db.tar.gz dest=/var/lib/db remote_src=yes}, {" + START,
                STOP + "}, {copy: {src: /srv/data, dest: '/var/lib/db', remote_src: true}}, {" + START,
                STOP + "}, {command: mv data data.old chdir=/var/lib/db}, {" + START,
                PROBE + "}, {" + STOP + ", when: probe.rc == 0}, {" + RESTORE + ", when: probe.rc == 0}, {" + START,
                PROBE + "}, {" + STOP + "}, {command: 'dbctl restore {{ probe.stdout }}'}, {" + START,
                "shell: systemctl stop db || true}, {" + RESTORE + "}, {" + START,
                "shell: systemctl stop db; rm -r /var/lib/db/*; systemctl start db",
                STOP + "}, {" + RESTORE + ", notify: start",
                PROBE + "}, {lineinfile: path=/etc/db line=new-cluster}, {" + RESTART,
                RESTORE + "}, {shell: echo dir=/srv/new >/etc/db}, {" + RESTART
            })
    void a_reset_that_would_become_a_roll_is_blocked(String tasks) throws Exception {
        String handlers = "handlers: [{name: start, " + START + "}]";

        assertThat(blocks(play(handlers, tasks))).singleElement().asString().contains("`allow_outage: true`");
        assertThat(blocks(play(handlers + ", allow_outage: true", tasks))).isEmpty();
        assertThat(blocks(play(handlers + ", serial: 1", tasks))).isEmpty();
    }

    @Test
    void the_steps_of_a_reset_may_be_in_separate_plays() throws Exception {
        assertThat(blocks(play("", STOP, RESTORE) + play("", "command: /opt/start-db")))
                .anyMatch(why -> why.contains("restores a snapshot"));
        assertThat(blocks(play("", "shell: echo new-cluster >/etc/db") + play("", RESTART)))
                .anyMatch(why -> why.contains("forces a new cluster"));
        assertThat(blocks(play("", STOP) + play("", RESTORE) + play("", START))).isNotEmpty();
        assertThat(warnings(play("", STOP))).isEmpty();
    }

    @Test
    void a_test_of_a_backup_and_the_repair_of_one_member_are_not_blocked() throws Exception {
        String onH2 = ", when: inventory_hostname == 'h2'";

        assertThat(blocks(play("", RESTORE, "command: rm -r /srv/new", RESTART)))
                .isEmpty();
        assertThat(blocks(play("", STOP + onH2, "command: rm -r /var/lib/db" + onH2, START + onH2, RESTART)))
                .isEmpty();
    }
}
