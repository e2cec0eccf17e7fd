package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SandboxTest {
    @Test
    void a_session_has_no_connection_to_hosts_outside_the_sandbox(@TempDir Path directory) throws Exception {
        Path inventory = Files.writeString(directory.resolve("hosts.ini"), "here ansible_connection=local\n");
        Path playbook = Files.writeString(directory.resolve("site.yml"), """
            - hosts: here,localhost
              tasks:
                - name: Touch
                  command: touch touched
            """);
        StringWriter text = new StringWriter();
        CommandOutput output =
                new CommandOutput(new PrintWriter(text), new PrintWriter(text), true, new KnownSecrets());
        PlaybookOptions options =
                PlaybookOptions.of(new InventoryOptions(List.of(inventory.toString()), List.of(), Optional.empty()));
        Sandbox sandbox = new Sandbox(List.of(), directory);

        try (PlanCreation planning = PlanCreation.in(sandbox, output, new ConnectingCommandOptions())) {
            var made = (PlanCreation.Result.Created) planning.plan(List.of(playbook), options);

            assertThat(made.plan().changes()).isFalse();
            List<Confinement.SkippedTask> skipped = sandbox.scope().takeSkipped();
            for (String host : List.of("here", "localhost")) {
                assertThatThrownBy(() -> made.session().connections().to(host, RunAs.LOGIN))
                        .isInstanceOf(Failure.class);
                assertThat(skipped)
                        .contains(new Confinement.SkippedTask("Touch", host, Confinement.Reason.OTHER_HOST, true));
            }
        }
    }
}
