package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.ForwardingListener;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds each host's result to a view of an ad hoc task: a command's output, or the fields of any other result. Unless
 * those are asked for in full, they take one line.
 */
public final class AdHocResultView extends ForwardingListener {
    private static final int MAX_BRIEF_VALUE_LENGTH = 200;

    private final ValueJson json;
    private final boolean inFull;

    /** The tasks whose message or output the view has already shown. */
    private final Set<Place> shown = new HashSet<>();

    private final Map<Place, Value.MapValue> results = new HashMap<>();

    /** @param inFull whether to show every field of a result */
    public AdHocResultView(EventListener view, KnownSecrets secrets, boolean inFull) {
        super(view);
        this.inFull = inFull;
        this.json = new ValueJson(secrets);
    }

    @Override
    public void on(Event event) {
        if (event instanceof Event.TaskFailed failed) {
            // The evidence of a failed result is the end of its output.
            boolean hasResult = showResult(failed.at(), failed.place(), true);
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
                boolean _ = showResult(ended.at(), ended.place(), inFull);
            }
            default -> {}
        }
    }

    /** Shows the task's result unless the view has shown its output; returns whether the task has a result. */
    private boolean showResult(Instant at, Place place, boolean allFields) {
        Value.MapValue result = results.remove(place);
        if (!shown.remove(place) && result != null) {
            view.on(new Event.Message(at, place, text(result, allFields), 0));
        }
        return result != null;
    }

    private String text(Value.MapValue result, boolean allFields) {
        return commandOutput(result).orElseGet(() -> allFields ? json.display(result) : brief(result.fields()));
    }

    /** Returns the exit status and the output, if the result is that of a command. */
    static Optional<String> commandOutput(Value.MapValue result) {
        Map<String, Value> fields = result.fields();
        if (fields.get("rc") instanceof Value.Int status
                && fields.get("stdout") instanceof Value.Text(String out)
                && fields.get("stderr") instanceof Value.Text(String err)) {
            return Optional.of(Stream.of("rc=" + status.written(), out, err)
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("\n")));
        }
        return Optional.empty();
    }

    /** Formats the short fields as {@code name=value}, and names the others, such as all the properties of a unit. */
    private String brief(Map<String, Value> fields) {
        List<String> pairs = new ArrayList<>();
        List<String> omitted = new ArrayList<>();
        fields.forEach((name, value) -> {
            String text = json.display(value);
            if (text.contains("\n") || text.length() > MAX_BRIEF_VALUE_LENGTH) {
                omitted.add(name);
            } else {
                pairs.add(name + "=" + text);
            }
        });
        return String.join(" ", pairs) + (omitted.isEmpty() ? "" : " (-v shows " + String.join(", ", omitted) + ")");
    }
}
