package dev.rappel.ansible.plugin;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins.Call;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.DeferredLookups;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** One use of a lookup, which runs only if a task's {@link DeferredLookups} permit it. */
record LookupCall(Call call, PluginCall evaluation) {
    /** The lookups whose result is a new secret, which a resumed run could not obtain again. */
    private static final Pattern GENERATORS = Pattern.compile("(.*\\.)?(password|random_string|random_words)");

    /** The lookups that read a secret from a store, which is never written to a file. */
    private static final Pattern STORES =
            Pattern.compile("password|secret|vault|keyring|credstash|bitwarden|lastpass|sops");

    /** @param context distinguishes the uses of one template in a task: the host of its variables and the loop item */
    Binding runOnce(DeferredLookups lookups, String context) {
        String text = String.join(
                "\n",
                context,
                call.plugin().name(),
                JsonValues.write(call.arguments()),
                JsonValues.write(call.keywords()));
        DeferredLookups.Use use = new DeferredLookups.Use(List.of(call.plugin(), call.repetition()), text);
        return switch (lookups.once(use, this::run).orElse(null)) {
            case EvaluationResult.Known(Value value) -> new Binding.Known(value);
            case EvaluationResult.Failed(Diagnostic error) -> new Binding.Failed(error);
            case EvaluationResult.Unknown(var names) -> new Binding.Unknown(names.getFirst());
            case null -> new Binding.Unknown(call.plugin().describe());
        };
    }

    private DeferredLookups.Returned run() {
        boolean generated = GENERATORS.matcher(call.plugin().name()).matches();
        boolean stored = !generated && STORES.matcher(call.plugin().name()).find();
        return switch (evaluation.run()) {
            case Binding.Known(Value value) -> {
                boolean derived = value instanceof Value.Secret;
                yield new DeferredLookups.Returned(
                        new EvaluationResult.Known(!derived && (generated || stored) ? new Value.Secret(value) : value),
                        !stored && !derived && !(generated && hasPasswordFiles()),
                        Optional.of(replaced()).filter(_ -> generated));
            }
            case Binding.Failed(Diagnostic error) ->
                new DeferredLookups.Returned(new EvaluationResult.Failed(error), false);
            case Binding.Unknown(String name) ->
                new DeferredLookups.Returned(new EvaluationResult.Unknown(new TreeSet<>(Set.of(name))), false);
            default -> throw new IllegalStateException("a plugin's result is known, unknown or failed");
        };
    }

    /** Whether this is {@code password} with files only, from which it reads the same passwords again. */
    private boolean hasPasswordFiles() {
        return call.plugin().name().endsWith("password")
                && call.arguments().items().stream()
                        .allMatch(term -> term instanceof Value.Text(String file) && !file.contains("/dev/null"));
    }

    private Diagnostic replaced() {
        return Diagnostic.error(
                        JinjaErrorCode.UNSUPPORTED,
                        call.plugin().describe() + " returns another secret than before the run was interrupted",
                        call.plugin().span())
                .help(
                        "hosts may use the first one: restore its file and resume, or start a new run to replace it everywhere");
    }
}
