package dev.rappel.modules.guards;

import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values of a guard file's variables on one host.
 *
 * @param environment what the file's scripts receive
 */
record GuardVariables(
        SequencedMap<String, Value> environment,
        Duration spareTimeout,
        Duration startDeadline,
        Duration stableFor,
        Duration probeTimeout) {

    /** Returns the names of the declared variables, and of those that override the file's durations. */
    static List<String> names(GuardDocument document) {
        return Stream.concat(
                        document.variables().keySet().stream(),
                        Stream.of("spare_timeout", "start_deadline", "stable_for", "probe_timeout")
                                .map(key -> document.service() + "_" + key))
                .distinct()
                .toList();
    }

    static GuardVariables of(GuardDocument document, GuardSettings settings, String host) throws Failure {
        SequencedMap<String, Value> environment = new LinkedHashMap<>();
        for (Map.Entry<String, GuardDocument.Variable> entry :
                document.variables().entrySet()) {
            boolean secret = entry.getValue().secret();
            Value value = settings.variable(entry.getKey(), host, secret)
                    .filter(given -> !(given instanceof Value.Nothing))
                    .or(entry.getValue()::Default)
                    .orElseGet(Value.Nothing::new);
            Value text = new Value.Text(text(value));
            environment.put(entry.getKey(), secret || SecretTexts.isIn(value) ? new Value.Secret(text) : text);
        }
        String prefix = document.service() + "_";
        Duration probeTimeout = duration(settings, host, prefix + "probe_timeout", document.probeTimeout());
        if (probeTimeout.isZero()) {
            throw invalidDuration(prefix + "probe_timeout", host);
        }
        return new GuardVariables(
                environment,
                duration(settings, host, prefix + "spare_timeout", document.spareTimeout()),
                duration(settings, host, prefix + "start_deadline", document.startDeadline()),
                duration(settings, host, prefix + "stable_for", document.stableFor()),
                probeTimeout);
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Secret secret -> text(secret.reveal());
            case Value.Nothing _ -> "";
            case Value.Bool bool -> Boolean.toString(bool.truth());
            case Value.Scalar scalar -> scalar.written();
            case Value.ListValue(List<Value> items) ->
                items.stream().map(GuardVariables::text).collect(Collectors.joining(" "));
            case Value.MapValue _ -> JsonValues.write(value);
        };
    }

    private static Duration duration(GuardSettings settings, String host, String name, Duration byDefault)
            throws Failure {
        Optional<Value> given = settings.variable(name, host, false);
        return given.isEmpty()
                ? byDefault
                : DurationText.parse(text(given.get()))
                        .filter(duration -> !duration.isNegative())
                        .orElseThrow(() -> invalidDuration(name, host));
    }

    private static Failure invalidDuration(String name, String host) {
        return Failure.of(Failure.Kind.INVALID, "invalid " + name + " for " + host)
                .help("give a duration with its unit, such as 90s or 5m");
    }
}
