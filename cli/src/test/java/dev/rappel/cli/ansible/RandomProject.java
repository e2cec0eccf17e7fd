package dev.rappel.cli.ansible;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes a project whose variables refer to each other, and are defined again at every level of precedence. After each step,
 * a task prints some of them.
 */
final class RandomProject {
    private static final int VARIABLES = 8;

    /** Definitions, in which {@code A} and {@code B} stand for other variables and {@code N} for a number. */
    private static final List<String> DEFINITIONS = List.of(
            "N",
            "wordN",
            "'[N]'",
            "\"{{ A }}\"",
            "\"{{ A }}-{{ B }}\"",
            "\"{{ A if A is string else B }}\"",
            "\"{{ A | default('none') | to_json }}\"",
            "\"{{ [N] | string }}\"",
            "\"{{ N + 1 }}\"",
            "\"{{ lookup('vars', 'A') }}\"",
            "\"{{ hostvars['two'].A | default('other') }}\"",
            "\"{{ item | default('noitem') }}{{ A }}\"",
            "\"{{ outer | default('noouter') }}\"",
            "\"{{ result.stdout | default('noresult') }}\"",
            "\"{{ inventory_hostname }}{{ role_name | default('') }}\"",
            "\"{{ lookup('file', playbook_dir + '/data') }}\"",
            "\"{{ lookup('file', playbook_dir + '/hidden') if result is defined and result.stdout == 'x' else A }}\"",
            "\"{{ db_password }}{{ given }}\"",
            "\"{{ 'joined' in group_names }}\"",
            "[\"{{ A }}\", N]",
            "{first: \"{{ A }}\", keyN: \"{{ B }}\"}",
            "{first: N, second: \"{{ missing }}\"}",
            "\"{{ A.first | default('nofirst') }}\"");

    private final Project project;
    private final SplittableRandom random;
    private int tasks;

    RandomProject(Project project, long seed) {
        this.project = project;
        this.random = new SplittableRandom(seed);
    }

    void write() throws IOException {
        project.write("hosts.ini", "[web]\none ansible_connection=local\ntwo ansible_connection=local\n");
        project.configure(random.nextInt(4) == 0 ? "hash_behaviour = merge" : "");
        project.write("hidden", "read on another branch");
        project.write("group_vars/all.yml", definitions(1) + "db_password: \"{{ 'in' }}ferred-secret\"\n");
        project.write("host_vars/two.yml", definitions(3));
        project.write("vars/more.yml", definitions(4));
        project.write("roles/part/defaults/main.yml", definitions(3));
        project.write("roles/part/vars/main.yml", definitions(6));
        project.write("roles/part/tasks/main.yml", steps(2, false));
        project.write("more.yml", steps(2, false));
        project.write("site.yml", play() + play());
    }

    private String play() {
        return "- hosts: all\n  gather_facts: false\n  vars:\n" + definitions(5).indent(4) + "  tasks:\n"
                + steps(7, true).indent(4);
    }

    private String steps(int count, boolean mayInclude) {
        StringBuilder steps = new StringBuilder();
        for (int i = 0; i < count; i++) {
            steps.append(task(step(mayInclude))).append(task(print()));
        }
        return steps.toString();
    }

    private String step(boolean mayInclude) {
        String vars = "\nvars:\n" + definitions(5).indent(2);
        return switch (random.nextInt(mayInclude ? 12 : 9)) {
            case 0 -> "set_fact:\n  " + definition(random.nextInt(VARIABLES)) + "ignore_errors: true";
            case 1 -> "set_fact: {" + variable(VARIABLES) + ": mine}\nwhen: inventory_hostname == 'two'";
            case 2 -> "command: echo " + random.nextInt(100) + "\nregister: result";
            case 3 -> print() + "\nloop: [a, b]";
            case 4 -> print() + vars;
            case 5 -> print() + "\nno_log: true";
            case 6 -> "include_vars: \"{{ playbook_dir }}/vars/more.yml\"";
            case 7 ->
                "copy: {content: new" + random.nextInt(100) + ", dest: \"{{ playbook_dir }}/data\"}\n"
                        + "delegate_to: localhost\nrun_once: true";
            case 8 -> "group_by: {key: joined}";
            case 9 -> "include_tasks: more.yml\nloop: [x, y]\nloop_control: {loop_var: outer}";
            case 10 -> "include_role: {name: part}" + vars;
            default -> "import_role: {name: part}";
        };
    }

    private String print() {
        String values = IntStream.range(0, 4)
                .mapToObj(_ -> "{{ " + variable(VARIABLES) + " | default('undefined') | to_json }}")
                .collect(Collectors.joining(" "));
        return "debug: {msg: \"= " + values + "\"}\nignore_errors: true";
    }

    private String task(String body) {
        return "- name: task " + ++tasks + "\n" + body.indent(2);
    }

    /** Defines one in {@code odds} of the variables. */
    private String definitions(int odds) {
        return "unused: 0\n"
                + IntStream.range(0, VARIABLES)
                        .filter(_ -> random.nextInt(odds) == 0)
                        .mapToObj(this::definition)
                        .collect(Collectors.joining());
    }

    /** A variable refers only to those before it, so that there is no cycle. */
    private String definition(int index) {
        return "v" + index + ": "
                + DEFINITIONS
                        .get(random.nextInt(DEFINITIONS.size()))
                        .replace("A", variable(index))
                        .replace("B", variable(index))
                        .replace("N", String.valueOf(random.nextInt(100)))
                + "\n";
    }

    private String variable(int below) {
        return below == 0 ? "inventory_hostname" : "v" + random.nextInt(below);
    }
}
