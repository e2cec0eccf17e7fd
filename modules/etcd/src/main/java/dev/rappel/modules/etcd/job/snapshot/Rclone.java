package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.RemotePath;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs rclone on the control machine. Its own configuration has the remotes and their credentials. */
record Rclone(Duration timeout) {
    /** The exit codes for a missing directory and a missing file. */
    private static final Set<Integer> NOT_FOUND = Set.of(3, 4);

    /** rclone creates local files with the permissions that the umask leaves. */
    private static final List<String> PRIVATELY = List.of("/bin/sh", "-c", "umask 077 && exec rclone \"$@\"", "sh");

    private static final int COMMAND_NOT_FOUND = 127;

    /** The defaults would retry a server that is down for many minutes, and prompt for the configuration's password. */
    private static final List<String> OPTIONS = List.of("--retries=1", "--low-level-retries=3", "--ask-password=false");

    /** Returns the size of each file in a directory, which need not exist. */
    Map<String, Long> sizes(RemotePath directory) throws Failure, InterruptedException {
        LocalCommand.Result listing =
                run("lsjson", "--files-only", "--no-modtime", "--no-mimetype", directory.toString());
        Map<String, Long> sizes = new HashMap<>();
        if (NOT_FOUND.contains(listing.status())) {
            return sizes;
        }
        try {
            for (JsonNode file : JsonMapper.shared().readTree(output(listing, "cannot list " + directory))) {
                sizes.put(file.path("Name").asString(""), file.path("Size").asLong(0));
            }
            return sizes;
        } catch (JacksonException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot parse the listing of " + directory)
                    .why(e.getOriginalMessage());
        }
    }

    /** Copies the files of these names from a remote directory to a local one. */
    void download(RemotePath from, Collection<String> names, Path to) throws Failure, InterruptedException {
        if (!names.isEmpty()) {
            LocalCommand copy = command(
                    "copy",
                    "--no-traverse",
                    "--files-from-raw=-",
                    from.toString(),
                    to.toAbsolutePath().toString());
            output(run(copy.input(String.join("\n", names) + "\n")), "cannot download from " + from);
        }
    }

    /** Creates a directory and its bucket if that is permitted. Otherwise the upload shows whether they exist. */
    void tryToCreate(RemotePath directory) throws Failure, InterruptedException {
        var _ = run("mkdir", directory.toString());
    }

    /** Copies a file to a remote, where it replaces nothing, and returns whether it reads back with the same content. */
    boolean upload(Path file, RemotePath target) throws Failure, InterruptedException {
        // By default, rclone first creates the bucket, which a key that is limited to one must not do.
        LocalCommand copy = command(
                "copyto",
                "--ignore-existing",
                "--s3-no-check-bucket",
                file.toAbsolutePath().toString(),
                target.toString());
        // Since 1.63 it renames a temporary file, which needs the permission to delete. Older versions lack the flag.
        output(run(copy.with("RCLONE_INPLACE", "true")), "cannot upload to " + target);
        // The server's own checksum would not prove that the content can be read and decrypted.
        String sum =
                output(run("hashsum", "sha256", "--download", target.toString()), "cannot read " + target + " back");
        try {
            return sum.startsWith(Sha256.of(file));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read " + file).because(e);
        }
    }

    /** Deletes a file. Returns false if it was already gone. */
    boolean delete(RemotePath file) throws Failure, InterruptedException {
        LocalCommand.Result result = run("deletefile", file.toString());
        if (!result.ok() && !sizes(file.parent()).containsKey(file.name())) {
            return false;
        }
        output(result, "cannot delete " + file);
        return true;
    }

    private LocalCommand command(String... arguments) {
        return LocalCommand.of(Stream.of(PRIVATELY, OPTIONS, List.of(arguments))
                        .flatMap(List::stream)
                        .toList())
                .within(timeout);
    }

    private LocalCommand.Result run(String... arguments) throws Failure, InterruptedException {
        return run(command(arguments));
    }

    private static LocalCommand.Result run(LocalCommand command) throws Failure, InterruptedException {
        LocalCommand.Result result;
        try {
            result = command.run();
        } catch (Failure failure) {
            throw failure.help("allow more time with -e etcd_snapshot_timeout=DURATION");
        }
        if (result.status() == COMMAND_NOT_FOUND) {
            throw Failure.of(Failure.Kind.FAILED, "cannot run rclone")
                    .help("install rclone on this machine, such as with `apt-get install rclone`");
        }
        return result;
    }

    private static String output(LocalCommand.Result result, String what) throws Failure {
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, what)
                    .why(("rclone exited with status " + result.status() + ": " + cause(result))
                            .replaceFirst(": $", ""))
                    .help("check the remote, as the user that runs rappel: rclone lsl REMOTE:PATH");
        }
        return result.out();
    }

    /** Returns rclone's last log entry, which begins with the date and may have several lines. */
    private static String cause(LocalCommand.Result result) {
        String[] entries = String.join("\n", result.lastLines(10)).split("(?m)^[0-9/]{10} [0-9:]{8} ", -1);
        return entries[entries.length - 1].strip().replaceAll("\\s+", " ");
    }
}
