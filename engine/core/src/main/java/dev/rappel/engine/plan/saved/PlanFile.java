package dev.rappel.engine.plan.saved;

import dev.rappel.engine.json.SharedTexts;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.OutputFile;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretsFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SavedText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes plan files. They are written atomically and readable only by their owner. */
public final class PlanFile {
    private static final long MAX_BYTES = 256L << 20;

    private static final Pattern START = Pattern.compile("\\{\\s*\"kind\"\\s*:\\s*\"rappel-(?:fleet-)?plan\"");

    private PlanFile() {}

    /** Where a plan has been written to. */
    public enum Written {
        /** A regular file, which can be run. */
        FILE,
        /** A device, a pipe or a file descriptor. */
        STREAM,
        /** A stream, although the plan refers to secrets that belong in a file beside it. */
        STREAM_WITHOUT_SECRETS
    }

    public interface Content {
        void writeTo(Output out) throws IOException;
    }

    /** Receives the parts of a plan, with their secrets sealed. */
    public interface Output {
        void accept(String part) throws IOException;
    }

    /** See {@link #write(Path, KnownSecrets, Content)}. */
    public static Written write(Plan plan, Path file, KnownSecrets secrets) throws Failure {
        JsonNode node = new PlanJson(secrets.sealing()).write(plan);
        sharedTexts().pack(node);
        String text = node.toPrettyString() + "\n";
        return write(file, secrets, out -> out.accept(text));
    }

    /**
     * Writes a plan of any kind. A regular file is replaced atomically, and so is its {@link SecretsFile}. A stream gets
     * only the plan.
     */
    public static Written write(Path file, KnownSecrets secrets, Content content) throws Failure {
        try {
            OutputFile output = OutputFile.of(file);
            if (output.regularFile().isEmpty()) {
                return stream(output, content);
            }
            replace(output.regularFile().get(), secrets, content);
            return Written.FILE;
        } catch (IOException e) {
            throw writeFailure(file, e);
        }
    }

    private static Written stream(OutputFile output, Content content) throws IOException {
        AtomicBoolean lacksSecrets = new AtomicBoolean();
        try (OutputStream out = output.openStream()) {
            content.writeTo(part -> {
                lacksSecrets.compareAndSet(false, SecretsFile.isNeededFor(part));
                out.write(part.getBytes(StandardCharsets.UTF_8));
            });
        }
        return lacksSecrets.get() ? Written.STREAM_WITHOUT_SECRETS : Written.STREAM;
    }

    private static void replace(Path file, KnownSecrets secrets, Content content) throws IOException {
        Path temp = file.resolveSibling("." + file.getFileName() + ".part");
        SecretsFile kept = new SecretsFile(temp, secrets);
        try {
            Files.deleteIfExists(temp);
            SecretsFile.delete(temp);
            try (FileChannel channel = FileChannel.open(
                    temp,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
                OutputStream out = Channels.newOutputStream(channel);
                content.writeTo(part -> {
                    kept.keep(part);
                    out.write(part.getBytes(StandardCharsets.UTF_8));
                });
            }
            DurableFiles.replace(temp, file);
            SecretsFile.move(temp, file);
        } catch (IOException e) {
            discard(temp);
            throw e;
        }
    }

    private static void discard(Path temp) {
        try {
            Files.deleteIfExists(temp);
            SecretsFile.delete(temp);
        } catch (IOException e) {
            // Harmless: the next write to this path removes the temporary file.
        }
    }

    /** Explains a failed write; the exception's own message is often just the path. */
    private static Failure writeFailure(Path file, IOException e) {
        Failure failure = Failure.of(Failure.Kind.REFUSED, "cannot write the plan to " + file)
                .cause(e);
        Path directory = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file)) {
            return failure.why("it is a directory").help("specify a file: --out " + file.resolve("plan.json"));
        } else if (directory != null && !Files.isDirectory(directory)) {
            return failure.why("no such directory: " + directory).help("create it: mkdir -p " + directory);
        }
        String why = e instanceof AccessDeniedException
                ? "no permission to write to " + directory
                : OutputFile.reason(file, e);
        return failure.why(why).help("choose another path with --out FILE");
    }

    private static SharedTexts sharedTexts() {
        return new SharedTexts(Set.of("before", "after", "text", "script")::contains);
    }

    /** Reads a plan; empty if the file contains something else, such as a playbook. */
    public static Optional<Plan> read(Path file) throws Failure {
        try {
            if (!startsWithObject(file)) {
                return Optional.empty();
            }
            JsonNode node = JsonMapper.shared().readTree(SavedText.read(file));
            if (!PlanJson.isPlan(node)) {
                return Optional.empty();
            }
            sharedTexts().unpack(node);
            return Optional.of(PlanJson.read(node));
        } catch (JacksonException | IllegalArgumentException e) {
            throw Failure.of(Failure.Kind.INVALID, file + " is not a valid plan")
                    .why(String.valueOf(e.getMessage()).lines().findFirst().orElse(""))
                    .help("regenerate the plan with `rappel plan`")
                    .cause(e);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file).because(e);
        }
    }

    /** Whether a file is a saved plan of any kind, or the {@link SecretsFile} of one. */
    public static boolean belongsToPlan(Path file) {
        Path plan = Path.of(file.toString().replaceFirst("(?<=[^/])\\.secrets$", ""));
        if (!Files.isRegularFile(plan)) {
            return false;
        }
        try {
            return START.matcher(SavedText.head(plan)).lookingAt();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether the file starts with a JSON object, as a plan does; a playbook is a list. */
    private static boolean startsWithObject(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
            return false;
        }
        return SavedText.head(file).stripLeading().startsWith("{");
    }
}
