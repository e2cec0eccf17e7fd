package dev.rappel.modules.control;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/** Arguments of {@code debug}. Names follow Ansible where the meaning is the same. */
@MutuallyExclusive(
        value = {"msg", "var"},
        required = true)
public record DebugArguments(
        @Doc("The message or value to print.") @ExampleValue("now at {{version}}")
        Optional<Value> msg,

        @InterpretedAs(ArgumentTextKind.EXPRESSION)
        @Doc("A variable or expression whose value is printed.")
        @ExampleValue("size(groups['app'])")
        Optional<String> var,

        @Doc("The minimum number of `-v` flags at which the message is printed.") @DefaultValue("0") @ExampleValue("1")
        int verbosity) {

    public DebugArguments {
        if (verbosity < 0) {
            throw new IllegalArgumentException("`verbosity` is a number of `-v` flags and must be 0 or more");
        }
    }
}
