package dev.rappel.engine.ssh.transport;

import java.io.IOException;
import java.io.InputStream;

/** The standard streams of a command that runs on a {@link Connection}. */
public interface CommandChannel {
    InputStream stdout();

    InputStream stderr();

    /** Returns a builder for threads that may block while they read the output. */
    Thread.Builder readerThreads();

    /** Returns how many bytes can be written without blocking. */
    long window();

    /** Writes to stdin and flushes it. */
    void write(byte[] bytes, int offset, int length) throws IOException;

    void closeInput() throws IOException;

    boolean isOpen();

    /** Sends SIGTERM and SIGKILL to the command, but not to its children. */
    void kill() throws IOException;

    /** Releases the channel. May block while the command is running. */
    void close() throws IOException;
}
