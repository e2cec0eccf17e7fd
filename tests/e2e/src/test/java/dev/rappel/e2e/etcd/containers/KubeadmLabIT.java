package dev.rappel.e2e.etcd.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's two commands, with static pods. */
@LabTest
@Tag("versions")
final class KubeadmLabIT {
    private static final String LAB = LabName.of("kubeadm-lab");

    @Test
    void the_downgrade_needs_neither_variables_nor_a_registry(@TempDir Path directory) throws Exception {
        Command rappel = new Command(directory);
        List<String> down = List.of("lab", "down", "--name", LAB);
        rappel.run(down); // leftovers of a killed run
        try {
            LocalCommand.Result up =
                    rappel.run(List.of("lab", "up", "--name", LAB, "--config", "kubeadm", "--to", "3.6.18"));
            assertThat(up.status()).as(up.err()).isZero();
            String inventory = LabLifecycle.ofThisUser().open(LAB).inventory().toString();

            LocalCommand.Result run = rappel.run(List.of(
                    "run", "--yes", Command.PLAYBOOKS.resolve(TestRoll.DOWN).toString(), "-i", inventory));

            assertThat(run.status()).as(run.out() + run.err()).isZero();
            assertThat(run.out() + run.err()).contains("3 members healthy on 3.6.18");
        } finally {
            rappel.run(down);
        }
    }
}
