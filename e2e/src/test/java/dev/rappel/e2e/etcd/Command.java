package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.LocalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The command as a user runs it, as a process of its own.
 *
 * @param folder where it runs; what it keeps of its runs is there, too
 */
record Command(Path folder) {
    /** The playbooks of this checkout. */
    static final Path PLAYBOOKS = folderOfPlaybooks();

    /**
     * For a command that hangs, not for one that is slow: to take five members down is known to
     * last longer than six minutes on a machine that builds meanwhile.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    private static Path folderOfPlaybooks() {
        Path here = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(here.resolve("playbooks"))) {
            here = here.getParent();
        }
        return here.resolve("playbooks");
    }

    /**
     * {@code rappel} and these words, until it ends; shown, for whoever reads the test's output.
     */
    LocalCommand.Result run(List<String> words) throws Failure, InterruptedException {
        LocalCommand.Result result =
                LocalCommand.of(Launcher.commandLine(words.toArray(String[]::new)))
                        .in(folder)
                        .with("RAPPEL_STATE", folder.resolve("state").toString())
                        .within(PATIENCE)
                        .run();
        System.out.println("--- rappel " + words.getFirst() + ": " + result.status());
        System.out.println(result.out() + result.err());
        return result;
    }

    /** Runs {@code rappel} with {@code --json} and kills it at the first event that matches. */
    void killAt(String event, List<String> arguments) throws Failure, InterruptedException {
        Pattern pattern = Pattern.compile(event);
        Pattern process = Pattern.compile("\"process\":([0-9]+)");
        AtomicLong pid = new AtomicLong();
        LocalCommand.Result result =
                LocalCommand.of(
                                Launcher.commandLine(
                                        Stream.concat(arguments.stream(), Stream.of("--json"))
                                                .toArray(String[]::new)))
                        .in(folder)
                        .with("RAPPEL_STATE", folder.resolve("state").toString())
                        .within(PATIENCE)
                        .onLine(line -> {
                            process.matcher(line)
                                    .results()
                                    .forEach(match ->
                                            pid.compareAndSet(0, Long.parseLong(match.group(1))));
                            if (pattern.matcher(line).find()) {
                                ProcessHandle.of(pid.get())
                                        .ifPresent(ProcessHandle::destroyForcibly);
                            }
                        })
                        .run();
        assertThat(result.out()).containsPattern(pattern);
    }

    /** The notes of the newest run. */
    RunNotes notes() {
        return new RunNotes(folder.resolve("state/runs"));
    }
}
