package dev.rappel.engine.fleet;

import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretsFile;
import dev.rappel.engine.text.Failure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The log of a fleet run: {@link FleetEntry} lines that all its shards append to. A shard decides and writes under one
 * lock, on all entries so far, so the first wave and the failure budget hold across shards. Thread-safe.
 *
 * <p>A shard opens the file for each access, under the lock and with {@code O_CREAT}, and reads and writes through that
 * handle. NFS shows the writes of other machines only after an open, and may answer a look-up without {@code O_CREAT}
 * from its cache of missing files.
 */
public final class FleetLog implements AutoCloseable {
    private static final String FILE = "fleet.jsonl";
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(1);

    private final Path directory;
    private final FleetLocks locks;
    private final FleetJson json;
    private final SecretsFile kept;
    private final Reader reader;

    private FleetLog(Path directory, FleetLocks locks, KnownSecrets secrets) {
        this.directory = directory;
        this.locks = locks;
        this.json = new FleetJson(secrets.sealing());
        this.kept = new SecretsFile(file(directory), secrets);
        this.reader = new Reader(file(directory));
    }

    public static Path file(Path directory) {
        return directory.resolve(FILE);
    }

    /**
     * Opens the log in a directory, for working on one shard.
     *
     * @throws Failure of kind LOCKED if another process works on the shard's clusters
     */
    public static FleetLog open(Path directory, Shard shard, KnownSecrets secrets) throws Failure {
        new SecretsFile(file(directory), secrets).load();
        try {
            FleetLocks locks = FleetLocks.open(directory);
            if (!locks.claim(shard)) {
                locks.close();
                throw Failure.of(Failure.Kind.LOCKED, directory.getFileName() + " is still running")
                        .help("follow it with: rappel status " + directory.getFileName());
            }
            return new FleetLog(directory, locks, secrets);
        } catch (IOException e) {
            throw unwritable(directory, e);
        }
    }

    /** Reads a run that this process does not work on; empty if it has not started. */
    public static Optional<RecordedFleet> read(Path directory) throws Failure {
        try {
            Reader reader = new Reader(file(directory));
            Optional<FleetState> state = reader.catchUpUnlocked();
            if (state.isEmpty()) {
                return Optional.empty();
            }
            // A shard that ends between the two reads must not look killed.
            Set<Integer> running =
                    FleetLocks.runningShards(directory, state.get().start().shards());
            return Optional.of(
                    new RecordedFleet(directory, reader.catchUpUnlocked().orElseThrow(), running));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file(directory))
                    .because(e);
        }
    }

    public Path directory() {
        return directory;
    }

    /** Returns the state after the entries of all shards; empty if the run has not started. */
    public Optional<FleetState> state() throws Failure {
        return access(_ -> Optional.empty());
    }

    /** Writes the first entry, unless another shard has done so. */
    public FleetState start(FleetEntry.Started started) throws Failure {
        return append(state -> state.isEmpty() ? Optional.of(started) : Optional.empty());
    }

    public void resume(FleetEntry.Resumed resumed) throws Failure {
        var _ = append(_ -> Optional.of(resumed));
    }

    /** Stores the records that {@code decide} derives from the current state, and returns them. */
    public List<ClusterRecord> update(Instant at, Function<FleetState, List<ClusterRecord>> decide) throws Failure {
        List<ClusterRecord> decided = new ArrayList<>();
        var _ = append(state -> {
            decided.addAll(decide.apply(state.orElseThrow()));
            return decided.isEmpty() ? Optional.empty() : Optional.of(new FleetEntry.Updated(at, decided));
        });
        return decided;
    }

    private FleetState append(Function<Optional<FleetState>, Optional<FleetEntry>> decide) throws Failure {
        return access(decide).orElseThrow();
    }

    private synchronized Optional<FleetState> access(Function<Optional<FleetState>, Optional<FleetEntry>> decide)
            throws Failure {
        // Not a FileChannel, which an interrupt would close.
        try (FileLock _ = locks.lockForWriting(WRITE_TIMEOUT);
                RandomAccessFile file = new RandomAccessFile(file(directory).toFile(), "rw")) {
            Optional<FleetEntry> entry = decide.apply(reader.catchUp(file));
            if (entry.isPresent()) {
                String line = json.write(entry.get()) + "\n";
                kept.keep(line);
                // Drops the incomplete line of a writer that was killed.
                file.setLength(reader.position);
                file.seek(reader.position);
                file.write(line.getBytes(StandardCharsets.UTF_8));
                file.getFD().sync();
                if (reader.position == 0) {
                    DurableFiles.flushName(file(directory));
                }
            }
            return reader.catchUp(file);
        } catch (IOException e) {
            throw unwritable(directory, e);
        }
    }

    private static Failure unwritable(Path directory, IOException e) {
        return Failure.of(Failure.Kind.FAILED, "cannot update " + file(directory))
                .because(e)
                .help("check free space and permissions; a shared volume must support file locks");
    }

    @Override
    public void close() {
        try {
            locks.close();
        } catch (IOException e) {
            // The locks end with the process.
        }
    }

    /** Reads the complete lines that were added since its last call. */
    private static final class Reader {
        private static final int CHUNK_BYTES = 8192;

        private final Path file;
        private Optional<FleetState> state = Optional.empty();
        private long position;
        private int lines;

        Reader(Path file) {
            this.file = file;
        }

        Optional<FleetState> catchUpUnlocked() throws IOException, Failure {
            if (!Files.exists(file)) {
                return state;
            }
            try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "r")) {
                return catchUp(opened);
            }
        }

        Optional<FleetState> catchUp(RandomAccessFile opened) throws IOException, Failure {
            if (opened.length() < position) {
                throw new IOException("it has been truncated or replaced");
            }
            opened.seek(position);
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int count = opened.read(chunk); count >= 0; count = opened.read(chunk)) {
                for (int i = 0; i < count; i++) {
                    line.write(chunk[i]);
                    if (chunk[i] == '\n') {
                        apply(line.toByteArray());
                        line.reset();
                    }
                }
            }
            return state;
        }

        private void apply(byte[] line) throws Failure {
            try {
                FleetEntry entry = FleetJson.read(JsonMapper.shared().readTree(line));
                if (state.isEmpty() && entry instanceof FleetEntry.Started started) {
                    state = Optional.of(new FleetState(started));
                } else {
                    state.orElseThrow(() -> new IllegalArgumentException("the run has no start"))
                            .apply(entry);
                }
                position += line.length;
                lines++;
            } catch (JacksonException | IllegalArgumentException | DateTimeException e) {
                throw Failure.of(Failure.Kind.INVALID, file + ":" + (lines + 1) + " is not a valid entry")
                        .why(String.valueOf(e.getMessage()).lines().findFirst().orElse(""))
                        .help("start a new run; it observes each cluster before changing it")
                        .cause(e);
            }
        }
    }
}
