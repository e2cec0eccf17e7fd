package dev.rappel.ansible.plugin;

import dev.rappel.ansible.bridge.AnsibleWorker;
import dev.rappel.ansible.bridge.WorkerPool;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins.Call;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins.Reference;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One call of a plugin in ansible-core. The result is secret or unknown if a variable that the plugin reads is. */
final class PluginCall {
    private static final String TIMEOUT_VARIABLE = "rappel_plugin_timeout";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

    private final WorkerPool workers;
    private final Call call;
    private final Reference plugin;
    private final Function<String, Binding> variables;
    private final SequencedMap<JsonNode, JsonNode> answers = new LinkedHashMap<>();
    private boolean readSecret;
    private Optional<Binding> unknown = Optional.empty();

    PluginCall(WorkerPool workers, Call call, Function<String, Binding> variables) {
        this.workers = workers;
        this.call = call;
        this.plugin = call.plugin();
        this.variables = variables;
    }

    /** A result, with the variables that the plugin has read for it. */
    record Memo(
            SequencedMap<JsonNode, JsonNode> answers, boolean readSecret, Optional<Binding> unknown, Binding result) {}

    Memo memo(Binding result) {
        return new Memo(answers, readSecret, unknown, result);
    }

    /** Whether the plugin would read the same as in an earlier call with these arguments. */
    boolean repeats(Memo earlier) {
        return earlier.answers.entrySet().stream()
                        .allMatch(read -> answer(read.getKey()).equals(read.getValue()))
                && readSecret == earlier.readSecret
                && unknown.equals(earlier.unknown);
    }

    private JsonNode answer(JsonNode question) {
        JsonNode answer = VariableAnswers.answer(question, variables, this::noteRead);
        answers.put(question, answer);
        return answer;
    }

    Binding run() {
        Optional<Duration> timeout = timeout();
        if (timeout.isEmpty()) {
            return new Binding.Failed(error(JinjaErrorCode.LIMIT, "`" + TIMEOUT_VARIABLE + "` is not a duration")
                    .help("write it with a unit, such as `30s` or `10m`"));
        }
        try {
            JsonNode reply = workers.call(request(), timeout.get(), this::answer);
            return unknown.orElseGet(() -> result(reply));
        } catch (Failure failure) {
            return unknown.orElseGet(() -> new Binding.Failed(diagnose(failure)));
        } catch (InterruptedException _) {
            return new Binding.Failed(interrupted(plugin));
        }
    }

    private Optional<Duration> timeout() {
        return switch (variables.apply(TIMEOUT_VARIABLE)) {
            case Binding.Undefined _, Binding.Unknown _ -> Optional.of(DEFAULT_TIMEOUT);
            case Binding.Known(Value.Scalar text) ->
                DurationText.parse(text.written()).filter(Duration::isPositive);
            default -> Optional.empty();
        };
    }

    private ObjectNode request() {
        ObjectNode request = AnsibleWorker.request("rappel_jinja.call")
                .put("kind", plugin.type().label())
                .put("name", plugin.name());
        request.set("arguments", JsonValues.node(call.arguments()));
        request.set("keywords", JsonValues.node(call.keywords()));
        return request;
    }

    private void noteRead(Binding variable) {

        readSecret |= variable instanceof Binding.Known(Value value) && SecretTexts.isIn(value);
        if (variable instanceof Binding.Unknown) {
            unknown = Optional.of(variable);
        }
    }

    private Binding result(JsonNode reply) {
        if (reply.has("unsupported")) {
            String what = reply.path("unsupported").asString("");
            return new Binding.Failed(error(
                    JinjaErrorCode.UNSUPPORTED, plugin.describe() + " returns " + what + ", which is not supported"));
        }
        Value value = JsonValues.value(reply.path("value"));
        return new Binding.Known(readSecret ? new Value.Secret(value) : value);
    }

    private Diagnostic diagnose(Failure failure) {
        String failed = plugin.describe() + " failed: ";
        if (failure.is(AnsibleWorker.Reason.RAISED)) {
            return error(
                    JinjaErrorCode.BAD_VALUE,
                    failed + (readSecret ? "the details are hidden because it read a secret" : failure.getMessage()));
        }
        Diagnostic error = error(JinjaErrorCode.LIMIT, failed + failure.getMessage());
        return failure.is(AnsibleWorker.Reason.TIMED_OUT)
                ? error.help("set `" + TIMEOUT_VARIABLE + "` to allow it more time")
                : withHelp(error, failure);
    }

    private Diagnostic error(JinjaErrorCode code, String title) {
        return Diagnostic.error(code, title, plugin.span());
    }

    static Diagnostic withHelp(Diagnostic error, Failure failure) {
        return failure.help().isEmpty() ? error : error.help(failure.help());
    }

    /** Restores the thread's interrupt, which an evaluation cannot throw. */
    static Diagnostic interrupted(Reference plugin) {
        Thread.currentThread().interrupt();
        return Diagnostic.error(JinjaErrorCode.LIMIT, plugin.describe() + " was interrupted", plugin.span());
    }
}
