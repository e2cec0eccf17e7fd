package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Installs the Debian packages that the lab needs on this machine, if permitted. */
record LocalAptInstaller(LocalMachine machine, CacheDirectory cache, ProgressListener progress) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Whether the current user can install packages on this machine. */
    boolean possible() {
        return machine.root()
                && machine.has("apt-get")
                && machine.distribution().stream().anyMatch(id -> id.equals("debian") || id.equals("ubuntu"));
    }

    /**
     * Installs packages. The output of apt-get goes to {@code apt.log} in the cache, and its last
     * lines are attached to any failure.
     */
    void install(List<String> packages) throws Failure, InterruptedException {
        try (var step = progress.start("installing " + String.join(", ", packages))) {
            List<String> install = new ArrayList<>(List.of("install", "-y", "--no-install-recommends"));
            install.addAll(packages);
            run(List.of("update"), packages, step);
            run(install, packages, step);
            step.done();
        }
    }

    private void run(List<String> args, List<String> packages, ProgressListener.Step step)
            throws Failure, InterruptedException {
        List<String> all = new ArrayList<>(List.of("apt-get", "-q"));
        // Wait for any concurrent apt-get, such as an unattended upgrade.
        all.addAll(List.of("-o", "DPkg::Lock::Timeout=120"));
        all.addAll(args);
        LocalCommand command = LocalCommand.of(all)
                .with("DEBIAN_FRONTEND", "noninteractive")
                .with("LC_ALL", "C.UTF-8")
                .within(TIMEOUT)
                .onLine(step::now);
        LocalCommand.Result result = machine.run(all, command);
        Path log = cache.root().resolve("apt.log");
        appendToLog(log, result);
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot install " + String.join(", ", packages) + " with apt-get")
                    .why("apt-get " + args.getFirst() + " exited with status " + result.status())
                    .help("the full output is in " + log + "; you can also install the packages manually")
                    .evidence(result.lastLines(10));
        }
    }

    private static void appendToLog(Path log, LocalCommand.Result result) {
        try {
            Files.createDirectories(log.getParent());
            Files.writeString(
                    log,
                    "$ " + String.join(" ", result.words()) + "\n" + result.out() + result.err(),
                    StandardCharsets.UTF_8,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            // The log is a convenience; the failure itself carries the last lines.
        }
    }
}
