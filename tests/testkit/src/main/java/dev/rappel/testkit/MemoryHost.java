package dev.rappel.testkit;

import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A host that exists only in memory. It has text files but no shell: a test answers each script with a {@link Handler}.
 * Any other script exits with status 127. Pauses advance its clock and take no real time.
 */
public final class MemoryHost implements HostAccess {
    /** Stands in for a script. */
    @FunctionalInterface
    public interface Handler {
        /** @param parameters {@code $1}, {@code $2} and so on, with secrets revealed */
        ScriptResult run(List<String> parameters) throws Failure, InterruptedException;
    }

    private final String name;
    private final Map<String, String> files = new ConcurrentHashMap<>();
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private final ConnectionCache connectionCache = new ConnectionCache();
    private final AtomicLong nanos = new AtomicLong();
    private volatile boolean reachable = true;

    public MemoryHost(String name) {
        this.name = name;
    }

    /** Returns the files by absolute path. The map is live and thread-safe. */
    public Map<String, String> files() {
        return files;
    }

    /** Answers the script with this text, in place of any earlier handler. */
    public void onScript(String text, Handler handler) {
        handlers.put(text, handler);
    }

    public void setReachable(boolean reachable) {
        this.reachable = reachable;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        requireReachable();
        // The engine prepends its own checks to a disruptive script.
        Optional<Map.Entry<String, Handler>> handler = handlers.entrySet().stream()
                .filter(entry ->
                        script.text().equals(entry.getKey()) || script.text().endsWith("\n" + entry.getKey()))
                .max(Comparator.comparingInt(entry -> entry.getKey().length()));
        if (handler.isEmpty()) {
            return new ScriptResult(127, "", "no handler for the script: " + script.text());
        }
        return handler.get()
                .getValue()
                .run(script.parameters().stream().map(LocalHost::reveal).toList());
    }

    @Override
    public void upload(Upload upload) throws Failure {
        requireReachable();
        try {
            files.put(
                    upload.target(),
                    switch (upload.content()) {
                        case FileContent.Local(Path file, var _, var _) ->
                            new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                        case FileContent.Inline(Value text, var _, var _) -> LocalHost.reveal(text);
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<byte[]> read(String path, long limit) throws Failure {
        requireReachable();
        Optional<byte[]> content =
                Optional.ofNullable(files.get(path)).map(text -> text.getBytes(StandardCharsets.UTF_8));
        if (content.isPresent() && content.get().length > limit) {
            throw Failure.of(Failure.Kind.FAILED, path + " is larger than " + limit + " bytes");
        }
        return content;
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
        requireReachable();
        throw Failure.of(Failure.Kind.FAILED, "cannot connect to port " + port).reason(PortReason.CONNECTION_REFUSED);
    }

    @Override
    public ConnectionCache connectionCache() {
        return connectionCache;
    }

    @Override
    public void pause(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Override
    public Duration monotonicTime() {
        return Duration.ofNanos(nanos.get());
    }

    void requireReachable() throws Failure {
        if (!reachable) {
            throw Failure.of(Failure.Kind.UNREACHABLE, name + " is unreachable");
        }
    }
}
