package dev.rappel.modules.file.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;

/** Runs modules on a temporary directory, which {@code @} stands for in arguments. */
public abstract class FileModulesFixture {
    @TempDir
    public Path directory;

    @TempDir
    public Path state;

    protected LocalHost host() {
        return new LocalHost(state);
    }

    protected <A extends Record> ModuleCall<A> call(Module<A, ?> module, String yaml) {
        return Arguments.call(module.spec().record(), "{" + yaml.replace("@", directory.toString()) + "}");
    }

    protected <A extends Record, S> Rounds.Round<S> run(Module<A, S> module, String yaml) throws Exception {
        return Rounds.run(host(), module, call(module, yaml));
    }

    /** Checks that the plan predicts the result and that a rollback restores everything; then runs the task again. */
    protected <A extends Record, S> Value.MapValue apply(Module<A, S> module, String yaml) throws Exception {
        String before = listing();
        Change<S> change = plan(module, yaml, List.of());
        Rounds.Round<S> round = run(module, yaml);
        if (change instanceof Change.Some<S> some && some.unknown().isEmpty()) {
            assertThat(module.result(some.promised(), call(module, yaml))).isEqualTo(round.result());
        }
        assertThat(Rounds.inspect(host(), round.undo()))
                .extracting(UndoInspection.Finding::status)
                .doesNotContain(UndoInspection.Status.MODIFIED, UndoInspection.Status.NO_BACKUP);
        assertThat(Rounds.undo(host(), round.undo())).isEmpty();
        assertThat(Rounds.inspect(host(), round.undo()))
                .allMatch(finding -> finding.status() == UndoInspection.Status.REVERTED);
        assertThat(listing()).isEqualTo(before);
        return run(module, yaml).result();
    }

    /** Checks that a task which is interrupted after any of its steps and then run again leaves the same files. */
    protected <A extends Record, S> void assertResumable(Module<A, S> module, String yaml, String setUp)
            throws Exception {
        sh(setUp);
        List<Step> steps = run(module, yaml).acts().stream()
                .flatMap(act -> act.steps().stream())
                .toList();
        String uninterrupted = listing();
        for (int done = 1; done <= steps.size(); done++) {
            sh("rm -rf ./*; " + setUp);
            StepRunner.run(host(), "the interrupted task has failed", steps.subList(0, done));
            if (!(plan(module, yaml, List.of()) instanceof Change.None)) {
                run(module, yaml);
            }
            assertThat(listing()).as("after step %d of %d", done, steps.size()).isEqualTo(uninterrupted);
        }
    }

    protected <A extends Record, S> Change<S> plan(Module<A, S> module, String yaml, List<Act> earlier)
            throws Exception {
        ModuleCall<A> call = call(module, yaml);
        return module.diff(module.predict(Rounds.observe(host(), module, call), call, earlier), call);
    }

    protected <A extends Record, S> List<Act> acts(Module<A, S> module, String yaml, List<Act> earlier)
            throws Exception {
        return ((Change.Some<S>) plan(module, yaml, earlier)).acts();
    }

    protected <A extends Record, S> String blocker(Module<A, S> module, String yaml) throws Exception {
        return ((Change.Blocked<S>) plan(module, yaml, List.of())).why();
    }

    protected <A extends Record, S> Value.MapValue blockedResult(Module<A, S> module, String yaml) throws Exception {
        ModuleCall<A> call = call(module, yaml);
        return module.blockedResult(Rounds.observe(host(), module, call), call);
    }

    protected String sh(String script) throws InterruptedException {
        ScriptResult reply = host().run(Script.of(
                "umask 022; cd \"$1\" || exit\n" + script,
                Duration.ofMinutes(1),
                new Value.Text(directory.toString())));
        assertThat(reply.err()).isEmpty();
        return reply.out().strip();
    }

    /** Returns the name, type and mode of each entry below a directory. */
    protected String modes(String top) throws InterruptedException {
        return sh("cd " + top + " && find . -mindepth 1 -printf '%P:%y%m\\n' | sort | xargs");
    }

    protected String listing() throws InterruptedException {
        return sh("find . -printf '%P %y %m %U:%G %l\\n' | sort; find . -type f -exec cksum {} + | sort");
    }

    protected static String text(Value.MapValue result, String field) {
        return ((Value.Scalar) Objects.requireNonNull(result.fields().get(field))).written();
    }
}
