package dev.rappel.rehearsal;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.util.List;

/** Loads and runs the shell scripts of this package. */
final class TwinScripts {
    /** The directory on each host for the twin's own etcdctl and client certificate. */
    static final String TOOLS = "/opt/rappel-twin";

    private TwinScripts() {}

    static String load(String name) {
        return ShellResource.text(TwinScripts.class, name + ".sh");
    }

    /** Runs a command and returns its output lines. If it fails, throws a failure that says {@code what}. */
    static List<String> expect(LocalCommand command, String what) throws Failure, InterruptedException {
        return command.run().orFail(what, 10).out().lines().toList();
    }
}
