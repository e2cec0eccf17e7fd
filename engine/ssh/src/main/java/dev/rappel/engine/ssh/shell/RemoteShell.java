package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.FileStatusBatch;
import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.OutputListener;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import net.schmizz.sshj.connection.channel.OpenFailException;
import org.jspecify.annotations.Nullable;

/**
 * A long-lived {@code sh} that runs scripts sequentially, each in a subshell. Scripts are sent on
 * stdin, so neither they nor their arguments appear in the process list. Random markers delimit
 * each script's output. Not thread-safe.
 */
public final class RemoteShell {
    /** The maximum bytes that a script may write to each of stdout and stderr. */
    public static final int MAX_OUTPUT_BYTES = 16 * 1024 * 1024;

    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);

    /** Scripts of at least this length are cached in the shell instead of being resent. */
    private static final int MIN_CACHED_LENGTH = 200;

    private static final String LEAVE_SESSION = ShellResource.compact(RemoteShell.class, "leave-session.sh");

    private volatile Connection connection;
    private final RunAs runAs;
    private final RemoteCommand exec;
    private final String nonce;
    private final ShellProcessId process;
    private final Map<String, String> cachedScripts = new HashMap<>();
    private final AuditRecord audit;
    private int count;
    private boolean usable = true;
    private boolean isKiller;
    private boolean unfinished;
    private boolean locksCommands;

    /** Shell code to send before the next script. */
    private String setup = "";

    private RemoteShell(Connection connection, RunAs runAs, RemoteCommand exec, String nonce, ShellProcessId process) {
        this.connection = connection;
        this.runAs = runAs;
        this.exec = exec;
        this.nonce = nonce;
        this.process = process;
        this.audit = new AuditRecord(exec, connection.sudo());
    }

    /** Opens a shell whose input and output sudo may record. */
    public static RemoteShell open(Connection connection, RunAs runAs) throws Failure, InterruptedException {
        return open(connection, runAs, false);
    }

    /** See {@link SudoShell#shellForData}. */
    public static RemoteShell openForData(Connection connection, RunAs runAs) throws Failure, InterruptedException {
        return open(connection, runAs, true);
    }

    private static RemoteShell open(Connection connection, RunAs runAs, boolean forData)
            throws Failure, InterruptedException {
        RemoteCommand exec;
        try {
            exec = forData ? SudoShell.shellForData(connection, runAs) : SudoShell.shell(connection, runAs);
        } catch (IOException e) {
            // A refused channel does not mean that the connection is lost.
            throw noShell(connection)
                    .why(String.valueOf(e.getMessage()))
                    .cause(e instanceof OpenFailException ? e : new BrokeWhileOpening(e));
        }
        String nonce = SudoShell.nonce();
        byte[] begin = """
            %s
            echo '
            %s hello' $self; unset self
            """.formatted(ShellProcessId.IDENTIFY_SCRIPT, nonce).getBytes(StandardCharsets.UTF_8);
        boolean open = false;
        try {
            int _ = exec.send(begin, begin.length, OPEN_TIMEOUT);
            byte[] hello = ("\n" + nonce + " hello ").getBytes(StandardCharsets.US_ASCII);
            String words = exec.await(
                    (out, err) -> {
                        int at = out.find(hello);
                        int end = at < 0 ? -1 : out.lineEnd(at + hello.length);
                        if (end >= 0) {
                            byte[] word = out.copy(at + hello.length, end);
                            out.drop(end + 1);
                            return new String(word, StandardCharsets.US_ASCII);
                        }
                        return out.ended() && err.ended() ? "" : null;
                    },
                    System.nanoTime() + OPEN_TIMEOUT.toNanos());
            Optional<ShellProcessId> process = ShellProcessId.of(words == null ? "" : words);
            if (process.isEmpty()) {
                String why = exec.broken()
                        ? "the connection was lost"
                        : words == null
                                ? "/bin/sh did not respond within " + OPEN_TIMEOUT.toSeconds() + " s"
                                : "/bin/sh could not be started";
                Failure failure = noShell(connection)
                        .why(why)
                        .evidence(ShellQuoting.lastLines(exec.rest(false) + exec.rest(true), 5));
                throw exec.broken() ? failure.cause(new BrokeWhileOpening(null)) : failure;
            }
            open = true;
            return new RemoteShell(connection, runAs, exec, nonce, process.get());
        } finally {
            if (!open) {
                exec.abandon();
            }
        }
    }

    /** Whether opening a shell failed because the connection was lost at that moment. */
    public static boolean isConnectionLoss(Failure failure) {
        return failure.getCause() instanceof BrokeWhileOpening;
    }

    private static final class BrokeWhileOpening extends Exception {
        private static final long serialVersionUID = 1L;

        BrokeWhileOpening(@Nullable IOException how) {
            super("the connection was lost while opening a shell", how);
        }
    }

    private static Failure noShell(Connection connection) {
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        "cannot open a shell on %s as %s"
                                .formatted(connection.target().name(), connection.user()))
                .help("try: " + connection.commandPrefix() + "/bin/sh -c id");
    }

    /** Whether this shell can run another script. */
    public boolean usable() {
        return usable && isOpen();
    }

    /** Whether the shell's process is still there. May be called while another thread runs a script. */
    public boolean isOpen() {
        return connection.isAlive() && !exec.ended();
    }

    ShellProcessId process() {
        return process;
    }

    public RunAs privileges() {
        return runAs;
    }

    public Connection connection() {
        return connection;
    }

    /** Assigns an idle shell on the control machine to another name of that machine. */
    public void lendTo(Connection borrower) {
        connection = borrower;
    }

    /** Returns the shell's process if a script did not finish and may still be running. */
    public Optional<ShellProcessId> unfinished() {
        return unfinished ? Optional.of(process) : Optional.empty();
    }

    /**
     * Prepares the shell for scripts that modify a host which this run has locked. They get a {@link CommandLock},
     * unless they run as root on an unrestricted host, where every process can be seen and killed.
     */
    public void prepareForChanges(Set<ProcessRestriction> restrictions) {
        boolean root = SudoShell.isRoot(connection, runAs);
        if (locksCommands || (root && restrictions.isEmpty())) {
            return;
        }
        locksCommands = true;
        setup = CommandLock.FUNCTIONS;
        if (root) {
            // LVM's tools would warn about the inherited descriptor.
            setup += "export LVM_SUPPRESS_FD_WARNINGS=1\n";
            if (restrictions.contains(ProcessRestriction.KILLED_AT_LOGOUT)) {
                setup += LEAVE_SESSION;
            }
        }
    }

    public void close() {
        usable = false;
        exec.finish();
    }

    /**
     * Runs a script.
     *
     * @param maxOutput the output limit per stream, in bytes
     */
    public ScriptOutput run(Script script, int maxOutput) throws Failure, InterruptedException {
        List<ScriptOutput> one = new ArrayList<>();
        run(List.of(script), maxOutput, Optional.empty(), one::add);
        return one.getFirst();
    }

    /**
     * Runs scripts in order. They are sent together, so the batch costs one round trip.
     *
     * @param maxOutput the output limit per script and stream, in bytes
     * @param listener receives the lines of output as they arrive
     * @param outputs receives each script's output as soon as it exits
     */
    public void run(
            List<Script> scripts, int maxOutput, Optional<OutputListener> listener, Consumer<ScriptOutput> outputs)
            throws Failure, InterruptedException {
        StringBuilder text = new StringBuilder(setup);
        List<ScriptOutputParser> frames = new ArrayList<>();
        begin(text);
        String files = FileStatusBatch.prelude(scripts);
        text.append(files);
        for (Script script : scripts) {
            frames.add(frame(script, maxOutput, frames.size() + 1 == scripts.size(), text));
        }
        listener.ifPresent(lines -> frames.forEach(frame -> frame.follow(lines)));
        if (!files.isEmpty()) {
            // Later scripts may modify these files.
            text.append("unset ").append(FileStatusBatch.VARIABLE).append('\n');
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        Script current = scripts.getFirst();
        long deadline = System.nanoTime() + limitOf(current).toNanos();
        setup = "";
        usable = false;
        unfinished = true;
        try {
            int sent = exec.send(bytes, bytes.length, limitOf(current));
            if (sent < bytes.length && !exec.ended()) {
                throw timedOut(current);
            }
            for (int i = 0; i < frames.size(); i++) {
                current = scripts.get(i);
                ScriptOutput output = await(frames.get(i), deadline);
                if (output == null) {
                    throw timedOut(current);
                }
                outputs.accept(output);
                if (i + 1 < scripts.size()) {
                    deadline = System.nanoTime() + limitOf(scripts.get(i + 1)).toNanos();
                }
            }
            usable = true;
            unfinished = false;
        } catch (InterruptedException e) {
            killUninterrupted();
            throw e;
        } catch (ScriptOutputParser.OutputTooLarge e) {
            exec.discardOutput();
            boolean _ = kill();
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "a script on %s printed more than %d MiB"
                                    .formatted(connection.target().name(), maxOutput >> 20))
                    .why("it was killed" + ShellQuoting.commandSuffix(current.text()))
                    .help("reduce its output, or redirect it to a file");
        } catch (ScriptOutputParser.Ended e) {
            // A host kills a fenced script itself if the run is not there at the deadline.
            throw System.nanoTime() - deadline > 0 && !exec.broken() && connection.isAlive()
                    ? timedOut(current)
                    : ended(current);
        } finally {
            if (!usable) {
                exec.abandon();
            }
        }
    }

    /** Keeps the channel busy meanwhile, because sshd's {@code ChannelTimeout} closes a silent one. */
    private @Nullable ScriptOutput await(ScriptOutputParser frame, long deadline) throws InterruptedException {
        while (deadline - System.nanoTime() > MAX_SILENCE.toNanos()) {
            ScriptOutput output = exec.await(frame, System.nanoTime() + MAX_SILENCE.toNanos());
            if (output != null) {
                return output;
            }
            // The shell reads the empty line after the scripts, which have no access to its input.
            int _ = exec.send(new byte[] {'\n'}, 1, Duration.ZERO);
        }
        return exec.await(frame, deadline);
    }

    /** Appends commands that print the next script's start marker on stdout and stderr. */
    private void begin(StringBuilder text) {
        String echo = "echo '" + mark(count + 1, "begin") + "'";
        text.append(echo).append("; ").append(echo).append(" >&2\n");
    }

    private String mark(int script, String what) {
        return "\n" + nonce + " " + script + " " + what;
    }

    /**
     * Appends a script and its end marker. The next script's start marker is printed by the same
     * {@code echo}, because every write becomes a separate packet.
     */
    private ScriptOutputParser frame(Script script, int maxOutput, boolean last, StringBuilder text) throws Failure {
        String begin = mark(++count, "begin");
        String end = mark(count, "end");
        String next = last ? "" : "\n" + mark(count + 1, "begin");
        String code = code(script.text(), text);
        String subshell = "(\n" + ShellQuoting.body(script, code) + ") </dev/null" + audit.closeDescriptor() + "\n";
        text.append(audit.before(script));
        boolean locked = locksCommands && script.impact() instanceof Script.Impact.Any;
        text.append(locked ? CommandLock.around(subshell, process) : subshell);
        text.append(audit.after());
        text.append("echo '").append(end).append(" '$?'").append(next).append("'; ");
        text.append("echo '").append(end).append(next).append("' >&2\n");
        return new ScriptOutputParser(
                (begin + "\n").getBytes(StandardCharsets.US_ASCII), end.getBytes(StandardCharsets.US_ASCII), maxOutput);
    }

    /**
     * Returns a shell word that expands to the script's text. Most tasks use one of a few long scripts, so long
     * scripts are cached in shell variables and sent only once.
     */
    private String code(String script, StringBuilder text) throws Failure {
        if (script.length() < MIN_CACHED_LENGTH) {
            return ShellQuoting.quoted(script);
        }
        String name = cachedScripts.get(script);
        if (name == null) {
            if (script.contains(Script.ID)) {
                text.append(": \"${").append(Script.ID).append(":=$(id 2>/dev/null)}\"\n");
            }
            if (script.contains("fsync_kind")) {
                // Spares each script that flushes a file this process; see durable.sh.
                text.append(": \"${fsync_kind:=$(sync --version 2>/dev/null || echo other)}\"\n");
            }
            name = "rappel_text_" + cachedScripts.size();
            text.append(name).append('=').append(ShellQuoting.quoted(script)).append('\n');
            cachedScripts.put(script, name);
        }
        return "\"$" + name + "\"";
    }

    /** Rappel's own queries have a minute, which {@code ansible_timeout} extends for a slow host, as it does a login. */
    private Duration limitOf(Script script) {
        return isQuery(script) ? connection.target().signOnTimeout() : script.deadline();
    }

    private static boolean isQuery(Script script) {
        return script.deadline().equals(SshTarget.SIGN_ON_TIMEOUT) && !(script.impact() instanceof Script.Impact.Any);
    }

    private Failure timedOut(Script script) throws InterruptedException {
        Failure failure = killed(script);
        return isQuery(script)
                ? failure.help((failure.help() + "\nif the host is only slow, allow more time: -e ansible_timeout="
                                + limitOf(script).multipliedBy(3).toSeconds())
                        .strip())
                : failure;
    }

    private Failure killed(Script script) throws InterruptedException {
        String printed = exec.rest(false) + exec.rest(true);
        boolean gone = kill();
        if (!gone && !(script.impact() instanceof Script.Impact.Any)) {
            return Failure.of(Failure.Kind.UNREACHABLE, connection.target().name() + " stopped responding")
                    .why("a read-only command did not finish within %s s".formatted(seconds(limitOf(script))))
                    .help("check the console: the host or one of its disks may be hung");
        }
        return Failure.of(
                        Failure.Kind.FAILED,
                        "a script on %s did not finish within %s s"
                                .formatted(connection.target().name(), seconds(limitOf(script))))
                .reason(CommandLike.Reason.CUT_OFF)
                .why((gone
                                ? "the script was killed, along with its child processes"
                                : "the script could not be killed and may still be running")
                        + ShellQuoting.commandSuffix(script.text()))
                .evidence(ShellQuoting.lastLines(printed, 8).stream()
                        .filter(line -> !line.contains(nonce))
                        .toList());
    }

    private static String seconds(Duration time) {
        return time.toMillis() % 1000 == 0
                ? Long.toString(time.toSeconds())
                : Double.toString(time.toMillis() / 1000.0);
    }

    private Failure ended(Script script) throws InterruptedException {
        // A closed channel does not prove that the script has ended.
        if (!exec.broken() && !isKiller && script.impact() instanceof Script.Impact.Any && !kill()) {
            // The next connection does nothing before it has killed the script.
            connection.close();
        }
        if (exec.broken() || !connection.isAlive()) {
            return Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "lost the connection to %s while a script was running"
                                    .formatted(connection.target().name()))
                    .why("it is not known whether the script finished")
                    .help("check whether the host is up");
        }
        return Failure.of(
                        Failure.Kind.FAILED,
                        "the shell on %s exited while a script was running"
                                .formatted(connection.target().name()))
                .why("it was killed, or sshd has closed its channel; the script may not have finished")
                .evidence(ShellQuoting.lastLines(exec.rest(true), 5));
    }

    private void killUninterrupted() {
        try {
            boolean _ = kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a script that kills another script. If the kill script also hangs, no further kill is attempted. */
    public boolean runKillScript(Script script) throws InterruptedException {
        return killScriptStatus(script).equals(OptionalInt.of(0));
    }

    /** Like {@link #runKillScript}; returns empty if the script did not finish. */
    OptionalInt killScriptStatus(Script script) throws InterruptedException {
        isKiller = true;
        try {
            return OptionalInt.of(run(script, MAX_OUTPUT_BYTES).status());
        } catch (Failure e) {
            return OptionalInt.empty();
        }
    }

    /** Kills the running script and its descendants; returns false if that fails or times out. */
    private boolean kill() throws InterruptedException {
        boolean gone = !isKiller
                && connection.isAlive()
                && ProcessTree.kill(connection, runAs, process) == ProcessTree.Outcome.ENDED;
        unfinished = !gone;
        return gone;
    }
}
