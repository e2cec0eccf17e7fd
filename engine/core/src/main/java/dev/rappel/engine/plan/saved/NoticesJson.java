package dev.rappel.engine.plan.saved;

import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.omitEmpty;
import static dev.rappel.engine.json.StoredField.unmasked;

import dev.rappel.engine.json.Schema;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import java.util.List;

/** The stored form of notes and hazards. Nothing decides on a stored note, so only its text is kept. */
public final class NoticesJson {
    private static final NoteKind STORED = new NoteKind("stored");

    private record Stored(List<String> notes, List<Hazard> hazards) {
        Notices toNotices() {
            return Notices.of(notes.stream().map(STORED::of).toList()).and(Notices.of(hazards));
        }
    }

    private NoticesJson() {}

    public static void declareIn(Schema schema) {
        schema.record(
                Hazard.class,
                unmasked("name"),
                "harm",
                unmasked("hosts"),
                "subject",
                field("why").of("text"),
                "remedy",
                unmasked("accepted_with").of("acceptance"));
        schema.define(
                Notices.class,
                schema.record(Stored.class, omitEmpty("warnings").of("notes"), omitEmpty("hazards"))
                        .map(Stored::toNotices, notices -> new Stored(notices.noteLines(), notices.hazards())));
    }
}
