package dev.rappel.ansible.bridge;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A fork of the {@link AnsibleProcess}, which serves one request at a time until it is closed.
 *
 * <p>Each message is one line of JSON. A request names a Python function in {@code call}; its other fields are the
 * keyword arguments. The worker replies with {@code result} or {@code error}. Before that it may send any number of
 * messages with {@code ask}, each of which gets one line as its answer.
 */
public final class AnsibleWorker implements AutoCloseable {
    private static final ObjectMapper JSON = new JsonMapper(JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE) // The modulus of an RSA key is a number.
                    .build())
            .build());

    private final SocketChannel channel;
    private final BufferedReader input;
    private final OutputStream output;
    private volatile Optional<ProcessHandle> process = Optional.empty();
    private volatile boolean timedOut;

    /** Answers what a worker asks while it serves a request. */
    @FunctionalInterface
    public interface Responder {
        /** For a request that asks nothing. */
        Responder NONE = question -> {
            throw new IllegalStateException("unexpected question: " + question.path("ask"));
        };

        JsonNode answer(JsonNode question) throws Failure, InterruptedException;
    }

    /** Why a request failed. */
    public enum Reason implements Failure.Reason {
        /** The Python function raised an exception. The worker can still be used. */
        RAISED,
        /** The worker has been killed at the request's timeout. */
        TIMED_OUT
    }

    private AnsibleWorker(SocketChannel channel) {
        this.channel = channel;
        this.input = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        this.output = Channels.newOutputStream(channel);
    }

    /** @param setup the first request, which returns the worker's process ID */
    static AnsibleWorker connect(Path socket, ObjectNode setup) throws Failure, InterruptedException {
        AnsibleWorker worker;
        try {
            worker = new AnsibleWorker(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
        } catch (IOException e) {
            throw lost(e);
        }
        try {
            worker.process = ProcessHandle.of(
                    worker.call(setup, AnsibleBridge.LOAD_TIMEOUT).asLong(0));
            return worker;
        } catch (Failure e) {
            worker.close();
            throw e;
        }
    }

    /** Creates a request for a function of the Python resources, such as {@code rappel_tasks.run}. */
    public static ObjectNode request(String function) {
        return JsonNodeFactory.instance.objectNode().put("call", function);
    }

    public JsonNode call(ObjectNode request, Duration timeout) throws Failure, InterruptedException {
        return call(request, timeout, Responder.NONE);
    }

    /** Returns the function's result. A request that does not get its reply kills the worker and its children. */
    public JsonNode call(ObjectNode request, Duration timeout, Responder responder)
            throws Failure, InterruptedException {
        Thread watchdog = Threads.start("ansible-timeout", () -> killAfter(timeout));
        JsonNode reply = null;
        try {
            JsonNode message = exchange(request);
            while (message.has("ask")) {
                message = exchange(responder.answer(message));
            }
            reply = message;
        } catch (IOException e) {
            throw timedOut
                    ? Failure.of(Failure.Kind.FAILED, "Ansible did not finish within " + DurationText.print(timeout))
                            .reason(Reason.TIMED_OUT)
                    : lost(e);
        } finally {
            watchdog.interrupt();
            if (reply == null) {
                kill();
            }
        }
        if (reply.has("error")) {
            throw Failure.of(Failure.Kind.FAILED, reply.path("error").asString(""))
                    .reason(Reason.RAISED);
        }
        return reply.path("result");
    }

    private JsonNode exchange(JsonNode message) throws IOException {
        output.write(JSON.writeValueAsBytes(message));
        output.write('\n');
        String line = input.readLine();
        if (line == null) {
            throw new EOFException("the worker exited");
        }
        try {
            return JSON.readTree(line);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    private static Failure lost(IOException cause) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return Failure.of(Failure.Kind.FAILED, "lost the connection to the Ansible process")
                .because(cause);
    }

    private void killAfter(Duration timeout) {
        try {
            Thread.sleep(timeout);
            timedOut = true;
            kill();
        } catch (InterruptedException _) {
            // The reply has arrived.
        }
    }

    private void kill() {
        process.ifPresent(worker -> {
            List<ProcessHandle> children = worker.descendants().toList();
            worker.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        });
        close();
    }

    /** Whether the worker can serve another request. */
    boolean isOpen() {
        return channel.isOpen() && process.filter(ProcessHandle::isAlive).isPresent();
    }

    /** Makes the worker exit. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // The worker exits with its parent at the latest.
        }
    }
}
