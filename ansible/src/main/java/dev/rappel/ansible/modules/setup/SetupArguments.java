package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import java.time.Duration;
import java.util.List;

/** Arguments of {@code ansible.builtin.setup}. */
public record SetupArguments(
        @Doc("Has no effect: all facts are gathered.") @DefaultValue("[all]")
        List<String> gatherSubset,

        @Doc("Has no effect: all facts are returned.") @DefaultValue("[]")
        List<String> filter,

        @Doc("How long to wait for the sizes of mounted file systems.") @DefaultValue("10s")
        Duration gatherTimeout,

        @Doc("The directory of local facts.") @DefaultValue("/etc/ansible/facts.d")
        String factPath,

        @Doc("The timeout for gathering all facts.") @DefaultValue("2m")
        Duration deadline) {}
