package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds the steps that work in a member's staging directory. */
record RestoreScripts(MemberToRestore member, Duration timeout) {
    private static final Duration DIRECTORY_TIMEOUT = Duration.ofSeconds(60);

    /** Replaces any earlier content. */
    Step createStagingDirectory() {
        return ScriptFactory.step(
                MemberScripts.DIRECTORY_FUNCTIONS + text("folder.sh"),
                DIRECTORY_TIMEOUT,
                member.dataDir(),
                member.owner());
    }

    Step removeStagingDirectory() {
        return ScriptFactory.step(
                ShellResource.DURABLE + "rm -rf -- \"$1\" && flush \"$1\"", member.stagingDirectory());
    }

    /** Returns a script whose parameters are the data directory, the command of the restore tool, and the arguments. */
    Step withTool(String script, List<String> arguments) {
        return step(script, member::tool, arguments);
    }

    /** Like {@link #withTool}, with the command of etcd itself. */
    Step withServer(String script) {
        return step(script, () -> member.member().etcd().orElseThrow().location(), List.of());
    }

    private Step step(String script, Supplier<String> hostBinary, List<String> arguments) {
        Optional<ImageRestoreTool> image = ImageRestoreTool.of(member.member());
        List<String> parameters = new ArrayList<>(List.of(member.dataDir()));
        parameters.addAll(
                image.map(tool -> tool.command(member.stagingDirectory())).orElseGet(() -> List.of(hostBinary.get())));
        parameters.addAll(arguments);
        return ScriptFactory.step(
                image.map(ImageRestoreTool::functions).orElse("") + MemberScripts.DIRECTORY_FUNCTIONS + text(script),
                timeout,
                parameters.toArray(String[]::new));
    }

    static String text(String script) {
        return ScriptFactory.text(RestoreScripts.class, script);
    }

    /** Adds environment variables to a step. Each run recomputes them, so they are not part of the plan. */
    static Step with(Map<String, String> variables, Step step) {
        if (!(step instanceof Step.Run(Script script))) {
            return step;
        }
        LinkedHashMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        variables.forEach((name, value) -> environment.put(name, new Value.Text(value)));
        return new Step.Run(new Script(script.text(), script.parameters(), environment, script.deadline()));
    }
}
