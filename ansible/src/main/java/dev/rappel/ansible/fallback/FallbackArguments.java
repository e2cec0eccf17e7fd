package dev.rappel.ansible.fallback;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The resolved inputs of a task that ansible-core executes. */
public record FallbackArguments(
        @Doc("The module's arguments.") @DefaultValue("{}") Map<String, Value> arguments,

        @Doc("The arguments that Rappel's own implementation of the module has, in its types.")
        Optional<Value> implemented,

        @Doc("For `synchronize`, where its rsync runs.") Optional<Value> synchronize,

        @Doc("Environment variables for the module.") @DefaultValue("{}")
        Map<String, String> environment,

        @Doc("How long the task may run before it is killed.") @DefaultValue("24h")
        Duration deadline,

        @Doc("The unit that the module may stop or restart, or `none`.")
        Optional<String> disrupts,

        @Doc("Whether the module runs in check mode.") @DefaultValue("false")
        boolean checkMode) {

    /** The value of {@code disrupts} for a task that interrupts nothing. */
    static final String NONE = "none";

    public FallbackArguments {
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`timeout` must be greater than 0");
        }
        if (disrupts.filter(unit -> unit.equals("host") || !unit.matches("\\w[\\w:.@\\\\-]*"))
                .isPresent()) {
            throw new IllegalArgumentException("through Ansible, `disrupts` takes the name of one unit, or `none`");
        }
    }
}
