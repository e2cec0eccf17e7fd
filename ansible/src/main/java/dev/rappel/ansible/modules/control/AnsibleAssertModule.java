package dev.rappel.ansible.modules.control;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.control.AssertModule;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Ansible's {@code assert}. A false condition is a failed result, which the task may tolerate. */
public final class AnsibleAssertModule implements ReadOnlyModule<AnsibleAssertModule.Arguments, AssertModule.Verdicts> {
    public static final ModuleSpec<Arguments> SPEC =
            ModuleSpec.of("ansible.builtin.assert", Arguments.class, "Checks that conditions are true.", """
                - assert:
                    that: port > 1024
                """);

    public record Arguments(
            @InterpretedAs(ArgumentTextKind.CONDITION)
            @Doc("Conditions that must all be true.")
            @ExampleValue("[port > 1024]")
            List<String> that,

            @Doc("The message, or a list of lines, if a condition is false.") @ExampleValue("the port is reserved")
            Optional<Value> failMsg,

            @Doc("The message, or a list of lines, if all conditions are true.") @ExampleValue("the port is free")
            Optional<Value> successMsg,

            @Doc("Whether `success_msg` is printed only with `-v`.") @DefaultValue("false")
            boolean quiet) {}

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<AssertModule.Verdicts> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(
                new AssertModule.Verdicts(call.judged().getOrDefault("that", List.of())));
    }

    @Override
    public Change<AssertModule.Verdicts> diff(AssertModule.Verdicts state, ModuleCall<Arguments> call) {
        List<Act> later = state.firstFalse().isPresent() ? List.of() : state.pendingChecks();
        return later.isEmpty() ? new Change.None<>() : new Change.Some<>(later, state, Set.of("failed", "msg"));
    }

    @Override
    public Optional<Message> message(AssertModule.Verdicts state, ModuleCall<Arguments> call) {
        return call.args()
                .successMsg()
                .filter(_ -> state.firstFalse().isEmpty())
                .map(msg ->
                        new Message(call.value("success_msg", msg), call.args().quiet() ? 1 : 0));
    }

    @Override
    public Value.MapValue result(AssertModule.Verdicts state, ModuleCall<Arguments> call) {
        Arguments args = call.args();
        Optional<ModuleCall.Judged> failed = state.firstFalse();
        if (failed.isEmpty()) {
            Value msg = args.successMsg().orElse(new Value.Text("All assertions passed"));
            return new ResultBuilder()
                    .put("msg", call.value("success_msg", msg))
                    .fields();
        }
        return new ResultBuilder()
                .put("failed", true)
                .put("assertion", failed.get().text())
                .put("evaluated_to", false)
                .put("msg", call.value("fail_msg", args.failMsg().orElse(new Value.Text("Assertion failed"))))
                .fields();
    }
}
