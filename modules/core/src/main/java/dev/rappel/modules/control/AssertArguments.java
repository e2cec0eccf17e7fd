package dev.rappel.modules.control;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.util.List;
import java.util.Optional;

/** Arguments of {@code assert}. Names follow Ansible where the meaning is the same. */
public record AssertArguments(
        @InterpretedAs(ArgumentTextKind.CONDITION)
        @Doc("Conditions that must all be true.")
        @ExampleValue("[\"port > 1024\", \"size(groups['app']) >= 3\"]")
        List<String> that,

        @Doc("The message if a condition is false.") @ExampleValue("port {{port}} is reserved")
        Optional<String> failMsg,

        @Doc("The message if all conditions are true.") @ExampleValue("all checks passed")
        Optional<String> successMsg) {}
