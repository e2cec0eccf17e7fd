package dev.rappel.cli;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** This machine in the place of a host that is only looked at: scripts run in a plain sh. */
public record ReadOnlyHost(String name, ConnectionCache connectionCache) implements HostAccess {
    /** Every host is this machine. */
    public static Hosts everywhere() {
        return new Hosts() {
            @Override
            public HostAccess to(String host, RunAs privileges) {
                return new ReadOnlyHost(host, new ConnectionCache());
            }

            @Override
            public void lock(String host, String holder) {}
        };
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        List<String> words = new ArrayList<>(List.of("sh", "-c", script.text(), "sh"));
        script.parameters().forEach(p -> words.add(word(p)));
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(words).redirectInput(Path.of("/dev/null").toFile());
            builder.environment().put("LC_ALL", "C");
            script.environment().forEach((key, value) -> builder.environment().put(key, word(value)));
            Process process = builder.start();
            // What a plan asks for fits into the pipe.
            String out = text(process.getInputStream().readAllBytes());
            String err = text(process.getErrorStream().readAllBytes());
            return new ScriptResult(process.waitFor(), out, err);
        } catch (IOException e) {
            throw broken(e);
        }
    }

    private static String word(Value value) {
        return value instanceof Value.Scalar scalar ? scalar.written() : "";
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void upload(Upload upload) {
        throw new AssertionError("a plan changes nothing");
    }

    @Override
    public Optional<byte[]> read(String path, long limit) throws Failure {
        try {
            return Files.exists(Path.of(path)) ? Optional.of(Files.readAllBytes(Path.of(path))) : Optional.empty();
        } catch (IOException e) {
            throw broken(e);
        }
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
        throw Failure.of(Failure.Kind.FAILED, "nothing listens here");
    }

    private static Failure broken(IOException e) {
        return Failure.of(Failure.Kind.FAILED, "this machine did not answer").cause(e);
    }
}
