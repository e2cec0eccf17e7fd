package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Forwards every method of {@link HostAccess}, so that a view of a host overrides only what it changes. */
public abstract class ForwardingHost implements HostAccess {
    private final HostAccess delegate;

    protected ForwardingHost(HostAccess delegate) {
        this.delegate = delegate;
    }

    /** Returns the target of the methods that need the connection to the host. */
    protected HostAccess connected() throws Failure, InterruptedException {
        return delegate;
    }

    @Override
    public String name() {
        return delegate.name();
    }

    @Override
    public boolean isLocal() throws Failure, InterruptedException {
        return connected().isLocal();
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        return connected().run(script);
    }

    @Override
    public ScriptResult run(Script script, OutputListener listener) throws Failure, InterruptedException {
        return connected().run(script, listener);
    }

    @Override
    public ScriptResult runShowingOutput(Script script) throws Failure, InterruptedException {
        return connected().runShowingOutput(script);
    }

    @Override
    public void observeAll(List<Script> scripts, Consumer<ScriptResult> replies) throws Failure, InterruptedException {
        connected().observeAll(scripts, replies);
    }

    @Override
    public void prefetch(List<Script> scripts, List<String> files) throws Failure, InterruptedException {
        connected().prefetch(scripts, files);
    }

    @Override
    public void prefetchAfter(Step step, List<Script> scripts) {
        delegate.prefetchAfter(step, scripts);
    }

    @Override
    public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask) throws Failure, InterruptedException {
        return delegate.share(question, lifetime, ask);
    }

    @Override
    public Silences silences() {
        return delegate.silences();
    }

    @Override
    public void expireObservations() {
        delegate.expireObservations();
    }

    @Override
    public void logInAgain() throws Failure, InterruptedException {
        connected().logInAgain();
    }

    @Override
    public ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        return connected().pipe(commandLine, peer, deadline);
    }

    @Override
    public void upload(Upload upload) throws Failure, InterruptedException {
        connected().upload(upload);
    }

    @Override
    public Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException {
        return connected().read(path, limit);
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure, InterruptedException {
        return connected().connect(address, port, deadline);
    }

    @Override
    public ByteChannel connectForDownload(String address, int port, Duration deadline)
            throws Failure, InterruptedException {
        return connected().connectForDownload(address, port, deadline);
    }

    @Override
    public ConnectionCache connectionCache() throws Failure, InterruptedException {
        return connected().connectionCache();
    }

    @Override
    public List<HostAccess> partitionHosts() {
        return delegate.partitionHosts();
    }

    @Override
    public boolean isPending(String host) {
        return delegate.isPending(host);
    }

    @Override
    public HostAccess excludedHost(String name, Duration connectTimeout) throws Failure, InterruptedException {
        return delegate.excludedHost(name, connectTimeout);
    }

    @Override
    public List<String> unreachableHosts() {
        return delegate.unreachableHosts();
    }

    @Override
    public boolean isPlanning() {
        return delegate.isPlanning();
    }

    @Override
    public void extendVerdict(Duration queryTime) {
        delegate.extendVerdict(queryTime);
    }

    @Override
    public void reportProgress(String what) {
        delegate.reportProgress(what);
    }

    @Override
    public void reportOutcome(String what) {
        delegate.reportOutcome(what);
    }

    @Override
    public void reportNote(Note note) {
        delegate.reportNote(note);
    }

    @Override
    public boolean proceedsDespite(Hazard hazard) throws Failure {
        return delegate.proceedsDespite(hazard);
    }

    @Override
    public void checkInterruptedMembers() throws Failure, InterruptedException {
        delegate.checkInterruptedMembers();
    }

    @Override
    public boolean interruptsMembers() {
        return delegate.interruptsMembers();
    }

    @Override
    public void startBackground(String name, Supplier<BackgroundTask> start) throws Failure {
        delegate.startBackground(name, start);
    }

    @Override
    public <T> T runScoped(Object key, Class<T> type, Supplier<T> create) {
        return delegate.runScoped(key, type, create);
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        delegate.pause(time);
    }

    @Override
    public Duration monotonicTime() {
        return delegate.monotonicTime();
    }

    @Override
    public Optional<String> ask(String question, Optional<Duration> deadline) throws Failure, InterruptedException {
        return delegate.ask(question, deadline);
    }
}
