package dev.rappel.engine.ssh;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.ssh.shell.AuditRecord;
import dev.rappel.engine.ssh.shell.ProcessTree;
import dev.rappel.engine.ssh.shell.RemoteCommand;
import dev.rappel.engine.ssh.shell.RemoteShell;
import dev.rappel.engine.ssh.shell.ScriptOutput;
import dev.rappel.engine.ssh.shell.ShellProcessId;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uploads one file to a host. */
final class FileUpload {
    private static final Logger LOG = LoggerFactory.getLogger(FileUpload.class);

    /** How long the host may go without accepting any data. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    /** How long the host may take to hash or sync the file. */
    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(5);

    /** The largest file size for which sending through an existing shell is faster than opening a channel. */
    private static final long MAX_INLINE_BYTES = 64 * 1024;

    /** Prefixes the install script's status lines when it runs on a shared shell. */
    private static final String MARKER = "file";

    private static final String DONE = "done";
    private static final String FAIL = "fail ";

    /** The exit status with which a script reports that the file is missing. */
    private static final int EXIT_MISSING = 10;

    private final HostConnection hostConnection;
    private final RunAs runAs;
    private final Upload upload;
    private final UploadPriority priority;
    private final String mode;

    FileUpload(HostConnection hostConnection, RunAs runAs, Upload upload, UploadPriority priority) {
        this.hostConnection = hostConnection;
        this.runAs = runAs;
        this.upload = upload;
        this.priority = priority;
        // Normalized to stat's format for comparison.
        this.mode = Integer.toOctalString(Integer.parseInt(upload.mode(), 8));
    }

    /** Installs the file unless it is already up to date. */
    void run() throws Failure, InterruptedException {
        if (!upload.differs() && isUpToDate()) {
            return;
        }
        boolean placed = switch (upload.content()) {
            case FileContent.Inline(var text, var _, var size) ->
                size <= MAX_INLINE_BYTES
                        // Shell variables cannot hold NUL.
                        && ShellQuoting.word(text).indexOf('\0') < 0
                        && install(FileInstallScript.FROM_ARGUMENT, text);
            case FileContent.Local(var _, var _, var size) ->
                size > Upload.PREFETCH_THRESHOLD
                        && !upload.isPrefetch()
                        && install(FileInstallScript.EARLY, new Value.Text(Upload.PREFETCH_DIRECTORY));
        };
        if (!placed) {
            try {
                hostConnection.data(runAs, this::send);
            } catch (IOException e) {
                throw lost(String.valueOf(e.getMessage())).cause(e);
            }
        }
    }

    private boolean isUpToDate() throws Failure, InterruptedException {
        ScriptOutput check = runScript(FileInstallScript.CHECK_EXISTING);
        return switch (check.status()) {
            case 0 -> true;
            case EXIT_MISSING -> false;
            default -> throw failed(String.join(" ", ShellQuoting.lastLines(check.errText(), 1)));
        };
    }

    /**
     * Installs the file from content that is already on the host or passed as an argument.
     *
     * @return false if the content was not available
     */
    private boolean install(String script, Value last) throws Failure, InterruptedException {
        ScriptOutput output;
        try {
            output = runScript(script, last);
        } catch (Failure e) {
            throw e.kind() == Failure.Kind.UNREACHABLE ? lost(e.why()).cause(e) : e;
        }
        if (output.status() == EXIT_MISSING) {
            return false;
        }
        String answer = answer(output.outText(), MARKER, DONE);
        if (answer.isEmpty()) {
            throw failed(String.join(" ", ShellQuoting.lastLines(output.errText(), 1)));
        }
        String _ = checked(answer, DONE);
        return true;
    }

    /**
     * Runs a {@link FileInstallScript} script, with {@code additional} appended to the common parameters.
     */
    private ScriptOutput runScript(String script, Value... additional) throws Failure, InterruptedException {
        List<Value> parameters = new ArrayList<>(List.of(
                new Value.Text(MARKER),
                new Value.Text(upload.target()),
                new Value.Text(upload.content().sha256()),
                new Value.Int(upload.content().size()),
                new Value.Text(mode),
                new Value.Text(upload.owner().orElse(""))));
        Collections.addAll(parameters, additional);
        return hostConnection.run(
                runAs, Script.of(script, SYNC_TIMEOUT, parameters.toArray(Value[]::new)), RemoteShell.MAX_OUTPUT_BYTES);
    }

    private void send(Connection connection, RemoteCommand exec) throws Failure, InterruptedException {
        long began = System.nanoTime();
        boolean done = false;
        Optional<ShellProcessId> receiver = Optional.empty();
        try {
            String marker = SudoShell.nonce();
            String line = "/bin/sh -c %s %s %s %s %s %d %s %s || exit\n"
                    .formatted(
                            ShellQuoting.quoted(FileInstallScript.FROM_STDIN),
                            ShellProcessId.MARK,
                            marker,
                            ShellQuoting.quoted(upload.target()),
                            upload.content().sha256(),
                            upload.content().size(),
                            mode,
                            ShellQuoting.quoted(upload.owner().orElse("")));
            // The shell exits unless the script consumed the whole file, so content is never run as
            // commands.
            String record = AuditRecord.ofText(exec, connection.sudo().mask("upload " + upload.target()));
            byte[] bytes = (record + line).getBytes(StandardCharsets.UTF_8);
            int _ = exec.send(bytes, bytes.length, STALL_TIMEOUT);
            receiver = ShellProcessId.of(expect(exec, marker, "ready", STALL_TIMEOUT));
            long ready = System.nanoTime();
            try {
                BlockingWrite.run("send to " + hostConnection.target().name(), () -> transferWithPriority(exec));
            } catch (Failure failure) {
                // The host has an incomplete file and discards it at end of input.
                done = exec.endInput(STALL_TIMEOUT);
                throw failure;
            }
            long sent = System.nanoTime();
            String _ = expect(exec, marker, DONE, SYNC_TIMEOUT);
            done = true;
            LOG.debug(
                    "{}: {} ms to open, {} ms to send, {} ms to settle {} bytes as {}",
                    hostConnection.target().name(),
                    (ready - began) / 1_000_000,
                    (sent - ready) / 1_000_000,
                    (System.nanoTime() - sent) / 1_000_000,
                    upload.content().size(),
                    upload.target());
        } finally {
            if (!done) {
                receiver.ifPresent(process -> killReceiver(connection, process));
            }
        }
    }

