package dev.rappel.engine.ssh;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.OutputListener;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.ssh.shell.RemotePipe;
import dev.rappel.engine.ssh.shell.RemoteShell;
import dev.rappel.engine.ssh.shell.ScriptOutput;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.ssh.transport.SshConnection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Access to a connected host as a specific user. */
final class ConnectedHost implements HostAccess {
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_READ_BYTES = 512 * 1024 * 1024;

    private final HostConnection hostConnection;
    private final RunAs runAs;
    private final UploadPriority priority;

    /** @param priority the upload scheduler that all hosts of the run share */
    ConnectedHost(HostConnection hostConnection, RunAs runAs, UploadPriority priority) {
        this.hostConnection = hostConnection;
        this.runAs = runAs;
        this.priority = priority;
    }

    @Override
    public String name() {
        return hostConnection.target().name();
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        return switch (script.impact()) {
            case Script.Impact.None _ -> reply(script);
            case Script.Impact.Shared shared -> hostConnection.observations().of(runAs, shared, () -> reply(script));
            case Script.Impact.Any _ -> {
                hostConnection.observations().invalidate();
                try {
                    yield reply(script);
                } finally {
                    hostConnection.observations().invalidate();
                }
            }
        };
    }

    @Override
    public ScriptResult run(Script script, OutputListener listener) throws Failure, InterruptedException {
        List<ScriptOutput> one = new ArrayList<>();
        hostConnection.observations().invalidate();
        try {
            hostConnection.run(runAs, List.of(script), RemoteShell.MAX_OUTPUT_BYTES, Optional.of(listener), one::add);
        } finally {
            hostConnection.observations().invalidate();
        }
        return reply(one.getFirst());
    }

    @Override
    public void observeAll(List<Script> scripts, Consumer<ScriptResult> replies) throws Failure, InterruptedException {
        if (!scripts.isEmpty()) {
            hostConnection.run(
                    runAs,
                    scripts,
                    RemoteShell.MAX_OUTPUT_BYTES,
                    Optional.empty(),
                    output -> replies.accept(reply(output)));
        }
    }

    private ScriptResult reply(Script script) throws Failure, InterruptedException {
        return reply(hostConnection.run(runAs, script, RemoteShell.MAX_OUTPUT_BYTES));
    }

    private static ScriptResult reply(ScriptOutput output) {
        return new ScriptResult(output.status(), output.outText(), output.errText());
    }

    @Override
    public ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        hostConnection.observations().invalidate();
        try {
            return RemotePipe.run(hostConnection.connection(), runAs, commandLine, peer, deadline);
        } finally {
            hostConnection.observations().invalidate();
        }
    }

    @Override
    public void upload(Upload upload) throws Failure, InterruptedException {
        hostConnection.observations().invalidate();
        try {
            new FileUpload(hostConnection, runAs, upload, priority).run();
        } finally {
            hostConnection.observations().invalidate();
        }
    }

    @Override
    public Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException {
        if (limit < 0 || limit > MAX_READ_BYTES) {
            throw new IllegalArgumentException("cannot read " + limit + " bytes at once");
        }
        // Read one extra byte to detect an oversized file. Checking the size first would not work:
        // files in
        // /proc and /sys report 0.
        ScriptOutput output = hostConnection.run(
                runAs,
                Script.of(
                        "exec head -c \"$2\" -- \"$1\"", READ_TIMEOUT, new Value.Text(path), new Value.Int(limit + 1)),
                (int) Math.max(RemoteShell.MAX_OUTPUT_BYTES, limit + 1));
        if (output.status() == 0) {
            if (output.out().length > limit) {
                throw readFailure(path).why("the file exceeds the limit of %d bytes".formatted(limit));
            }
            return Optional.of(output.out());
        }
        String error = String.join(" ", ShellQuoting.lastLines(output.errText(), 1));
        if (error.endsWith("No such file or directory") || error.endsWith("Not a directory")) {
            return Optional.empty();
        }
        throw readFailure(path).why(error);
    }

    private Failure readFailure(String path) {
        return Failure.of(Failure.Kind.FAILED, "cannot read %s on %s".formatted(path, name()));
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure, InterruptedException {
        return hostConnection.connection() instanceof SshConnection ssh
                ? TunnelChannel.open(ssh, address, port, deadline)
                : LocalSocket.open(name(), address, port, deadline);
    }

    @Override
    public boolean isLocal() {
        return hostConnection.target().isLocal();
    }

    @Override
    public ConnectionCache connectionCache() {
        return hostConnection.connectionCache(runAs);
    }
}
