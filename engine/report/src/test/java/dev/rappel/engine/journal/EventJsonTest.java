package dev.rappel.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.report.Samples;
import dev.rappel.engine.secret.KnownSecrets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

final class EventJsonTest {
    @Test
    void every_event_comes_back_from_a_journal_as_it_was() {
        EventJson json = EventJson.forJournal(new KnownSecrets());
        List<Event> events = Samples.events();
        assertThat(events)
                .extracting(Object::getClass)
                .as("a sample of each event, but for two that are like others")
                .hasSizeGreaterThan(Event.class.getPermittedSubclasses().length - 2);
        for (Event event : events) {
            // Failures have no value equality, so compare the serialized forms.
            assertThat(json.write(EventJson.read(json.write(event)))).isEqualTo(json.write(event));
        }
    }

    @Test
    void the_journal_includes_every_field_of_the_json_output() {
        EventJson journal = EventJson.forJournal(new KnownSecrets());
        EventJson binaries = new EventJson(new KnownSecrets());
        for (Event event : Samples.events()) {
            ObjectNode line = journal.write(event);
            // The journal's masks also carry digests.
            String masked =
                    new KnownSecrets().mask(common(line, binaries.write(event)).toString());
            assertThat(masked).isEqualTo(binaries.write(event).toString());
        }
    }

    /** Returns the first node without the fields that the second lacks. */
    private static JsonNode common(JsonNode whole, JsonNode brief) {
        if (whole instanceof ObjectNode object && brief instanceof ObjectNode less) {
            ObjectNode common = object.objectNode();
            less.propertyStream()
                    .filter(field -> object.has(field.getKey()))
                    .forEach(field -> common.set(field.getKey(), common(object.get(field.getKey()), field.getValue())));
            return common;
        }
        if (whole instanceof ArrayNode array && brief.size() == array.size()) {
            ArrayNode common = array.arrayNode();
            for (int i = 0; i < array.size(); i++) {
                common.add(common(array.get(i), brief.get(i)));
            }
            return common;
        }
        return whole;
    }
}
