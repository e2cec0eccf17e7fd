package dev.rappel.lab.twin;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.LocalCommand;
import java.util.List;

/** Loads and runs the shell scripts of this package. */
final class TwinScripts {
    /** The directory on each host for the twin's own etcdctl and client certificate. */
    static final String TOOLS = "/opt/rappel-twin";

    private TwinScripts() {}

    static String load(String name) {
        return ShellResource.text(TwinScripts.class, name + ".sh");
    }

    static LocalCommand command(LabHost host, String name, List<String> arguments) {
        return host.script(load(name), arguments.toArray(String[]::new));
    }

    /** Runs a command and returns its output lines. If it fails, throws a failure that says {@code what}. */
    static List<String> expect(LocalCommand command, String what) throws Failure, InterruptedException {
        LocalCommand.Result result = command.run();
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, what)
                    .why("exit status " + result.status())
                    .evidence(result.lastLines(10));
        }
        return result.out().lines().toList();
    }
}
