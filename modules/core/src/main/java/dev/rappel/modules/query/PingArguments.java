package dev.rappel.modules.query;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import java.time.Duration;

/** Arguments of {@code ping}. */
public record PingArguments(
        @Doc("The value to return. As in Ansible, `crash` makes the task fail.") @DefaultValue("pong")
        String data,

        @Doc("The timeout of the query.") @DefaultValue("1m")
        Duration deadline) {}
