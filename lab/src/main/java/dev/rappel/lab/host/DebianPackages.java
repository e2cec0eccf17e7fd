package dev.rappel.lab.host;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Packages that only some labs need, and that are therefore not in the host image. They are downloaded once per
 * machine.
 *
 * @param command a command that the packages provide
 */
public record DebianPackages(String command, List<String> names) {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    public DebianPackages {
        names = List.copyOf(names);
    }

    /** Installs the packages unless the host already has the command. */
    public void install(LabHost host, ProgressListener.Step step) throws Failure, InterruptedException {
        if (host.exec("command -v \"$1\"", command).ok()) {
            return;
        }
        Path archive = archive(host, step);
        step.now("installing " + command);
        run(
                "install " + command + " on " + host.name(),
                host.script(script("install.sh")).input(archive));
    }

    /** Returns the cached archive of the packages that the host lacks, which depend on those that it has. */
    private Path archive(LabHost host, ProgressListener.Step step) throws Failure, InterruptedException {
        String installed = host.execChecked("dpkg-query -W | sha256sum").out().substring(0, 12);
        Path archive = CacheDirectory.ofThisUser().packages().resolve(command + "-" + installed + ".tar");
        // Hosts request the archive concurrently.
        synchronized (DebianPackages.class) {
            if (!Files.exists(archive)) {
                step.now("downloading " + command + " (once)");
                List<String> download = new ArrayList<>(
                        List.of("sh", "-c", script("download.sh"), "sh", host.container(), archive.toString()));
                download.addAll(names);
                run("download " + String.join(", ", names), LocalCommand.of(download));
            }
        }
        return archive;
    }

    private static void run(String action, LocalCommand command) throws Failure, InterruptedException {
        LocalCommand.Result result = command.within(TIMEOUT).run();
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot " + action).evidence(result.lastLines(15));
        }
    }

    private static String script(String name) {
        return ShellResource.text(DebianPackages.class, "packages/" + name);
    }
}
