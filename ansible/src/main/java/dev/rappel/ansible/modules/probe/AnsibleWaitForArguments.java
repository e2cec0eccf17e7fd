package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.edit.PythonPattern;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Arguments of {@code ansible.builtin.wait_for}. */
public record AnsibleWaitForArguments(
        @Doc("The host to connect to, as seen from the task's host.") @DefaultValue("127.0.0.1")
        String host,

        @Doc("A TCP port.") @ExampleValue("8080") Optional<Integer> port,

        @Doc("The absolute path of a file. Without `port` and `path`, the task sleeps for `timeout`.")
        @ExampleValue("/run/app/ready")
        Optional<String> path,

        @Doc("The state to wait for. `drained` means that the port has no active connections.") @DefaultValue("started")
        State state,

        @Doc("A regular expression that the port's output, or the last 4 MiB of the file, must match.")
        @ExampleValue("^ready")
        Optional<String> searchRegex,

        @Doc("How long to wait before the task fails, in seconds, including `delay`.") @DefaultValue("300")
        int timeout,

        @Doc("How long to wait before the first check, in seconds.") @DefaultValue("0")
        int delay,

        @Doc("How long to wait between checks, in seconds.") @DefaultValue("1")
        int sleep,

        @Doc("The timeout of each connection attempt, in seconds.") @DefaultValue("5")
        int connectTimeout,

        @Doc("The peers whose connections `drained` ignores.") @DefaultValue("[]")
        List<String> excludeHosts,

        @Doc("The TCP states that `drained` counts.")
        @DefaultValue("[ESTABLISHED, FIN_WAIT1, FIN_WAIT2, SYN_RECV, SYN_SENT, TIME_WAIT]")
        List<String> activeConnectionStates,

        @Doc("The message on timeout.") @ExampleValue("app did not start")
        Optional<String> msg)
        implements Probe {

    /** The state to wait for. */
    public enum State {
        STARTED,
        PRESENT,
        STOPPED,
        ABSENT,
        DRAINED
    }

    public AnsibleWaitForArguments {
        port = port.filter(number -> number != 0);
        path = path.filter(text -> !text.isEmpty());
        if (port.isPresent() && path.isPresent()) {
            throw new IllegalArgumentException("`port` and `path` are mutually exclusive");
        }
        if (port.filter(number -> number < 0 || number > 65535).isPresent()) {
            throw new IllegalArgumentException("`port` must be a number from 1 to 65535");
        }
        if (path.filter(text -> !text.startsWith("/")).isPresent()) {
            throw new IllegalArgumentException("`path` must be an absolute path on the task's host");
        }
        if ((state == State.STOPPED && path.isPresent()) || (state == State.DRAINED && port.isEmpty())) {
            throw new IllegalArgumentException(
                    "the states `stopped` and `drained` need `port`; for a file, use `absent`");
        }
        if (!excludeHosts.isEmpty() && state != State.DRAINED) {
            throw new IllegalArgumentException("`exclude_hosts` needs `state: drained`");
        }
        if (!ActiveConnections.STATES.containsAll(activeConnectionStates)) {
            throw new IllegalArgumentException(
                    "`active_connection_states` may only list " + String.join(", ", ActiveConnections.STATES));
        }
        if (timeout < 0 || delay < 0 || sleep < 0 || connectTimeout < 1) {
            throw new IllegalArgumentException(
                    "`timeout`, `delay` and `sleep` must not be negative, and `connect_timeout` must be greater than 0");
        }
        searchRegex.ifPresent(AnsibleWaitForArguments::compile);
    }

    private static Pattern compile(String regex) {
        return PythonPattern.of("search_regex", regex, Pattern.MULTILINE);
    }

    @Override
    public boolean checksService() {
        return !onlySleeps() && condition().wanted();
    }

    boolean onlySleeps() {
        return port.isEmpty() && path.isEmpty();
    }

    /** As in Ansible, the pattern is ignored when waiting for something to go away. */
    WaitCondition condition() {
        boolean wanted = state == State.STARTED || state == State.PRESENT;
        Optional<Pattern> pattern = searchRegex.filter(_ -> wanted).map(AnsibleWaitForArguments::compile);
        return new WaitCondition(
                host,
                port,
                path,
                wanted,
                pattern.map(Pattern::pattern),
                pattern.map(Pattern::flags).orElse(0),
                true,
                timeout);
    }

    @Override
    public Optional<WaitCondition> waitsFor() {
        return onlySleeps() || state == State.DRAINED ? Optional.empty() : Optional.of(condition());
    }
}
