package dev.rappel.modules.host;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code reboot}. Names follow Ansible where the meaning is the same. */
public record RebootArguments(
        @Doc("How long to wait for the host to boot and its services to start, in seconds.")
        @DefaultValue("600")
        @ExampleValue("1800")
        int rebootTimeout,

        @Doc("How long to wait after showing `msg` to logged-in users, in seconds.")
        @DefaultValue("0")
        @ExampleValue("60")
        int preRebootDelay,

        @Doc("How long to wait after the host has booted, in seconds.") @DefaultValue("0") @ExampleValue("10")
        int postRebootDelay,

        @Doc("A shell command that must succeed on the host after the reboot, within `reboot_timeout`.")
        @ExampleValue("mountpoint -q /srv/data")
        Optional<String> testCommand,

        @Doc("The message for logged-in users and the host's journal.")
        @DefaultValue("rebooted by Rappel")
        @ExampleValue("kernel update")
        String msg,

        @Doc("Whether to reboot only if the host needs it: Debian's `/run/reboot-required` or SUSE's"
                + " `/run/reboot-needed` exists, `dnf needs-restarting -r` reports it, or a newer kernel than the"
                + " running one is installed.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean onlyIfNeeded) {

    private static final int MAX_SECONDS = (int) Duration.ofDays(1).toSeconds();

    public RebootArguments {
        if (rebootTimeout < 1 || rebootTimeout > MAX_SECONDS) {
            throw new IllegalArgumentException("`reboot_timeout` must be 1 to 86400 seconds");
        }
        if (preRebootDelay < 0
                || preRebootDelay > MAX_SECONDS
                || postRebootDelay < 0
                || postRebootDelay > MAX_SECONDS) {
            throw new IllegalArgumentException("`pre_reboot_delay` and `post_reboot_delay` must be 0 to 86400 seconds");
        }
    }

    Duration timeout() {
        return Duration.ofSeconds(rebootTimeout);
    }
}
