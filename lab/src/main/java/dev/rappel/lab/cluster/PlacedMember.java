package dev.rappel.lab.cluster;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import java.time.Duration;
import java.util.List;

/** A member and its host. */
record PlacedMember(LabMember member, LabHost host) {
    /** Runs a script that may itself wait for up to the given timeout. */
    LocalCommand.Result run(String script, Duration timeout, List<String> arguments)
            throws Failure, InterruptedException {
        return host.script(script, arguments.toArray(String[]::new))
                .within(timeout.plusSeconds(30))
                .run();
    }

    /** Runs a script with the given standard input and requires it to succeed. */
    LocalCommand.Result expect(String what, String script, byte[] input, List<String> arguments)
            throws Failure, InterruptedException {
        return check(
                what,
                host.script(script, arguments.toArray(String[]::new))
                        .input(input)
                        .run());
    }

    /** Runs a script on the host as root and expects it to succeed. */
    LocalCommand.Result expect(String what, String script, String... arguments) throws Failure, InterruptedException {
        return check(what, host.exec(script, arguments));
    }

    /** Requires that a command on the host has succeeded. */
    LocalCommand.Result check(String what, LocalCommand.Result result) throws Failure {
        return result.orFail(host.name() + ": " + what + " failed", 20);
    }

    /** Returns the journal lines that explain why etcd is down. */
    List<String> journal() throws InterruptedException {
        try {
            return UnitErrorLines.extract(
                    host.exec(LabMemberScripts.JOURNAL).out().lines().toList(), 12);
        } catch (Failure e) {
            return List.of("cannot read the journal: " + e.getMessage());
        }
    }
}
