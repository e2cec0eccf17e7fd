package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Records a host's state after boot and restores it without rebooting. If that fails, recreates the
 * host with the same address and host keys.
 */
final class HostCleanState {
    private static final Duration BOOT_TIMEOUT = Duration.ofSeconds(60);

    /** The directories that are backed up from the clean host because tests and the first boot modify them. */
    private static final List<String> COPIED = List.of("etc", "home", "root", "var", "usr/local", "opt", "srv");

    private static final List<String> NOT_COPIED =
            List.of("var/lib/dpkg", "var/lib/apt", "var/cache", "var/log/journal");

    private static final Predicate<String> IN_COPY = Pattern.compile("/(" + String.join("|", COPIED) + ")(/.*)?")
            .asMatchPredicate()
            .and(Pattern.compile("/(" + String.join("|", NOT_COPIED) + ")(/.*)?")
                    .asMatchPredicate()
                    .negate());

    /**
     * The maximum number of files outside the backed-up directories to restore from the image. Above this limit,
     * recreating the host is faster.
     */
    private static final int MAX_FILES_FROM_IMAGE = 20;

    private final LabHost host;
    private final Path stateFile;
    private final Path copy;

    HostCleanState(LabHost host) {
        this.host = host;
        Path base = host.directory().clean(host.name());
        this.stateFile = base.resolveSibling(host.name() + ".state");
        this.copy = base.resolveSibling(host.name() + ".tar");
    }

    /** Records the current state as the clean state. */
    void capture() throws Failure, InterruptedException {
        List<String> tar = new ArrayList<>(List.of("tar", "--format=posix", "--numeric-owner"));
        tar.addAll(List.of("--ignore-failed-read", "--warning=no-file-ignored"));
        NOT_COPIED.forEach(path -> tar.add("--exclude=" + path));
        tar.addAll(List.of("-C", "/", "-c"));
        tar.addAll(COPIED);
        List<String> words = new ArrayList<>(List.of("sh", "-c", "out=$1; shift; \"$@\" >\"$out\""));
        words.addAll(List.of("sh", copy.toString(), "docker", "exec", host.container()));
        words.addAll(tar);
        host.directory().write(copy, "");
        LocalCommand.of(words).expect();
        String state = host.execChecked(HostStateSnapshot.script("state") + "state; echo @@files; files")
                .out();
        host.directory().write(stateFile, state);
    }

    LabHost.Reset restore() throws Failure, InterruptedException {
        HostFaults.revive(host);
        List<String> remaining = Files.exists(stateFile) ? restoreInPlace() : List.of("no clean state was recorded");
        if (!remaining.isEmpty()) {
            recreate();
        }
        new HostDisks(host).flush();
        return new LabHost.Reset(!remaining.isEmpty(), remaining);
    }

    /** Restores the host in place and returns the remaining differences. */
    private List<String> restoreInPlace() throws Failure, InterruptedException {
        HostStateSnapshot clean = HostStateSnapshot.parse(host.directory().read(stateFile));
        LocalCommand.Result quiet = host.exec(
                HostStateSnapshot.script("state") + HostStateSnapshot.script("quiet"),
                clean.section("units"),
                clean.section("mounts"),
                clean.section("memory"),
                clean.section("network"),
                clean.section("names"));
        if (!quiet.ok() || !quiet.out().contains("@@files\n")) {
            return quiet.lastLines(3);
        }
        FileMetadataSnapshot.Difference touched =
                HostStateSnapshot.parse(quiet.out()).files().since(clean.files());
        if (!restored(touched)) {
            return List.of("files that cannot be restored: " + touched);
        }
        LocalCommand.Result finish = host.exec(
                HostStateSnapshot.script("state") + HostStateSnapshot.script("finish"), clean.section("units"));
        if (!finish.out().contains("@@files\n")) {
            return finish.lastLines(3);
        }
        HostStateSnapshot now = HostStateSnapshot.parse(finish.out());
        List<String> remaining = now.differencesFrom(clean);
        if (remaining.isEmpty()) {
            // Restored files have new ctimes, which become the new baseline.
            host.directory().write(stateFile, finish.out());
        }
        return remaining;
    }

    private boolean restored(FileMetadataSnapshot.Difference touched) throws Failure, InterruptedException {
        if (touched.none()) {
            return true;
        }
        List<String> missing = new ArrayList<>(touched.changed());
        missing.addAll(touched.removed());
        List<String> fromImage = missing.stream().filter(IN_COPY.negate()).toList();
        if (fromImage.size() > MAX_FILES_FROM_IMAGE) {
            return false;
        }
        StringBuilder lists = new StringBuilder();
        touched.added().forEach(path -> lists.append(path).append('\0'));
        lists.append('\0');
        missing.stream().filter(IN_COPY).forEach(path -> lists.append(path).append('\0'));
        byte[] bytes = lists.toString().getBytes(StandardCharsets.UTF_8);
        if (!host.script(HostStateSnapshot.script("lists")).input(bytes).run().ok()) {
            return false;
        }
        boolean copied = missing.size() == fromImage.size() || fromCopy();
        return copied && (fromImage.isEmpty() || fromImage(fromImage));
    }

    private boolean fromCopy() throws Failure, InterruptedException {
        String extract = "tar -x -C / -p --numeric-owner --no-recursion --null -T /run/rappel-restore -f -;"
                + " s=$?; rm -f /run/rappel-restore; exit $s";
        return LocalCommand.of(
                        "sh",
                        "-c",
                        "exec docker exec -i \"$1\" sh -c \"$3\" <\"$2\"",
                        "sh",
                        host.container(),
                        copy.toString(),
                        extract)
                .run()
                .ok();
    }

    /** Copies individual files from a never-started container of the same image. */
    private boolean fromImage(List<String> paths) throws Failure, InterruptedException {
        String pristine = host.container() + "-pristine";
        DockerCli docker = host.docker();
        String lab = DockerLabels.LAB + "=" + host.directory().lab();
        String image = docker.text("inspect", "--format", "{{.Image}}", host.container());
        docker.command("create", "--name", pristine, "--label", lab, image).expect();
        try {
            for (String path : paths) {
                LocalCommand.Result result = LocalCommand.of(
                                "bash",
                                "-c",
                                "set -o pipefail; docker cp \"$1:$3\" - | docker exec -i \"$2\" tar -x -p"
                                        + " --numeric-owner -C \"$(dirname \"$3\")\"",
                                "bash",
                                pristine,
                                host.container(),
                                path)
                        .run();
                if (!result.ok()) {
                    return false;
                }
            }
            return true;
        } finally {
            docker.command("rm", "-f", pristine).run().ok();
        }
    }

    private void recreate() throws Failure, InterruptedException {
        Path words = host.directory().seed(host.name()).resolveSibling(host.name() + ".docker");
        List<String> create = host.directory().read(words).lines().toList();
        host.docker().removeContainers(List.of(host.container()));
        HostContainer.create(host, create);
        HostContainer.start(host);
        host.awaitBoot(BOOT_TIMEOUT);
        host.awaitSsh(BOOT_TIMEOUT);
        capture();
    }
}
