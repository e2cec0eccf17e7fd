package dev.rappel.modules.probe;

import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.MutuallyExclusive;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Arguments of {@code wait_for}. Names follow Ansible where the meaning is the same. */
@MutuallyExclusive(
        value = {"port", "path"},
        required = true)
public record WaitForArguments(
        @Doc("The host to connect to, as seen from the task's host.")
        @DefaultValue("127.0.0.1")
        @ExampleValue("10.0.0.7")
        String host,

        @Doc("A TCP port, 1 to 65535.") @ExampleValue("8080")
        Optional<Integer> port,

        @Doc("The absolute path of a file on the task's host.") @ExampleValue("/run/app/ready")
        Optional<String> path,

        @Doc(
                "`started` or `present`: the port accepts connections, or the file exists. `stopped` or `absent`: the port is closed, or the file does not exist.")
        @DefaultValue("started")
        State state,

        @Doc("A regular expression that the port's initial output or the file must match; `^` and `$` match at line"
                + " boundaries. With `absent`, the file must not match.")
        @ExampleValue("^ready")
        Optional<String> searchRegex,

        @Doc("How long to wait before the task fails, in seconds, including `delay`.")
        @DefaultValue("300")
        @ExampleValue("30")
        int timeout,

        @Doc("How long to wait before the first check, in seconds.") @DefaultValue("0") @ExampleValue("2")
        int delay,

        @Doc("The timeout for each connection attempt, in seconds.") @DefaultValue("5") @ExampleValue("1")
        int connectTimeout)
        implements Probe {

    private static final int MAX_TIMEOUT_SECONDS = (int) Duration.ofDays(7).toSeconds();

    public WaitForArguments {
        if (port.isPresent() && (port.get() < 1 || port.get() > 65535)) {
            throw new IllegalArgumentException("`port` must be a number from 1 to 65535");
        }
        if (host.isBlank()) {
            throw new IllegalArgumentException("`host` must be a host name or address");
        }
        if (path.isPresent() && (!path.get().startsWith("/") || path.get().indexOf('\0') >= 0)) {
            throw new IllegalArgumentException("`path` must be an absolute path on the task's host");
        }
        if (timeout < 1 || timeout > MAX_TIMEOUT_SECONDS) {
            throw new IllegalArgumentException("`timeout` must be 1 to 604800 seconds (seven days)");
        }
        if (delay < 0 || delay >= timeout) {
            throw new IllegalArgumentException("`delay` must be less than `timeout`");
        }
        if (connectTimeout < 1) {
            throw new IllegalArgumentException("`connect_timeout` must be greater than 0");
        }
        if (port.isPresent() && searchRegex.isPresent() && !state.wanted()) {
            throw new IllegalArgumentException(
                    "`search_regex` cannot match a closed port: remove either `search_regex` or `state`");
        }
        searchRegex.ifPresent(WaitForArguments::compile);
    }

    private static Pattern compile(String regex) {
        try {
            return Pattern.compile(regex, Pattern.MULTILINE);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "`search_regex` is not a valid regular expression: " + e.getDescription(), e);
        }
    }

    @Override
    public boolean checksService() {
        return state.wanted();
    }

    WaitCondition condition() {
        return new WaitCondition(host, port, path, state.wanted(), searchRegex, Pattern.MULTILINE, false, timeout);
    }

    @Override
    public Optional<WaitCondition> waitsFor() {
        return Optional.of(condition());
    }

    /** The state to wait for. */
    public enum State {
        STARTED,
        PRESENT,
        STOPPED,
        ABSENT;

        /** Whether the port must be open or the file must exist. */
        boolean wanted() {
            return this == STARTED || this == PRESENT;
        }
    }
}
