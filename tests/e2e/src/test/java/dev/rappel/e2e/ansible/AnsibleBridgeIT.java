package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.ansible.bridge.AnsibleBridge;
import dev.rappel.ansible.bridge.AnsibleWorker;
import dev.rappel.engine.playbook.read.AnsibleCoreUse;
import dev.rappel.engine.playbook.read.AnsibleSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The protocol, against a real ansible-core. */
@Tag("slow")
@Tag("modules")
final class AnsibleBridgeIT {
    private static final Duration TIMEOUT = AnsibleBridge.LOAD_TIMEOUT;

    @Test
    void workers_are_forks_of_one_process_and_survive_an_exception() throws Exception {
        AnsibleCoreUse use = allowed(AnsibleCore.install().bin());
        AnsibleBridge bridge = new AnsibleBridge(AnsibleSettings.NONE.with(use));
        assertThat(use.version()).isEmpty();

        try (AnsibleWorker first = bridge.openWorker();
                AnsibleWorker second = bridge.openWorker()) {
            assertThatThrownBy(() -> first.call(request("json.loads").put("s", "{"), TIMEOUT))
                    .hasMessageContaining("Expecting property name");
            assertThat(first.call(request("os.getppid"), TIMEOUT))
                    .isEqualTo(second.call(request("os.getppid"), TIMEOUT));
            assertThat(first.call(request("os.getpid"), TIMEOUT))
                    .isNotEqualTo(second.call(request("os.getpid"), TIMEOUT));
            String modulus = "7".repeat(1233);
            assertThat(first.call(request("json.loads").put("s", modulus), TIMEOUT)
                            .asString(""))
                    .isEqualTo(modulus);

            ObjectNode ask = request("rappel_channel.ask").put("question", "größe\n");
            assertThat(first.call(
                                    ask,
                                    TIMEOUT,
                                    question -> StringNode.valueOf(
                                            question.path("ask").asString("") + "?"))
                            .asString(""))
                    .isEqualTo("größe\n?");
        }
        assertThat(use.version()).contains(AnsibleCore.VERSION);
    }

    @Test
    void a_worker_that_exceeds_its_timeout_is_killed() throws Exception {
        try (AnsibleWorker worker = bridge(AnsibleCore.install().bin()).openWorker()) {
            ProcessHandle process = ProcessHandle.of(
                            worker.call(request("os.getpid"), TIMEOUT).asLong(0))
                    .orElseThrow();

            assertThatThrownBy(() -> worker.call(request("signal.pause"), Duration.ofSeconds(1)))
                    .hasMessage("Ansible did not finish within 1s");
            assertThat(process.onExit().get().isAlive()).isFalse();
        }
    }

    @Test
    void a_wrapper_is_asked_for_its_interpreter(@TempDir Path directory) throws Exception {
        launcher(directory, "#!/bin/sh\nexec '" + AnsibleCore.install().bin() + "/ansible-playbook' \"$@\"\n");

        assertThat(bridge(directory).call(request("os.getpid"), TIMEOUT).asLong(0))
                .isPositive();
    }

    @Test
    void a_broken_installation_is_reported(@TempDir Path directory) throws Exception {
        launcher(directory, "#!/bin/sh\necho 'pyenv: ansible-playbook: command not found'\n");

        assertThatThrownBy(() -> bridge(directory).openWorker())
                .hasMessage("cannot start ansible-core: pyenv: ansible-playbook: command not found");
    }

    private static void launcher(Path directory, String script) throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("ansible-playbook"), script),
                PosixFilePermissions.fromString("rwx------"));
    }

    private static ObjectNode request(String function) {
        return AnsibleWorker.request(function);
    }

    private static AnsibleBridge bridge(Path bin) {
        return new AnsibleBridge(AnsibleSettings.NONE.with(allowed(bin)));
    }

    private static AnsibleCoreUse allowed(Path bin) {
        return new AnsibleCoreUse(AnsibleCoreUse.Mode.ALLOWED, List.of(bin));
    }
}
