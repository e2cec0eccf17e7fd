package dev.rappel.e2e.etcd.faults;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster that is repeatedly downgraded and rolled back, and the commands that do so.
 *
 * @param archive the release archive of the downgrade target
 */
record FaultedRoll(TestRoll roll, Path archive) {
    /** The arguments that run a shipped playbook on all hosts. */
    List<String> words(String playbook) {
        List<String> words = new ArrayList<>(List.of(
                "run",
                "--yes",
                Command.PLAYBOOKS.resolve(playbook).toString(),
                "-i",
                roll.directory().resolve("inventory-3.yml").toString(),
                "--reconnect",
                "15s"));
        if (playbook.equals(TestRoll.DOWN)) {
            words.addAll(List.of("-e", "etcd_archive=" + archive));
        }
        return List.copyOf(words);
    }
}
