package dev.rappel.ansible.fallback;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans a task with Rappel's own module, leaving out the arguments that it lacks. The task then keeps that module's
 * refusals, removals and interruptions although Ansible executes it.
 *
 * @param sources the source text of the arguments that the module has
 */
public record NativePreview<A extends Record, S>(Module<A, S> module, Map<String, String> sources, SourceSpan span) {

    /** The state that the module has observed for one call. */
    public record Observed<A extends Record, S>(Module<A, S> module, ModuleCall<A> call, S state) {
        Observed<A, S> after(List<Act> earlier) {
            return new Observed<>(module, call, module.predict(state, call, earlier));
        }

        Change<S> change() {
            return module.diff(state, call);
        }
    }

    Observed<A, S> observe(HostAccess host, FallbackArguments arguments) throws Failure, InterruptedException {
        ModuleCall<A> call = call(arguments);
        return new Observed<>(module, call, HostObserver.at(() -> host, module.observe(call)));
    }

    GuardVerdict guard(HostAccess host, FallbackArguments arguments, Act act) throws Failure, InterruptedException {
        return module.guard(host, call(arguments), act);
    }

    List<String> removals(FallbackArguments arguments) {
        try {
            return module instanceof Remover<A, S> remover ? remover.removals(call(arguments)) : List.of();
        } catch (Failure _) {
            return List.of(); // The observation reports it.
        }
    }

    boolean mayDisrupt() {
        return module.mayDisrupt(sources);
    }

    private ModuleCall<A> call(FallbackArguments arguments) throws Failure {
        SequencedMap<String, Value> present =
                new LinkedHashMap<>(((Value.MapValue) arguments.implemented().orElseThrow()).fields());
        present.values().removeIf(Value.Nothing.class::isInstance);
        Value.MapValue given = new Value.MapValue(present);
        DiagnosticCollector problems = new DiagnosticCollector();
        A decoded = module.spec()
                .schema()
                .decode(YamlNodes.of(given, span), problems)
                .orElseThrow(() -> Failure.of(
                        Failure.Kind.REFUSED, problems.sorted().getFirst().title()));
        Set<String> secret = given.fields().entrySet().stream()
                .filter(argument -> SecretTexts.isIn(argument.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new ModuleCall<>(decoded, Map.of(), Map.of(), Map.of(), secret, Optional.empty());
    }
}
