package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.playbook.read.AnsibleCoreUse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans tasks that need ansible-core. The mode of a rehearsal accepts any module, and needs no installation. */
final class ThroughAnsibleTest {
    private final Path directory;
    private final FakeCluster cluster;

    ThroughAnsibleTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = new FakeCluster(directory);
        cluster.ansibleCore = AnsibleCoreUse.Mode.REHEARSAL;
    }

    private PlayPlan plan(String tasks) throws Exception {
        return cluster.plan("- {hosts: db, gather_facts: false, tasks: [{" + tasks + "}]}\n")
                .getFirst();
    }

    private static PlannedOutcome last(PlayPlan play) {
        return play.tasks().getLast().iterations("h1").getFirst();
    }

    @Test
    void a_task_cannot_be_rolled_back_and_shows_no_secret() throws Exception {
        PlannedOutcome.Acts outcome = (PlannedOutcome.Acts) last(
                plan("db_user: {name: app, password: abc, key: '-----BEGIN PRIVATE KEY-----x', gone: '{{ omit }}'}"));

        assertThat(outcome.cannotUndo()).isPresent();
        assertThat(outcome.acts().getFirst().line())
                .isEqualTo(
                        "db_user  through Ansible; what it changes is known later name=app password=•••••• key=••••••");
    }

    @Test
    void check_mode_is_planned_as_a_change_that_needs_approval() throws Exception {
        PlannedOutcome.Acts outcome = (PlannedOutcome.Acts) last(plan("db_tune: {}, check_mode: true"));

        assertThat(outcome.cannotUndo()).isPresent();
        assertThat(outcome.acts().getFirst().line()).contains("through Ansible, in check mode");
    }

    @Test
    void check_mode_restarts_no_member() throws Exception {
        assertThat(cluster.run("""
            - hosts: db
              gather_facts: false
              tasks:
                - {service: {name: db, state: restarted}, check_mode: true, register: r}
                - assert: {that: r is changed}
            """)).isEmpty();

        assertThat(cluster.log).isEmpty();
    }

    @Test
    void a_unit_that_a_late_variable_names_is_guarded() throws Exception {
        assertThat(cluster.run("""
            - hosts: db
              gather_facts: false
              vars: {unit: web}
              tasks:
                - {command: probe, args: {disrupts: none}, register: r}
                - set_fact: {"{{ r.stdout }}unit": db}
                - service: {name: "{{ unit }}", state: restarted}
            """)).isEmpty();

        assertThat(cluster.log).hasSize(4).endsWith("h1 restart db");
    }

    @Test
    void a_declared_interruption_gets_the_guard() throws Exception {
        assertThat(plan("db_tune: {disrupts: db}").clusters().getFirst().hosts())
                .endsWith("h1");
        assertThat(plan("db_tune: {disrupts: none}").clusters()).isEmpty();
    }

    @Test
    void only_a_module_that_may_set_facts_makes_an_undefined_variable_known_later() throws Exception {
        String use = "}, {debug: {msg: '{{ db_size }}'}";

        assertThat(last(plan("db_facts: {}" + use))).isInstanceOf(PlannedOutcome.Later.class);
        assertThat(last(plan("db_tune: {}" + use))).isInstanceOf(PlannedOutcome.Blocked.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        true  | apt_repository: {repo: 'ppa:{{ name }}'}, vars: {name: a/b}
        true  | apt_repository: {repo: '{{ item }}'}, loop: ['ppa:a/b', 'ppa:c/d']
        true  | systemd: {name: db, state: restarted}, module_defaults: {systemd: {scope: user}}
        true  | synchronize: {src: a, dest: /b, rsync_opts: [--exclude=e]}, become: true
        false | systemd: {name: db, state: restarted, scope: system}, module_defaults: {systemd: {scope: user}}
        false | systemd: {name: db, state: restarted, scope: '{{ item }}'}, loop: [user, system]
        false | systemd: {name: db, state: restarted, scope: '{{ of[inventory_hostname] }}'}, vars: {of: {h1: user, h2: system, h3: system}}
        """)
    void a_value_goes_through_ansible_only_if_every_call_needs_that(boolean expected, String task) throws Exception {
        PlayPlan play = plan(task);

        assertThat(play.tasks().getLast().isThroughAnsible()).isEqualTo(expected);
        if (expected) {
            assertThat(last(play)).isInstanceOf(PlannedOutcome.Acts.class);
        }
    }

    @Test
    void a_value_that_is_implemented_by_the_time_of_the_task_does_not_bypass_the_guard() throws Exception {
        assertThat(cluster.run("""
            - hosts: db
              gather_facts: false
              vars: {manager: user}
              handlers: [{name: restart, systemd: {name: db, state: restarted, scope: "{{ manager }}"}}]
              tasks: [{set_fact: {manager: system}, changed_when: true, notify: restart}]
            """)).isEmpty();
        assertThat(cluster.log).containsExactly("h3 restart db", "h2 restart db", "h1 transfer", "h1 restart db");
    }

    @Test
    void a_rehearsal_skips_the_task() throws Exception {
        Queue<Confinement.SkippedTask> skipped = new ConcurrentLinkedQueue<>();
        cluster.confinement = Optional.of(new Confinement(Set.of("h1", "h2", "h3"), directory, skipped::add));

        assertThat(last(plan("db_tune: {}"))).isInstanceOf(PlannedOutcome.Skipped.class);
        assertThat(skipped).contains(new Confinement.SkippedTask("db_tune", "h1", Confinement.Reason.ANSIBLE, true));
    }

    @Test
    void a_rehearsal_skips_the_tasks_that_depend_on_a_plugin() throws Exception {
        Queue<Confinement.SkippedTask> skipped = new ConcurrentLinkedQueue<>();
        cluster.confinement = Optional.of(new Confinement(Set.of("h1", "h2", "h3"), directory, skipped::add));

        assertThat(cluster.run("""
            - hosts: db
              gather_facts: false
              tasks:
                - {name: filter, set_fact: {unit: "{{ 'a' | own }}"}}
                - {name: fact, service: {name: "{{ unit }}", state: restarted}}
                - {name: loop, debug: {var: item}, loop: "{{ [1] | select('own') }}"}
                - {name: lookup, debug: {var: item}, with_lines: date}
                - {name: other, service: {name: web, state: restarted}}
            """)).isEmpty();

        assertThat(skipped).allMatch(task -> task.reason() == Confinement.Reason.ANSIBLE);
        assertThat(skipped).extracting(Confinement.SkippedTask::title).containsOnly("filter", "fact", "loop", "lookup");
        assertThat(cluster.log).containsOnly("h1 restart web", "h2 restart web", "h3 restart web");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ALLOWED   | db_tune: {}                                  | install ansible-core
        FORBIDDEN | db_tune: {}                                  | --no-ansible-core
        ALLOWED   | debug: {msg: "{{ 1 is own }}"}               | install ansible-core
        FORBIDDEN | debug: {msg: "{{ 1 is own }}"}               | --no-ansible-core
        ALLOWED   | debug: {var: item}, with_lines: date         | install ansible-core
        FORBIDDEN | debug: {msg: "{{ q('pipe', 'date') }}"}      | --no-ansible-core
        ALLOWED   | group: {name: a, gid_min: 1}                 | install ansible-core
        REHEARSAL | reboot: {reboot_command: halt}               | the argument `reboot_command`
        REHEARSAL | service: {name: db, state: restarted, x: 1}  | the argument `x`
        ALLOWED   | apt_repository: {repo: 'ppa:a/b'}            | install ansible-core
        ALLOWED   | get_url: {url: 'file:///a', dest: /b, backup: true}               | install ansible-core
        ALLOWED   | unarchive: {src: /a, dest: /b, remote_src: true, keep_newer: true} | install ansible-core
        REHEARSAL | user: {name: a, local: true, password: abc}  | must be a hash
        REHEARSAL | synchronize: {src: a}                        | needs `src` and `dest`
        REHEARSAL | synchronize: {src: a, dest: 'db:/b'}         | a host or a URL
        REHEARSAL | synchronize: {src: a, dest: b, dest_port: 2} | `dest_port`
        REHEARSAL | synchronize: {src: a, dest: b, _ssh_args: x} | an internal argument
        REHEARSAL | synchronize: {src: a, dest: b}, become: true | a relative path
        REHEARSAL | synchronize: {src: a, dest: b, rsync_opts: [-ve ssh]}           | `--rsh` or `-e`
        REHEARSAL | synchronize: {src: a, dest: b, rsync_opts: [-v]}, no_log: true  | a secret
        REHEARSAL | synchronize: {src: a, dest: b}, delegate_to: localhost          | the control machine
        """)
    void a_task_is_refused(AnsibleCoreUse.Mode mode, String task, String message) throws Exception {
        cluster.ansibleCore = mode;

        assertThat(last(plan(task)))
                .isInstanceOf(PlannedOutcome.Blocked.class)
                .asString()
                .contains(message);
    }
}
