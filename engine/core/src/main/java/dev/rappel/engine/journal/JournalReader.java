package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.json.SharedTexts;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.secret.DigestKeyFile;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the events of a journal, tolerating a last line truncated by a killed run. A journal
 * without a {@code format} field is in format 1.
 */
public final class JournalReader {

    private static final int TAIL_BYTES = 16 << 10;

    private final Path file;
    private final List<DigestKey> keys;
    private final SealedFields sealedFields = new SealedFields();
    private final SharedTexts scripts = FileJournal.sharedScripts();
    private boolean isComplete = true;

    JournalReader(Path file) {
        this.file = file;
        this.keys = Stream.concat(DigestKeyFile.above(file).stream(), Stream.of(DigestKey.PUBLIC))
                .toList();
    }

    /** Whether all {@link SealedFields} that were read so far have opened. */
    boolean isComplete() {
        return isComplete;
    }

    /**
     * Returns the events in order, ignoring a truncated last line.
     *
     * @throws Failure of kind INVALID if the file is unreadable or otherwise corrupt
     */
    public static List<Event> read(Path file) throws Failure {
        return new JournalReader(file).events();
    }

    /** Whether a run has succeeded, and lists neither a next command nor work that stays. Parses only the last line, and is false if in doubt. */
    public static boolean endsWithNothingLeft(Path file) {
        try {
            return EventJson.read(JsonMapper.shared().readTree(lastLine(file))) instanceof Event.RunEnded ended
                    && ended.failure().isEmpty()
                    && !ended.isIncomplete()
                    && ended.next().isEmpty()
                    && ended.state().remaining().isEmpty();
        } catch (IOException | JacksonException | IllegalArgumentException | DateTimeException e) {
            return false;
        }
    }

    private static String lastLine(Path file) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            for (long wanted = TAIL_BYTES; ; wanted *= 4) {
                byte[] tail = new byte[Math.toIntExact(Math.min(wanted, in.length()))];
                in.seek(in.length() - tail.length);
                in.readFully(tail);
                String text = new String(tail, StandardCharsets.UTF_8);
                int start = text.lastIndexOf('\n', text.length() - 2) + 1;
                if (start > 0 || tail.length < wanted) {
                    return text.substring(start);
                }
            }
        }
    }

    List<Event> events() throws Failure {
        List<JsonNode> lines = lines();
        if (lines.isEmpty()) {
            return List.of();
        }
        int format = lines.getFirst().path("format").asInt(1);
        if (format > Journal.FORMAT) {
            throw unreadable()
                    .why("the journal was written by a newer version of rappel (format " + format + ")")
                    .help("use that version of rappel to read the journal");
        }
        try {
            return format < Journal.FORMAT ? JournalMigration.events(format, lines, file) : parse(lines);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw unreadable()
                    .why(String.valueOf(e.getMessage()))
                    .help("run the playbook again instead; a new run checks the state of each host first")
                    .cause(e);
        }
    }

    static List<Event> parse(List<JsonNode> lines) {
        return ActEffects.restore(lines.stream().map(EventJson::read).toList());
    }

    private Failure unreadable() {
        return Failure.of(Failure.Kind.INVALID, "cannot read the journal " + file);
    }

    private List<JsonNode> lines() throws Failure {
        boolean wasOpen = Files.exists(FileJournal.reserveFile(file));
        String text;
        try {
            text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw unreadable().because(e);
        }
        List<JsonNode> lines = new ArrayList<>();
        int start = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            lines.add(line(text.substring(start, end), lines.size() + 1L));
            start = end + 1;
        }
        // Only a run that is starting, or was killed then, has a journal without a whole line.
        if (lines.isEmpty() && !(wasOpen && (text.isEmpty() || text.startsWith("{")))) {
            throw broken(1);
        }
        return lines;
    }

    private JsonNode line(String text, long expected) throws Failure {
        try {
            JsonNode node = JsonMapper.shared().readTree(text);
            if (node.path("seq").longValue(0) == expected) {
                scripts.unpack(node);
                isComplete &= sealedFields.open(node, keys);
                return node;
            }
        } catch (JacksonException | IllegalArgumentException e) {
            throw broken(expected).cause(e);
        }
        throw broken(expected);
    }

    private Failure broken(long line) {
        return Failure.of(Failure.Kind.INVALID, "the journal " + file + " is corrupt")
                .why("line " + line + " is not a valid journal entry")
                .help("check the hosts directly: " + file + " is no longer a reliable record of the run");
    }
}
