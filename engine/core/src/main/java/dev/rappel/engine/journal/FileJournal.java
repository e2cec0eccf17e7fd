package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.json.SharedTexts;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretsFile;
import dev.rappel.engine.text.Failure;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A journal on disk. */
final class FileJournal extends Journal {

    /**
     * Disk space reserved in a separate file, so that the end of the run can be recorded even when
     * the disk is full.
     */
    private static final int RESERVED_BYTES = 64 * 1024;

    private final Path file;
    private final FileOutputStream out;
    private final EventJson json;
    private final SecretsFile kept;
    private final DigestKey key;
    private final SharedTexts scripts = sharedScripts();
    private final SealedFields sealedFields = new SealedFields();
    private long last;
    private long length;
    private Optional<IOException> broken = Optional.empty();

    private FileJournal(Path file, FileOutputStream out, KnownSecrets secrets) {
        this.file = file;
        this.out = out;
        this.json = EventJson.forJournal(secrets);
        this.kept = new SecretsFile(file, secrets);
        this.key = secrets.key();
    }

    static FileJournal open(Path file, KnownSecrets secrets) throws Failure {
        try {
            // In this order, as the reserve tells a journal that has no entry yet from one that has lost them.
            Files.write(reserveFile(file), new byte[RESERVED_BYTES]);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            DurableFiles.flushName(file);
            // Not a FileChannel: interrupting one thread would close it for all.
            return new FileJournal(file, new FileOutputStream(file.toFile(), true), secrets);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot create the journal " + file)
                    .because(e)
                    .help("a run cannot be rolled back without a journal; check free space and permissions");
        }
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(file);
    }

    /** Returns the table of the long texts in the readable parts of one journal's lines. */
    static SharedTexts sharedScripts() {
        return new SharedTexts("script"::equals);
    }

    /** Returns the file that exists for as long as a journal has not been closed. */
    static Path reserveFile(Path file) {
        return file.resolveSibling(file.getFileName() + ".room");
    }

    @Override
    synchronized void write(Event event) {
        try {
            line(event);
        } catch (IOException e) {
            stop(event, e);
        }
    }

    @Override
    synchronized void sync(Event last) throws Failure {
        try {
            if (broken.isPresent()) {
                throw broken.get();
            }
            out.getFD().sync();
        } catch (IOException e) {
            stop(last, e);
            throw Failure.of(Failure.Kind.FAILED, "cannot write the journal " + file)
                    .why(String.valueOf(e.getMessage()))
                    .help("free up disk space; no change is made unless it is journaled first")
                    .cause(e);
        }
    }

    /** Stops writing events; only the end of the run is still written. */
    private void stop(Event event, IOException why) {
        if (broken.isPresent()) {
            return;
        }
        broken = Optional.of(why);
        sealedFields.stopSharing();
        try {
            Files.deleteIfExists(reserveFile(file));
            try (RandomAccessFile torn = new RandomAccessFile(file.toFile(), "rw")) {
                torn.setLength(length);
            }
            line(new Event.JournalBroken(event.at(), String.valueOf(why.getMessage())));
        } catch (IOException e) {
            // Nothing more can be written.
            why.addSuppressed(e);
        }
    }

    private static boolean isFinalEvent(Event event) {
        return event instanceof Event.JournalBroken
                || event instanceof Event.UndoEnded
                || event instanceof Event.RunEnded;
    }

    private void line(Event event) throws IOException {
        if (broken.isPresent() && !isFinalEvent(event)) {
            return;
        }
        ObjectNode line = JsonNodeFactory.instance.objectNode().put("seq", last + 1);
        if (last == 0) {
            line.put("format", FORMAT);
        }
        line.setAll(json.write(event));

        // A final event needs no secret, and must be written even if the disk is full.
        if (!isFinalEvent(event)) {
            kept.keep(line);
        }
        sealedFields.seal(line, key);
        // The last line is also read on its own, and a broken journal has lost a line.
        if (!(event instanceof Event.RunEnded) && broken.isEmpty()) {
            scripts.pack(line);
        }
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        out.write(bytes);
        last++;
        length += bytes.length;
    }

    @Override
    public synchronized void close() {
        try {
            out.getFD().sync();
            out.close();
            if (last == 0) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(reserveFile(file));
        } catch (IOException e) {
            // Everything essential was synced when it was written.
            broken = broken.or(() -> Optional.of(e));
        }
    }
}
