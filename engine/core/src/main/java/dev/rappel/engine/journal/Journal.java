package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Stores the events of a run as JSON lines, readable only by the owner. The first line carries the {@code format}
 * version.
 */
public abstract sealed class Journal implements AutoCloseable permits FileJournal, Journal.None {
    static final int FORMAT = 5;

    /**
     * Creates a journal.
     *
     * @throws Failure of kind REFUSED if the file exists or cannot be created
     */
    public static Journal create(Path file, KnownSecrets secrets) throws Failure {
        return FileJournal.open(file, secrets);
    }

    /** Returns a journal that stores nothing, for a run that changes no host and so has nothing to roll back. */
    public static Journal none() {
        return new None();
    }

    public abstract Optional<Path> file();

    /** Writes an event without syncing it to disk. */
    abstract void write(Event event);

    /**
     * Syncs all events written so far to disk.
     *
     * @throws Failure of kind FAILED if the sync or an earlier write failed
     */
    abstract void sync(Event last) throws Failure;

    @Override
    public abstract void close();

    static final class None extends Journal {
        @Override
        public Optional<Path> file() {
            return Optional.empty();
        }

        @Override
        void write(Event event) {}

        @Override
        void sync(Event last) {}

        @Override
        public void close() {}
    }
}
