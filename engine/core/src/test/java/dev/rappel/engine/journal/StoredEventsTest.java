package dev.rappel.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.Golden;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pins the stored form of events. {@code journal.jsonl} has one event of each type with its optional fields set. Its
 * strings contain a secret, so the file also shows which fields are masked.
 */
final class StoredEventsTest {
    private static final String SECRET = "hunter2-and-more";

    private final KnownSecrets secrets = new KnownSecrets();
    private final List<Event> events = new ArrayList<>();

    @BeforeEach
    void readEvents() throws IOException {
        secrets.add(SECRET);
        ObjectMapper mapper = JsonMapper.shared();
        for (String line : Files.readAllLines(Path.of("src/test/resources/golden/event/journal.jsonl"))) {
            events.add(EventJson.read(mapper.readTree(line.replace(SecretMasker.MASK, SECRET))));
        }
    }

    @Test
    void every_event_type_has_a_sample() {
        assertThat(events.stream().<Class<?>>map(Event::getClass))
                .containsExactlyInAnyOrderElementsOf(records(Event.class).toList());
    }

    @Test
    void the_journal_form_is_unchanged() throws IOException {
        // Masking again removes the digests from the seals.
        Golden.check("event/journal.jsonl", new KnownSecrets().mask(lines(EventJson.forJournal(secrets))));
    }

    @Test
    void the_output_form_is_unchanged() throws IOException {
        Golden.check("event/output.jsonl", lines(new EventJson(secrets)));
    }

    private String lines(EventJson json) {
        return events.stream().map(event -> json.write(event) + "\n").collect(Collectors.joining());
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(StoredEventsTest::records)
                : Stream.of(type);
    }
}
