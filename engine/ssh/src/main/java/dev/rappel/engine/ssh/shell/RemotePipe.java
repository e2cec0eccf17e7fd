package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a command on a shell of its own, with its standard input and output connected to a local channel. */
public final class RemotePipe {
    private static final int CHUNK = 64 * 1024;

    private final String host;
    private final RemoteCommand shell;
    private final ByteChannel peer;
    private final Duration deadline;
    private final long end;

    private RemotePipe(String host, RemoteCommand shell, ByteChannel peer, Duration deadline) {
        this.host = host;
        this.shell = shell;
        this.peer = peer;
        this.deadline = deadline;
        this.end = System.nanoTime() + deadline.toNanos();
    }

    /** Returns the command's exit status and standard error. */
    public static ScriptResult run(
            Connection connection, RunAs runAs, String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        String host = connection.target().name();
        String quoted = ShellQuoting.quoted(commandLine);
        RemoteCommand shell;
        try {
            shell = SudoShell.shellForData(connection, runAs);
        } catch (IOException e) {
            throw lost(host).because(e);
        }
        try {
            return new RemotePipe(host, shell, peer, deadline)
                    .run(AuditRecord.ofText(shell, connection.sudo().mask(commandLine)), quoted);
        } finally {
            shell.abandon();
        }
    }

    private ScriptResult run(String record, String quoted) throws Failure, InterruptedException {
        String nonce = SudoShell.nonce();
        // One line, so that the shell has read all of it before the nonce invites the command's input.
        byte[] line = """
            %3$sPATH=$rappel_path; umask "$rappel_umask"; cd -- "$rappel_directory" 2>/dev/null; \
            echo %1$s; /bin/sh -c %2$s; echo "%1$s $?" >&2; exit
            """.formatted(nonce, quoted, record).getBytes(StandardCharsets.UTF_8);
        int _ = shell.send(line, line.length, deadline);
        skipTo((nonce + "\n").getBytes(StandardCharsets.US_ASCII));
        shell.limitPendingOutput();
        Threads.start("pipe", this::copyInput); // Ends when the peer is closed.
        copyOutput();
        boolean _ = await((_, err) -> err.ended() ? true : null);
        Matcher errors = Pattern.compile("(?s)(.*)" + nonce + " (\\d+)\n.*").matcher(shell.rest(true));
        if (!errors.matches()) {
            throw lost(host);
        }
        return new ScriptResult(Integer.parseInt(errors.group(2)), "", errors.group(1));
    }

    /** Drops the output of the shell's startup files, and the mark. */
    private void skipTo(byte[] mark) throws Failure, InterruptedException {
        boolean _ = await((out, _) -> {
            int at = out.find(mark);
            if (at < 0 && !out.ended()) {
                return null;
            }
            out.drop(at < 0 ? out.size() : at + mark.length);
            return true;
        });
    }

    private void copyInput() {
        ByteBuffer buffer = ByteBuffer.allocate(CHUNK);
        try {
            int count;
            do {
                count = readInput(buffer.clear());
            } while (count >= 0 && shell.send(buffer.array(), count, deadline) == count);
            boolean _ = shell.endInput(Duration.ZERO);
        } catch (InterruptedException _) {
            shell.abandon();
        }
    }

    private int readInput(ByteBuffer buffer) {
        try {
            return peer.read(buffer);
        } catch (IOException _) {
            return -1;
        }
    }

    private void copyOutput() throws Failure, InterruptedException {
        for (byte[] chunk = nextOutput(); chunk.length > 0; chunk = nextOutput()) {
            ByteBuffer buffer = ByteBuffer.wrap(chunk);
            try {
                while (buffer.hasRemaining()) {
                    peer.write(buffer);
                }
            } catch (IOException _) {
                // The peer has exited, and reports why. The command ends with its input.
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        }
    }

    /** Returns no bytes at the end of the output. */
    private byte[] nextOutput() throws Failure, InterruptedException {
        return await((out, _) -> {
            byte[] pending = out.all();
            out.drop(pending.length);
            return pending.length > 0 || out.ended() ? pending : null;
        });
    }

    private <T> T await(RemoteCommand.OutputCondition<T> condition) throws Failure, InterruptedException {
        T result = end - System.nanoTime() > 0 ? shell.await(condition, end) : null;
        if (result == null) {
            throw Failure.of(
                    Failure.Kind.FAILED,
                    "the transfer on " + host + " did not finish within " + DurationText.print(deadline));
        }
        return result;
    }

    private static Failure lost(String host) {
        return Failure.of(Failure.Kind.UNREACHABLE, "lost the connection to " + host + " during a transfer");
    }
}
