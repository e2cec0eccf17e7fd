package dev.rappel.modules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
class SecretEnvironmentTest {
    private static final String PROXY = "http://ops:it's $a \\secret@proxy";

    @TempDir
    private Path directory;

    private final LocalHost host = new LocalHost() {
        @Override
        public ScriptResult run(Script script) throws InterruptedException {
            String text = script.text().replace("/run/rappel", directory.toString());
            return super.run(new Script(text, script.parameters(), script.environment(), script.deadline()));
        }
    };

    @Test
    void an_undo_gets_its_secret_variables_from_the_host() throws Exception {
        Map<String, Value> environment = Map.of("http_proxy", new Value.Secret(new Value.Text(PROXY)));
        Step step = new Step.Run(
                new Script("printenv http_proxy", List.of(), new TreeMap<>(environment), Duration.ofMinutes(1)));
        SecretEnvironment.save(
                host,
                Act.quiet(Act.Kind.CHANGE, "packages", "", step)
                        .withEffects(List.of(new PlannedPackageChanges(List.of()))));

        Undo.Steps undo = SecretEnvironment.undo(List.of(step));

        assertThat(((Step.Run) undo.steps().getFirst()).script().environment()).isEmpty();
        assertThat(Rounds.take(host, undo.steps().getFirst()).out()).isEqualTo(PROXY + "\n");
        Rounds.tidy(host, undo);
        assertThat(directory.resolve("environment")).isEmptyDirectory();
    }
}
