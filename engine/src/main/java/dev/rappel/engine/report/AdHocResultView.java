package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.ForwardingListener;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds each host's result to a view of an ad hoc task: a command's output, or the fields of any other result. */
public final class AdHocResultView extends ForwardingListener {
    private final ValueJson json;

    /** The tasks whose message or output the view has already shown. */
    private final Set<Place> shown = new HashSet<>();

    private final Map<Place, Value.MapValue> results = new HashMap<>();

    public AdHocResultView(EventListener view, KnownSecrets secrets) {
        super(view);
        this.json = new ValueJson(secrets);
    }

    @Override
    public void on(Event event) {
        if (event instanceof Event.TaskFailed failed) {
            // The evidence of a failed result is the end of its output.
            boolean hasResult = showResult(failed.at(), failed.place());
            view.on(
                    hasResult
                            ? new Event.TaskFailed(
                                    failed.at(),
                                    failed.place(),
                                    failed.failure().evidence(List.of()))
                            : failed);
            return;
        }
        view.on(event);
        switch (event) {
            case Event.Message message -> shown.add(message.place());
            case Event.Output output -> shown.add(output.place());
            case Event.ResultKnown known -> results.put(known.place(), known.result());
            case Event.TaskEnded ended -> {
                boolean _ = showResult(ended.at(), ended.place());
            }
            default -> {}
        }
    }

    /** Shows the task's result unless the view has shown its output; returns whether the task has a result. */
    private boolean showResult(Instant at, Place place) {
        Value.MapValue result = results.remove(place);
        if (!shown.remove(place) && result != null) {
            view.on(new Event.Message(at, place, text(result), 0));
        }
        return result != null;
    }

    private String text(Value.MapValue result) {
        Map<String, Value> fields = result.fields();
        if (fields.get("rc") instanceof Value.Int status
                && fields.get("stdout") instanceof Value.Text(String out)
                && fields.get("stderr") instanceof Value.Text(String err)) {
            return Stream.of("rc=" + status.written(), out, err)
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("\n"));
        }
        return json.display(result);
    }
}
