package dev.rappel.cli.rehearse;

import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.rehearsal.BundleWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * The directory of one rehearsal. Journals and reports stay; copies of the cluster's data are deleted on close, or by
 * the next rehearsal if this process is killed.
 */
record Workspace(Path directory) implements AutoCloseable {
    private static final String SCRATCH_PREFIX = "scratch-";

    static Workspace create() throws Failure {
        Workspace workspace =
                new Workspace(StateDirectory.ofThisUser().newRehearsal(Instant.now(), PlanCreation.newId()));
        try {
            workspace.deleteAbandonedScratch();
            Files.createDirectory(workspace.scratch());
        } catch (IOException | UncheckedIOException e) {
            throw workspace.unwritable(e);
        }
        return workspace;
    }

    Path scratch() {
        return directory.resolve(SCRATCH_PREFIX + ProcessHandle.current().pid());
    }

    /** Returns where tasks save their files, in place of any other directory on this machine. */
    Path output() {
        return scratch().resolve("output");
    }

    /** Creates the directory for the journal of one run. */
    Path newRun(String name) throws Failure {
        try {
            return Files.createDirectory(directory.resolve("rehearsal-" + name));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Creates a file that only its owner can read. */
    Path write(Path file, BundleWriter.Content content) throws Failure, InterruptedException {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                content.writeTo(out);
            }
            return file;
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    Path write(Path file, String text) throws Failure, InterruptedException {
        return write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Fails unless this many bytes are free. */
    void requireSpace(long bytes) throws Failure {
        try {
            long free = Files.getFileStore(directory).getUsableSpace();
            if (free < bytes) {
                throw Failure.of(Failure.Kind.REFUSED, "too little disk space for the rehearsal's snapshots")
                        .why("they need %s, but %s has only %s free"
                                .formatted(QuantityText.size(bytes), directory, QuantityText.size(free)))
                        .help("choose another directory with RAPPEL_STATE=DIR");
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private void deleteAbandonedScratch() throws IOException {
        try (Stream<Path> found = Files.find(directory.resolveSibling(""), 2, (path, _) -> isAbandoned(path))) {
            for (Path scratch : found.toList()) {
                DirectoryDeleter.delete(scratch);
            }
        }
    }

    private static boolean isAbandoned(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.matches(SCRATCH_PREFIX + "\\d{1,9}")
                && ProcessHandle.of(Long.parseLong(name.substring(SCRATCH_PREFIX.length())))
                        .isEmpty();
    }

    private Failure unwritable(Exception e) {
        return Failure.of(Failure.Kind.FAILED, "cannot write to " + directory)
                .why(e.toString())
                .help("choose another directory with RAPPEL_STATE=DIR")
                .cause(e);
    }

    @Override
    public void close() throws Failure {
        try {
            DirectoryDeleter.delete(scratch());
            try (Stream<Path> left = Files.list(directory)) {
                if (left.findAny().isEmpty()) {
                    Files.delete(directory);
                }
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }
}
