package dev.rappel.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.Charset;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Wraps standard output and records any write error. */
public final class StandardOutput extends OutputStream {
    private static final String BROKEN_PIPE = "Broken pipe";

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private @Nullable IOException writeError;

    private final SignalHandling signals;

    public StandardOutput(SignalHandling signals) {
        this.signals = signals;
    }

    /** Returns a writer in the encoding of standard output. */
    public PrintWriter writer() {
        Charset charset = Charset.forName(System.getProperty("stdout.encoding", "UTF-8"));
        return new PrintWriter(new OutputStreamWriter(this, charset), true);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int count) throws IOException {
        if (writeError != null && !signals.isStopRequested()) {
            throw writeError;
        }
        try {
            out.write(bytes, from, count);
        } catch (IOException e) {
            // Ctrl-C also kills a program such as tee, but the operator must see how the run has ended.
            if (signals.isStopRequested()) {
                TerminalInput.write(bytes, from, count);
                return;
            }
            writeError = e;
            throw e;
        }
    }

    /** Returns the message of the write error, if any. A broken pipe is not an error. */
    public synchronized Optional<String> errorMessage() {
        return Optional.ofNullable(writeError)
                .map(e -> String.valueOf(e.getMessage()))
                .filter(why -> !why.equals(brokenPipeMessage()));
    }

    /** Java reports EPIPE only as text in the user's language, so this provokes one to compare with. */
    private static String brokenPipeMessage() {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
            }
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), BROKEN_PIPE);
        }
        return BROKEN_PIPE;
    }
}
