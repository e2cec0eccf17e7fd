package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs {@code rappel} in a separate process, as a user does.
 *
 * @param directory the working directory, which also holds the run state
 * @param environment additional variables
 */
public record Command(Path directory, Map<String, String> environment) {
    /** The playbooks of this checkout. */
    public static final Path PLAYBOOKS = findPlaybooks();

    /**
     * Catches only hangs: downgrading five members can take over six minutes on a machine that is
     * also building.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    public Command(Path directory) {
        this(directory, Map.of());
    }

    private static Path findPlaybooks() {
        Path here = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(here.resolve("playbooks"))) {
            here = here.getParent();
        }
        return here.resolve("playbooks");
    }

    /** Runs {@code rappel} with these arguments to completion, prints its output, and holds a run to its plan. */
    public LocalCommand.Result run(List<String> arguments) throws Failure, InterruptedException {
        LocalCommand.Result result = of(arguments).run();
        System.out.println("--- rappel " + arguments.getFirst() + ": " + result.status());
        System.out.println(result.out() + result.err());
        if (List.of("run", "resume", "exec").contains(arguments.getFirst())) {
            try {
                assertThat(notes().unplannedInterruptions())
                        .as("interruptions that the plan has not shown")
                        .isEmpty();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return result;
    }

    public LocalCommand of(List<String> arguments) {
        LocalCommand command = LocalCommand.of(Launcher.commandLine(arguments.toArray(String[]::new)))
                .in(directory)
                .with("RAPPEL_STATE", directory.resolve("state").toString())
                .within(TIMEOUT);
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            command = command.with(variable.getKey(), variable.getValue());
        }
        return command;
    }

    /** Runs {@code rappel} with {@code --json} and kills it at the first event that matches. */
    public void killAt(String event, List<String> arguments) throws Failure, InterruptedException {
        Pattern pattern = Pattern.compile(event);
        Pattern process = Pattern.compile("\"process\":([0-9]+)");
        AtomicLong pid = new AtomicLong();
        LocalCommand.Result result = of(Stream.concat(arguments.stream(), Stream.of("--json"))
                        .toList())
                .onLine(line -> {
                    process.matcher(line)
                            .results()
                            .forEach(match -> pid.compareAndSet(0, Long.parseLong(match.group(1))));
                    if (pattern.matcher(line).find()) {
                        ProcessHandle.of(pid.get()).ifPresent(ProcessHandle::destroyForcibly);
                    }
                })
                .run();
        assertThat(result.out()).containsPattern(pattern);
    }

    /** The journal of the latest run. */
    public RunNotes notes() {
        return new RunNotes(directory.resolve("state/runs"));
    }
}
