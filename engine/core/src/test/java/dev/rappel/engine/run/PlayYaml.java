package dev.rappel.engine.run;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes plays for all hosts of a {@link Trial}; each task is the content of a flow mapping. */
final class PlayYaml {
    static final String RESTART = "action: {key: restarted, kind: restart}";

    private PlayYaml() {}

    static String roll(String... tasks) {
        return play("  strategy: {serial: 1}\n", tasks);
    }

    static String play(String keywords, String... tasks) {
        return "- hosts: all\n"
                + keywords
                + "  tasks:\n"
                + Stream.of(tasks).map(task -> "    - {" + task + "}\n").collect(Collectors.joining());
    }
}
