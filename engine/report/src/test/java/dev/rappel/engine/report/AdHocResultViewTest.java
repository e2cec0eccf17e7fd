package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

/** How much of a result {@code exec} prints. */
final class AdHocResultViewTest {
    private static final Place PLACE = new Place(0, 0, 0, "h1", "service");

    private static Value.MapValue unit() {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("changed", new Value.Bool(true));
        fields.put("name", new Value.Text("etcd"));
        fields.put("status", new Value.MapValue(new LinkedHashMap<>(Map.of("MainPID", new Value.Text("812")))));
        return new Value.MapValue(fields);
    }

    private static String shown(boolean inFull) {
        List<Event> events = new ArrayList<>();
        AdHocResultView view = new AdHocResultView(events::add, new KnownSecrets(), inFull);
        view.on(new Event.ResultKnown(Samples.AT, PLACE, unit(), new Value.MapValue(new LinkedHashMap<>())));
        view.on(new Event.TaskEnded(Samples.AT, PLACE, Event.TaskEnd.CHANGED, "", Duration.ZERO));
        return ((Event.Message) events.getLast()).text();
    }

    @Test
    void the_properties_of_a_unit_are_shown_only_on_request() {
        assertThat(shown(false)).isEqualTo("changed=true name=\"etcd\" (-v shows status)");
        assertThat(shown(true)).contains("\"MainPID\" : \"812\"");
    }
}
