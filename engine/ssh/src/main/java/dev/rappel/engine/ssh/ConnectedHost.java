package dev.rappel.engine.ssh;

import dev.rappel.engine.host.FileStatusBatch;
import dev.rappel.engine.host.Observations;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.OutputListener;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Silences;
import dev.rappel.engine.module.Step;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Access to a connected host as a specific user. */
final class ConnectedHost implements HostAccess {
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_READ_BYTES = 512 * 1024 * 1024;

    /** A prefetched answer only has to last until the caller asks for it. */
    private static final Duration PREFETCH_LIFETIME = Duration.ofSeconds(1);

    private static final int MAX_PREFETCH_BYTES = 1 << 20;

    private final HostConnection hostConnection;
    private final RunAs runAs;
    private final UploadPriority priority;
    private volatile Map<Step, List<Script>> followUps = Map.of();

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
        return reply(
                switch (script.impact()) {
                    case Script.Impact.None _ -> {
                        Optional<ScriptOutput> known = prefetched(answers(), script);
                        yield known.isPresent() ? known.get() : execute(script);
                    }
                    case Script.Impact.Shared shared -> shared(script, shared.age());
                    case Script.Impact.Any _ -> change(script);
                });
    }

    private ScriptOutput shared(Script script, Duration lifetime) throws Failure, InterruptedException {
        Observations.Answers answers = answers();
        ScriptOutput output = answers.share(question(script), lifetime, () -> execute(script));
        if (output.status() != 0) {
            answers.remove(question(script));
        }
        return output;
    }

    @Override
    public void prefetchAfter(Step step, List<Script> scripts) {
        followUps = scripts.isEmpty() ? Map.of() : Map.of(step, scripts);
    }

    private ScriptOutput change(Script script) throws Failure, InterruptedException {
        List<Script> queries = followUps.getOrDefault(new Step.Run(script), List.of()).stream()
                // The status of a batch's files is looked up before its first script, and so before the change.
                .filter(query -> isReadOnly(query) && !query.text().contains(FileStatusBatch.VARIABLE))
                .toList();
        List<ScriptOutput> outputs = new ArrayList<>();
        try {
            var _ = changing(() ->
                    execute(Stream.concat(Stream.of(script), queries.stream()).toList(), outputs));
        } catch (Failure failure) {
            if (outputs.isEmpty()) {
                throw failure;
            }
            // Only a query has failed. It fails again when it is asked.
        }
        keep(answers(), queries, outputs.subList(1, outputs.size()));
        return outputs.getFirst();
    }

    private static boolean isReadOnly(Script script) {
        return !(script.impact() instanceof Script.Impact.Any);
    }

    private void keep(Observations.Answers answers, List<Script> scripts, List<ScriptOutput> outputs) {
        for (int i = 0; i < outputs.size(); i++) {
            answers.put(question(scripts.get(i)), outputs.get(i));
        }
    }

    private <T> T changing(Parallel.Piece<T> work) throws Failure, InterruptedException {
        hostConnection.observations().changed(name());
        try {
            return work.run();
        } finally {
            hostConnection.observations().changed(name());
        }
    }

    private Observations.Answers answers() {
        return hostConnection.observations().about(name());
    }

    private Object question(Script script) {
        return List.of(runAs, script.impact() instanceof Script.Impact.Shared shared ? shared.question() : script);
    }

    private Optional<ScriptOutput> prefetched(Observations.Answers answers, Script script) {
        Duration lifetime = script.impact() instanceof Script.Impact.Shared shared ? shared.age() : PREFETCH_LIFETIME;
        return answers.find(question(script), lifetime, ScriptOutput.class);
    }

    @Override
    public void prefetch(List<Script> scripts, List<String> files) throws Failure, InterruptedException {
        Observations.Answers answers = answers();
        List<Script> wanted = Stream.concat(
                        scripts.stream(), files.stream().map(file -> head(file, MAX_PREFETCH_BYTES)))
                .distinct()
                .filter(ConnectedHost::isReadOnly)
                .toList();
        Predicate<Script> missing = script -> prefetched(answers, script).isEmpty();
        if (wanted.stream().anyMatch(missing)) {
            // An answer of an earlier prefetch could expire during this one, and would then cost its own round trip.
            List<Script> batch = wanted.stream()
                    .filter(missing.or(script -> script.impact() instanceof Script.Impact.None))
                    .toList();
            keep(answers, batch, execute(batch, new ArrayList<>()));
        }
    }

    @Override
    public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask) throws Failure, InterruptedException {
        return hostConnection.observations().share(runAs, question, lifetime, ask);
    }

    @Override
    public Silences silences() {
        return hostConnection.observations().silences();
    }

    @Override
    public void logInAgain() throws Failure, InterruptedException {
        hostConnection.logInAgain();
    }

    @Override
    public void expireObservations() {
        hostConnection.observations().expire();
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        HostAccess.super.pause(time);
        expireObservations();
    }

    @Override
    public ScriptResult run(Script script, OutputListener listener) throws Failure, InterruptedException {
        return changing(() -> {
            List<ScriptOutput> one = new ArrayList<>();
            hostConnection.run(runAs, List.of(script), RemoteShell.MAX_OUTPUT_BYTES, Optional.of(listener), one::add);
            return reply(one.getFirst());
        });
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

    private ScriptOutput execute(Script script) throws Failure, InterruptedException {
        return hostConnection.run(runAs, script, RemoteShell.MAX_OUTPUT_BYTES);
    }

    /** @param outputs receives each output as it arrives, and is returned */
    private List<ScriptOutput> execute(List<Script> scripts, List<ScriptOutput> outputs)
            throws Failure, InterruptedException {
        hostConnection.run(runAs, scripts, RemoteShell.MAX_OUTPUT_BYTES, Optional.empty(), outputs::add);
        return outputs;
    }

    private static ScriptResult reply(ScriptOutput output) {
        return new ScriptResult(output.status(), output.outText(), output.errText());
    }

    @Override
    public ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        return changing(() -> RemotePipe.run(hostConnection.connection(), runAs, commandLine, peer, deadline));
    }

    @Override
    public void upload(Upload upload) throws Failure, InterruptedException {
        var _ = changing(() -> {
            new FileUpload(hostConnection, runAs, upload, priority).run();
            return upload;
        });
    }

    @Override
    public Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException {
        if (limit < 0 || limit > MAX_READ_BYTES) {
            throw new IllegalArgumentException("cannot read " + limit + " bytes at once");
        }
        Optional<ScriptOutput> known =
                limit > MAX_PREFETCH_BYTES ? Optional.empty() : prefetched(answers(), head(path, MAX_PREFETCH_BYTES));
        ScriptOutput output = known.isPresent()
                ? known.get()
                : hostConnection.run(runAs, head(path, limit), (int) Math.max(RemoteShell.MAX_OUTPUT_BYTES, limit + 1));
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

    /** Reads one extra byte to detect an oversized file, because files in /proc and /sys report a size of 0. */
    private static Script head(String path, long limit) {
        return Script.of("exec head -c \"$2\" -- \"$1\"", READ_TIMEOUT, new Value.Text(path), new Value.Int(limit + 1))
                .withImpact(Script.Impact.NONE);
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
    public ByteChannel connectForDownload(String address, int port, Duration deadline)
            throws Failure, InterruptedException {
        return hostConnection.connection() instanceof SshConnection ssh
                ? TunnelChannel.openForDownload(ssh, address, port, deadline)
                : connect(address, port, deadline);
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
