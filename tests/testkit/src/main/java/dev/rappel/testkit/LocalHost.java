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
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** This machine as a host: scripts run in a real sh, files are put in place by rename. */
public class LocalHost implements HostAccess {
    private final List<Script> scripts = new CopyOnWriteArrayList<>();
    private final ConnectionCache kept = new ConnectionCache();
    private final Optional<Path> notes;

    public LocalHost() {
        notes = Optional.empty();
    }

    /** With a folder of the test's in the place of root's for old files and the like. */
    public LocalHost(Path notes) {
        this.notes = Optional.of(notes);
    }

    /** All scripts that were run, oldest first. */
    public List<Script> scripts() {
        return List.copyOf(scripts);
    }

    @Override
    public String name() {
        return "here";
    }

    @Override
    public ScriptResult run(Script script) throws InterruptedException {
        scripts.add(script);
        String text = notes.map(n -> script.text().replace("/var/lib/rappel", n.toString()))
                .orElse(script.text());
        // The umask of Rappel's shells, not the developer's.
        List<String> command = new ArrayList<>(List.of("sh", "-c", "umask 022; " + text, "sh"));
        script.parameters().forEach(p -> command.add(reveal(p)));
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.put("LC_ALL", "C");
        environment.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        script.environment().forEach((name, value) -> environment.put(name, reveal(value)));
        try {
            Path err = Files.createTempFile("err", "");
            builder.redirectError(err.toFile());
            Process process = builder.start();
            process.getOutputStream().close();
            byte[] out = process.getInputStream().readAllBytes();
            if (!process.waitFor(script.deadline().toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
            String errors = Files.readString(err, StandardCharsets.UTF_8);
            Files.delete(err);
            return new ScriptResult(process.exitValue(), new String(out, StandardCharsets.UTF_8), errors);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String reveal(Value value) {
        Value open = value instanceof Value.Secret hidden ? hidden.reveal() : value;
        return open instanceof Value.Scalar scalar ? scalar.written() : "";
    }

    @Override
    public void upload(Upload upload) throws InterruptedException {
        Path target = Path.of(upload.target());
        Path part = target.resolveSibling(".part");
        try {
            switch (upload.content()) {
                case FileContent.Local(Path file, var _, var _) ->
                    Files.copy(file, part, StandardCopyOption.REPLACE_EXISTING);
                case FileContent.Inline(Value text, var _, var _) -> Files.writeString(part, reveal(text));
            }
            if (upload.owner().isPresent()) {
                run(Script.of(
                        "chown -- \"$1\" \"$2\"",
                        Duration.ofSeconds(20),
                        new Value.Text(upload.owner().get()),
                        new Value.Text(part.toString())));
            }
            Files.setAttribute(part, "unix:mode", Integer.parseInt(upload.mode(), 8));
            Files.move(part, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<byte[]> read(String path, long limit) {
        try {
            return Files.exists(Path.of(path)) ? Optional.of(Files.readAllBytes(Path.of(path))) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ConnectionCache connectionCache() {
        return kept;
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
        try {
            return SocketChannel.open(new InetSocketAddress(address, port));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot connect to port " + port)
                    .reason(e instanceof ConnectException ? PortReason.CONNECTION_REFUSED : Failure.Reason.UNKNOWN)
                    .why(String.valueOf(e.getMessage()));
        }
    }
}
