package dev.rappel.engine.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads a UTF-8 file into a {@link SourceText}, reporting problems as diagnostics instead of
 * throwing. It opens only regular files and process substitutions ({@code <(command)}), because
 * other pipes and terminals could block forever. It never reads beyond the size limit.
 */
public final class SourceTextReader {
    /**
     * The default size limit of 16 MiB, about a hundred times the size of an inventory of 10,000 hosts with a few
     * variables each.
     */
    public static final long DEFAULT_LIMIT = 16L << 20;

    /** The directory of this process's file descriptors. */
    private static final Path FD_DIRECTORY = Path.of("/dev/fd");

    /**
     * The mask for the file type bits of a file mode (S_IFMT). The next constant is the file type of a pipe
     * (S_IFIFO).
     */
    private static final int FILE_TYPE_MASK = 0170000;

    private static final int PIPE = 0010000;

    private static final ScopedValue<Consumer<Path>> LISTENER = ScopedValue.newInstance();

    private final long limit;

    /**
     * @param limit the maximum file size in bytes
     */
    public SourceTextReader(long limit) {
        this.limit = limit;
    }

    public SourceTextReader() {
        this(DEFAULT_LIMIT);
    }

    /** Runs an operation, and reports each file that it reads with this class on the current thread. */
    public static <T, X extends Exception> T reportingTo(
            Consumer<Path> listener, ScopedValue.CallableOp<T, X> operation) throws X {
        return ScopedValue.where(LISTENER, listener).call(operation);
    }

    /** Reads a file, using {@code name} in diagnostics. */
    public Optional<SourceText> read(Path file, String name, DiagnosticCollector problems) {
        try {
            if (!Files.exists(file)) {
                problems.add(missing(file, name));
                return Optional.empty();
            }
            if (!Files.isRegularFile(file) && !isProcessSubstitution(file)) {
                problems.add(notAFile(file, name));
                return Optional.empty();
            }
            LISTENER.orElse(_ -> {}).accept(file);
            byte[] bytes;
            try (InputStream in = Files.newInputStream(file)) {
                bytes = in.readNBytes((int) Math.min(limit + 1, Integer.MAX_VALUE - 8));
            }
            if (bytes.length > limit) {
                problems.add(Diagnostic.error(SourceErrorCode.TOO_LARGE, name + " is too large")
                        .note("the size limit is " + QuantityText.bytes(limit)));
                return Optional.empty();
            }
            return decode(bytes, name, problems);
        } catch (NoSuchFileException e) {
            problems.add(missing(file, name));
        } catch (AccessDeniedException e) {
            problems.add(Diagnostic.error(SourceErrorCode.UNREADABLE, name + " cannot be read")
                    .note("permission denied")
                    .help("ls -l " + name));
        } catch (IOException e) {
            problems.add(Diagnostic.error(SourceErrorCode.UNREADABLE, name + " cannot be read")
                    .note(reason(e)));
        }
        return Optional.empty();
    }

    public Optional<SourceText> read(Path file, DiagnosticCollector problems) {
        return read(file, file.toString(), problems);
    }

    /** Decodes bytes that did not come from a file, such as standard input. */
    public Optional<SourceText> decode(byte[] bytes, String name, DiagnosticCollector problems) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        SourceText source;
        try {
            source = new SourceText(
                    name,
                    SavedText.withoutMark(
                            StandardCharsets.UTF_8.newDecoder().decode(in).toString()));
        } catch (CharacterCodingException _) {
            problems.add(invalid(bytes, in.position(), name));
            return Optional.empty();
        }
        return AllowedCharacters.check(source, problems) ? Optional.of(source) : Optional.empty();
    }

    /** Reports an invalid byte, showing a replacement character in its place. */
    private static Diagnostic invalid(byte[] bytes, int at, String name) {
        String before = SavedText.withoutMark(new String(bytes, 0, at, StandardCharsets.UTF_8));
        int end = at;
        while (end < bytes.length && end - at < 80 && bytes[end] != '\n') {
            end++;
        }
        String rest = new String(bytes, at, end - at, StandardCharsets.UTF_8);
        int from = before.lastIndexOf('\n', Math.max(0, before.length() - 1)) + 1;
        if (before.length() - from > 4096) {
            rest = "\ufffd";
        }
        SourceText shown = new SourceText(name, before + visible(rest));
        return Diagnostic.error(
                        SourceErrorCode.NOT_UTF8,
                        String.format(Locale.ROOT, "byte 0x%02X is not valid UTF-8", bytes[at] & 0xff),
                        shown.span(before.length(), before.length() + 1))
                .label(String.format(Locale.ROOT, "byte %d of the file", at + 1))
                .help("save the file as UTF-8; from UTF-16 or ISO-8859-1: iconv -f ENCODING -t UTF-8 " + name
                        + " > new-file");
    }

    private static String visible(String text) {
        String shown = text.codePoints()
                .map(c -> AllowedCharacters.isControl(c) ? 0xfffd : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return shown.isEmpty() ? "\ufffd" : shown;
    }

    /** Whether the path names a file descriptor of this process, such as {@code /dev/fd/63}. */
    public static boolean isFileDescriptor(Path file) {
        return file.startsWith(FD_DIRECTORY);
    }

    /** Whether the path is an inherited pipe, which reaches EOF when its writer exits. */
    private static boolean isProcessSubstitution(Path file) throws IOException {
        return isFileDescriptor(file) && ((Integer) Files.getAttribute(file, "unix:mode") & FILE_TYPE_MASK) == PIPE;
    }

    private static Diagnostic missing(Path file, String name) {
        Diagnostic missing = Diagnostic.error(SourceErrorCode.FILE_MISSING, name + " does not exist");
        if (isFileDescriptor(file)) {
            return missing.note("a process substitution, `<(command)`, exists only for the duration of one command")
                    .help("to run the plan later, write the output to a file first");
        }
        Path directory = file.toAbsolutePath().getParent();
        Path last = file.getFileName();
        if (directory == null || last == null) {
            return missing;
        }
        if (!Files.isDirectory(directory)) {
            Path given = file.getParent();
            return missing.note("the directory " + (given == null ? directory : given) + " does not exist either");
        }
        try (Stream<Path> siblings = Files.list(directory)) {
            List<String> names = siblings.limit(10_000)
                    .map(p -> String.valueOf(p.getFileName()))
                    .toList();
            return DidYouMean.closest(last.toString(), names)
                    .map(n -> missing.help("did you mean " + file.resolveSibling(n) + "?"))
                    .or(() -> DidYouMean.within(2, name.replaceFirst("\\.yml$", ""), BundledPlaybooks.names())
                            .map(n ->
                                    missing.help("did you mean the playbook " + n + "? `rappel playbooks` lists them")))
                    .orElse(missing);
        } catch (IOException e) {
            return missing;
        }
    }

    private static Diagnostic notAFile(Path file, String name) {
        return Files.isDirectory(file)
                ? Diagnostic.error(SourceErrorCode.NOT_A_FILE, name + " is a directory, not a file")
                : Diagnostic.error(SourceErrorCode.NOT_A_FILE, name + " is not a regular file")
                        .note("reading from a device or a pipe could block forever")
                        .help("write its contents to a file first");
    }

    private static String reason(IOException e) {
        String message = e.getMessage();
        return message == null ? "unknown I/O error" : message;
    }
}
