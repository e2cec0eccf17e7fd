package dev.rappel.modules.patroni.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The running PostgreSQL server of a Patroni member.
 *
 * @param oldBinary whether its binary has been replaced since it started
 * @param arguments the content of {@code postmaster.opts}
 */
public record Postmaster(boolean oldBinary, String arguments) {
    private static final String SCRIPT = ScriptFactory.text(Postmaster.class, "postmaster.sh");

    /**
     * Queries the server; empty if it is not running.
     *
     * @throws Failure if that cannot be determined
     */
    public static Optional<Postmaster> of(HostAccess host, PatroniProcess patroni)
            throws Failure, InterruptedException {
        String directory = patroni.config().get("postgresql.data_dir").orElse("");
        ScriptResult reply = host.run(ScriptFactory.reading(SCRIPT, Long.toString(patroni.pid()), directory));
        if (!reply.ok() || directory.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot inspect PostgreSQL's data directory on " + host.name())
                    .help("set `become: true`");
        }
        return reply.out()
                .lines()
                .findFirst()
                .map(binary -> new Postmaster(binary.endsWith(" (deleted)"), reply.out()));
    }

    /** Returns a numeric parameter that Patroni passed on the command line. */
    public Optional<Long> parameter(String name) {
        return Stream.of(arguments.split("[\"\\s]+", -1))
                .filter(argument -> argument.matches("--" + name + "=[0-9]{1,18}"))
                .map(argument -> Long.parseLong(argument.substring(argument.indexOf('=') + 1)))
                .findFirst();
    }
}
