package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a read-only script on the local machine. */
final class LocalShell {
    private LocalShell() {}

    /** Runs the script with stderr merged into stdout. */
    static ScriptResult run(Script script) throws Failure, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", script.text(), "sh"));
        script.parameters().forEach(word -> command.add(((Value.Scalar) word).written()));
        try {
            Path out = Files.createTempFile("rappel", ".out");
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(out.toFile());
            builder.environment().put("LC_ALL", "C");
            Process process = builder.start();
            try {
                if (!process.waitFor(script.deadline().toMillis(), TimeUnit.MILLISECONDS)) {
                    throw Failure.of(Failure.Kind.FAILED, "a local script was killed")
                            .why("it did not finish within " + script.deadline().toSeconds() + " s")
                            .help("increase the task's `deadline`");
                }
                return new ScriptResult(process.exitValue(), Files.readString(out, StandardCharsets.UTF_8), "");
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                Files.delete(out);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot run a local script").cause(e);
        }
    }
}