    /** Kills the receiving process on the host, which may already have the whole file and be about to install it. */
    private void killReceiver(Connection connection, ShellProcessId process) {
        boolean gone = false;
        try {
            gone = connection.isAlive() && ProcessTree.kill(connection, runAs, process) == ProcessTree.Outcome.ENDED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!gone) {
                hostConnection.recordUnfinished(connection, runAs, process, true);
            }
        }
    }

    private void transferWithPriority(RemoteCommand exec) throws Failure, InterruptedException {
        if (upload.isPrefetch()) {
            transfer(exec);
        } else {
            try (var _ = priority.take()) {
                transfer(exec);
            }
        }
    }

    private void transfer(RemoteCommand exec) throws Failure, InterruptedException {
        byte[] chunk = new byte[256 * 1024];
        long left = upload.content().size();
        try (InputStream bytes = open()) {
            int count;
            while (left > 0 && (count = bytes.read(chunk, 0, (int) Math.min(chunk.length, left))) > 0) {
                left -= count;
                if (upload.isPrefetch()) {
                    priority.awaitIdle();
                }
                if (left == 0
                        && upload.content() instanceof FileContent.Local(var file, var sha256, var _)
                        && !LocalFileDigest.of(file).equals(sha256)) {
                    throw failed("the local file has changed since it was hashed")
                            .help("plan again");
                }
                if (exec.send(chunk, count, STALL_TIMEOUT) < count) {
                    // The receiver exited or stalled; the caller's next read reports why.
                    return;
                }
            }
        } catch (IOException e) {
            throw failed("cannot read the local file: " + e.getMessage()).cause(e);
        }
        if (left > 0) {
            throw failed("the local file has shrunk since it was hashed").help("plan again");
        }
    }

    private InputStream open() throws IOException {
        return switch (upload.content()) {
            case FileContent.Local local -> Files.newInputStream(local.file());
            case FileContent.Inline inline ->
                new ByteArrayInputStream(ShellQuoting.word(inline.text()).getBytes(StandardCharsets.UTF_8));
        };
    }

    /** Waits for a status line and returns the text after the status. */
    private String expect(RemoteCommand exec, String marker, String what, Duration time)
            throws Failure, InterruptedException {
        String answer = exec.await(
                (out, err) -> {
                    String all = new String(out.all(), StandardCharsets.UTF_8);
                    String line = answer(all, marker, what);
                    return line.isEmpty() && !out.ended() ? null : line;
                },
                System.nanoTime() + time.toNanos());
        if (answer == null) {
            throw failed("the host accepted no data for " + time.toSeconds() + " s");
        }
        if (answer.isEmpty()) {
            throw exec.broken()
                    ? lost("the connection dropped during the upload")
                    : failed("the receiving command on the host exited early")
                            .evidence(ShellQuoting.lastLines(exec.rest(true), 5));
        }
        return checked(answer, what);
    }

    /** Returns the first matching status line without its marker, or "" if none has arrived. */
    private static String answer(String all, String marker, String what) {
        String completeLines = all.substring(0, all.lastIndexOf('\n') + 1);
        return completeLines
                .lines()
                .filter(line -> line.startsWith(marker + " " + what) || line.startsWith(marker + " " + FAIL))
                .findFirst()
                .map(line -> line.substring(marker.length() + 1))
                .orElse("");
    }

    private String checked(String answer, String what) throws Failure {
        if (answer.startsWith(FAIL)) {
            throw failed(answer.substring(FAIL.length()));
        }
        return answer.substring(what.length());
    }

    private Failure lost(String why) {
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        "lost the connection to %s; %s is either unchanged or fully replaced"
                                .formatted(hostConnection.target().name(), upload.target()))
                .why(why);
    }

    private Failure failed(String why) {
        return Failure.of(
                        Failure.Kind.FAILED,
                        "cannot upload %s to %s"
                                .formatted(
                                        upload.target(), hostConnection.target().name()))
                .why(why)
                .help(help(why));
    }

    /** Suggests a fix for an error from the host, or returns "" if the error is self-explanatory. */
    private String help(String why) {
        if (why.contains("No space left")) {
            return "free some disk space on the host; the old file is unchanged";
        }
        if (why.contains("resource busy")) {
            return "the path is a mount point: write to the source that `findmnt %s` shows, or unmount it"
                    .formatted(upload.target());
        }
        return why.contains("Permission denied") || why.contains("not permitted")
                ? "check `become` and `become_user`"
                : "";
    }
}
