package dev.rappel.modules.control;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueText;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that conditions are true. The engine evaluates the conditions, and this module only inspects the results.
 */
public final class AssertModule implements ReadOnlyModule<AssertArguments, AssertModule.Verdicts> {
    /** The evaluated conditions, in the order the task lists them. */
    public record Verdicts(List<ModuleCall.Judged> judged) {
        public Verdicts {
            judged = List.copyOf(judged);
        }

        public Optional<ModuleCall.Judged> firstFalse() {
            return judged.stream()
                    .filter(j -> j.truth().equals(Optional.of(false)))
                    .findFirst();
        }

        /** Returns a check for each condition that the plan cannot evaluate. */
        public List<Act> pendingChecks() {
            return judged.stream()
                    .filter(j -> j.truth().isEmpty())
                    .map(j -> Act.quiet(Act.Kind.CHECK, j.text(), "known later"))
                    .toList();
        }
    }

    @Override
    public ModuleSpec<AssertArguments> spec() {
        return ControlSpecs.ASSERT;
    }

    @Override
    public ObservationMethod<Verdicts> observe(ModuleCall<AssertArguments> call) {
        return new ObservationMethod.Known<>(new Verdicts(call.judged().getOrDefault("that", List.of())));
    }

    @Override
    public Change<Verdicts> diff(Verdicts state, ModuleCall<AssertArguments> call) {
        Optional<ModuleCall.Judged> failed = state.firstFalse();
        if (failed.isPresent()) {
            return new Change.Blocked<>(
                    call.args().failMsg().map(m -> m + "; ").orElse("") + why(failed.get()),
                    call.args().failMsg().isPresent()
                            ? "fix the cause, and run again"
                            : "fix the cause, or correct the assertion",
                    Change.Lifted.BY_RESULTS);
        }
        List<Act> later = state.pendingChecks();
        return later.isEmpty() ? new Change.None<>() : new Change.Some<>(later, state, Set.of());
    }

    private static String why(ModuleCall.Judged failed) {
        String seen = ValueText.line(failed.seen());
        return "`" + failed.text() + "` is false" + (seen.isEmpty() ? "" : " with " + seen);
    }

    @Override
    public Value.MapValue result(Verdicts state, ModuleCall<AssertArguments> call) {
        String message = call.args().successMsg().orElse("all conditions are true");
        return new ResultBuilder().put("msg", call.text("success_msg", message)).fields();
    }
}
