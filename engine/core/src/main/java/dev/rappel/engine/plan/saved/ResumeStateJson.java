package dev.rappel.engine.plan.saved;

import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.unmasked;
import static dev.rappel.engine.json.StoredField.unstored;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Schema;
import dev.rappel.engine.json.StoredField;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads the field {@code resumed} of a plan, which in journals of format 2 is all that a run knew of the run before it. */
final class ResumeStateJson {
    private static final Undo UNRECORDED =
            new Undo.Impossible("an older version of rappel did not record its rollback");
    private static final Schema SCHEMA = ActJson.SCHEMA.extendLeniently();

    private record Summary(List<Finished> finished, List<Ledger.Phase> phases, List<Ledger.Batch> batches) {}

    private record Finished(
            String host,
            int play,
            int task,
            int turn,
            int batch,
            String title,
            List<Act> acts,
            Value.MapValue done,
            Optional<String> digest) {}

    static {
        SCHEMA.define(Value.MapValue.class, Codec.REQUIRED_MAP);
        StoredField host = unmasked("host");
        StoredField batch = field("batch").orElse(_ -> Entry.UNKNOWN_BATCH);
        SCHEMA.record(
                Finished.class,
                host,
                "play",
                "task",
                "turn",
                batch,
                "title",
                "acts",
                "done",
                field("arguments").of("digest"));
        SCHEMA.record(Ledger.Phase.class, host, "play", "task", unmasked("module"), "result");
        SCHEMA.record(
                Ledger.Batch.class,
                "play",
                unmasked("hosts"),
                unstored("pinned", _ -> false),
                unstored("ended", _ -> false));
        SCHEMA.record(Summary.class, "finished", field("results").of("phases"), "batches");
    }

    private ResumeStateJson() {}

    /** @param plays the plays of the plan, which list the tasks whose handlers are still due */
    static Ledger read(JsonNode node, List<PlayPlan> plays) {
        Summary summary = SCHEMA.codec(Summary.class).read(node);
        List<Entry> entries = new ArrayList<>();
        for (Finished one : summary.finished()) {
            Place place = new Place(one.play(), one.task(), one.turn(), one.host(), one.title());
            entries.add(entry(entries.size(), place, one.digest(), one.batch(), one.acts())
                    .withDone(one.done()));
        }
        for (PlayPlan play : plays) {
            for (TaskPlan task : play.tasks()) {
                for (String host : task.changedEarlier()) {
                    Place place = new Place(play.number(), task.number(), 0, host, task.title());
                    entries.add(entry(entries.size(), place, Optional.empty(), Entry.UNKNOWN_BATCH, List.of())
                            .with(Entry.Mark.COMMITTED));
                }
            }
        }
        return new Ledger("", Outline.NONE, entries, List.of(), summary.phases(), summary.batches(), List.of());
    }

    private static Entry entry(int id, Place place, Optional<String> digest, int batch, List<Act> acts) {
        return new Entry(
                        id,
                        place,
                        Invocation.unidentified(digest, place.host(), RunAs.LOGIN),
                        batch,
                        new Entry.Intent(acts, UNRECORDED, false, Optional.empty()),
                        Entry.Progress.NONE)
                .withStarted(acts.size(), List.of());
    }
}
