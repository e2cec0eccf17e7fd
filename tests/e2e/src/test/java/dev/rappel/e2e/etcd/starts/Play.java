package dev.rappel.e2e.etcd.starts;

import java.util.List;
import java.util.stream.Stream;

/** A playbook of one play, with tasks in YAML's flow style. */
record Play(List<String> keywords, List<String> tasks, List<String> arguments) {
    static final String RESTART = "systemd: {name: etcd, state: restarted}";
    static final String STOP = "systemd: {name: etcd, state: stopped}";
    static final String START = "systemd: {name: etcd, state: started}";

    static Play of(String... tasks) {
        return new Play(List.of("hosts: etcd", "become: true"), List.of(tasks), List.of());
    }

    static Play ansible(String... tasks) {
        return of(tasks).keyword("gather_facts: false").with("--ansible");
    }

    /** Returns a task that sets {@code ETCD_name} in the member's environment file. */
    static String setOption(String name, String value) {
        return "lineinfile: {path: /etc/etcd.env, regexp: '^ETCD_%1$s=', line: 'ETCD_%1$s=%2$s'}"
                .formatted(name, value);
    }

    Play keyword(String keyword) {
        return new Play(append(keywords, keyword), tasks, arguments);
    }

    /** Adds the handler {@code restart}. */
    Play handler(String task) {
        return keyword("handlers: [{name: restart, " + task + "}]");
    }

    /** Adds command-line arguments. */
    Play with(String... more) {
        return new Play(keywords, tasks, append(arguments, more));
    }

    String text() {
        return "- " + String.join("\n  ", keywords) + "\n  tasks:\n    - {" + String.join("}\n    - {", tasks) + "}\n";
    }

    private static List<String> append(List<String> list, String... more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }
}
