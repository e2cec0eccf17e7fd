package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.session.ShippedFiles;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.DiagnosticCollector;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class PlaybooksCommandTest {
    @Test
    void a_copy_has_every_file_that_it_imports(@TempDir Path directory) throws Exception {
        PlaybookContext context = PlaybookContext.of(Modules.installed());
        List<ShippedFiles.Item> playbooks = new ShippedFiles(Optional.of(Path.of(".."))).playbooks();
        assertThat(playbooks).isNotEmpty();
        for (ShippedFiles.Item playbook : playbooks) {
            List<Path> copies = PlaybooksCommand.copy(playbook, directory.resolve(playbook.name()));
            DiagnosticCollector problems = new DiagnosticCollector();
            new PlaybookReader(context, problems).read(copies.getFirst());
            assertThat(problems.sorted())
                    .as(playbook.name())
                    .noneMatch(problem -> problem.code() == PlaybookErrorCode.NO_SUCH_FILE);
        }
    }
}
