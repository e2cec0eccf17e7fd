package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.playbook.read.ExtraVariables;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MissingPlaybookInputsTest {
    @TempDir
    private Path home;

    private List<Diagnostic> problemsIn(String directory) throws IOException {
        Path playbook =
                Files.writeString(Files.createDirectory(home.resolve(directory)).resolve("p.yml"), """
            #   rappel run p.yml -i INVENTORY -e release=app-1.0.tar.gz
            - hosts: all
              tasks:
                - debug: {msg: "{{release}}"}
                - debug: {msg: "{{release}}"}
                  when: canary
            """);
        DiagnosticCollector problems = new DiagnosticCollector();
        var _ = new PlaybookReader(PlaybookContext.of(Modules.installed()), problems).read(playbook);
        MissingPlaybookInputs.rewrite(
                problems, new ShippedFiles(Optional.of(home)), ExtraVariables.parse("relaese=a", problems));
        return problems.sorted();
    }

    @Test
    void each_variable_of_a_shipped_playbook_is_reported_once_with_its_option() throws IOException {
        assertThat(problemsIn("playbooks"))
                .allMatch(problem -> problem.span().isEmpty())
                .satisfiesExactly(
                        release -> {
                            assertThat(release.helps())
                                    .singleElement()
                                    .asString()
                                    .contains("`-e release=app-1.0.tar.gz`");
                            assertThat(release.notes())
                                    .singleElement()
                                    .asString()
                                    .contains("`relaese`");
                        },
                        canary -> assertThat(canary.helps())
                                .singleElement()
                                .asString()
                                .contains("`-e canary=VALUE`"));
    }

    @Test
    void a_playbook_of_the_user_keeps_its_positions() throws IOException {
        assertThat(problemsIn("mine"))
                .hasSize(3)
                .allMatch(problem -> problem.span().isPresent());
    }
}
