package dev.rappel.modules.control;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Outputs;

/** The declarations of the modules that control the run rather than a host. */
public final class ControlSpecs {
    private ControlSpecs() {}

    private static final DeclaredOutput MSG = Outputs.text("msg", "The message.");

    public static final ModuleSpec<AssertArguments> ASSERT =
            ModuleSpec.of("assert", AssertArguments.class, """
                Checks that conditions are true. A false condition fails the task and is reported \
                with the values of its variables. A plan is blocked by a condition that is already \
                known to be false.\
                """, """
                - name: There are enough hosts
                  assert:
                    that: size(groups['app']) >= 3
                    fail_msg: this service needs three hosts
                """).results(MSG);

    public static final ModuleSpec<FailArguments> FAIL = ModuleSpec.of(
                    "fail", FailArguments.class, "Always fails the task; usually combined with `when`.", """
                    - name: Refuse the old layout
                      fail:
                        msg: hosts with the old layout are not handled
                      when: layout == 'old'
                    """)
            .results(MSG);

    public static final ModuleSpec<DebugArguments> DEBUG = ModuleSpec.of(
                    "debug", DebugArguments.class, "Prints a message or a value. Secrets stay masked.", """
                    - debug:
                        msg: "{{inventory_hostname}} gets {{version}}"
                    """)
            .results(new DeclaredOutput("msg", ValueType.Simple.ANY, "The printed message or value."));

    public static final ModuleSpec<SetFactArguments> SET_FACT =
            ModuleSpec.of("set_fact", SetFactArguments.class, """
                Sets host variables for subsequent tasks, in this run only. Each argument defines one \
                variable.\
                """, """
                - set_fact:
                    data_dir: /srv/{{inventory_hostname}}
                """);

    public static final ModuleSpec<PauseArguments> PAUSE = ModuleSpec.of("pause", PauseArguments.class, """
        Pauses for a fixed time or until the operator answers a prompt. A prompt that is \
        the same for several hosts is shown once. To pause between the batches of a \
        rollout, use the strategy's `soak` and `confirm`.\
        """, """
        - pause:
            prompt: Has the load moved away?
        """)
            .results(
                    Outputs.text("user_input", "The text that the user entered."),
                    Outputs.decimal("seconds", "The length of the pause in seconds."));

    public static final ModuleSpec<TimestampArguments> TIMESTAMP = ModuleSpec.of(
                    "timestamp", TimestampArguments.class, """
        Returns the control machine's current time, plus an offset. The clock is read when the \
        run reaches the task, so the result is unknown in a plan and never makes a saved one stale.\
        """, """
        - name: Compute the end of the maintenance
          timestamp:
            offset: 2h
          register: maintenance_end
        """)
            .results(Outputs.text("rfc3339", "The time in UTC, such as `2027-01-31T22:00:00Z`."));
}
