package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs playbooks and shell commands, and asserts their exit status. */
public final class Operator {
    private Operator() {}

    /** Runs a playbook without a prompt, and returns its output on one line. */
    public static String run(TestRoll roll, int status, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result result = roll.rappel(
                "run",
                playbook,
                Stream.concat(Stream.of("-y"), Stream.of(arguments)).toArray(String[]::new));
        String output = result.out() + result.err();
        assertThat(result.status()).as(output).isEqualTo(status);
        return output.replaceAll("\\s+", " ");
    }

    /** Runs a script as root, stopping at its first error, and returns its output. */
    public static String exec(TestRoll roll, String host, String script) throws Exception {
        LocalCommand.Result result = roll.host(host).exec("set -e; PATH=/usr/local/bin:$PATH\n" + script);
        assertThat(result.ok()).as(result.out() + result.err()).isTrue();
        return result.out().strip();
    }

    /** Plans a playbook, which must not be blocked, and returns the output on one line. */
    public static String plan(TestRoll roll, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result result = roll.rappel("plan", playbook, arguments);
        String output = result.out() + result.err();
        assertThat(result.status()).as(output).isZero();
        return output.replaceAll("\\s+", " ");
    }

    /** Returns the first match of a remedy in a run's output. */
    public static MatchResult remedy(String output, String regex) {
        return Pattern.compile(regex)
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + regex + " in: " + output));
    }
}
