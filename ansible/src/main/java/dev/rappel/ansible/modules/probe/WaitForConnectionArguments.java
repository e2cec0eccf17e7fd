package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;

/** Arguments of {@code ansible.builtin.wait_for_connection}. */
public record WaitForConnectionArguments(
        @Doc("How long to keep trying after `delay`, in seconds.") @DefaultValue("600")
        int timeout,

        @Doc("How long to wait before the first attempt, in seconds.") @DefaultValue("0")
        int delay,

        @Doc("How long to wait between attempts, in seconds.") @DefaultValue("1")
        int sleep,

        @Doc("The timeout of each attempt, in seconds.") @DefaultValue("5")
        int connectTimeout,

        @Doc("Whether to log in again afterwards, as `meta: reset_connection` does. Ansible has no such argument.")
        @DefaultValue("false")
        boolean newLogin) {

    public WaitForConnectionArguments {
        if (timeout < 0 || delay < 0 || sleep < 0 || connectTimeout < 1) {
            throw new IllegalArgumentException(
                    "`timeout`, `delay` and `sleep` must not be negative, and `connect_timeout` must be greater than 0");
        }
    }
}
