package dev.rappel.engine.command;

import dev.rappel.engine.command.Kill.Manner;
import dev.rappel.engine.command.ProcessSelector.Kind;
import java.util.List;
import java.util.Optional;

/** Recognizes the programs with which a server is told to stop, as {@code redis-cli shutdown} does. */
final class ShutdownCommands {
    private ShutdownCommands() {}

    /** The server is taken to be this host's, because an address in the arguments may well be its own. */
    static Optional<Kill> find(String program, List<String> arguments) {
        return switch (program.replaceFirst("[.]sh$", "")) {
            case "redis-cli", "valkey-cli" ->
                killIf(hasVerb(arguments, "shutdown"), Manner.AWAITED, "^([^ ]*/)?(redis|valkey)-(server|sentinel)");
            case "mysqladmin", "mariadb-admin" ->
                killIf(hasVerb(arguments, "shutdown"), Manner.TERMINATE, "^([^ ]*/)?(mysqld|mariadbd)( |$)");
            case "zkServer" -> killIf(hasVerb(arguments, "stop|restart"), Manner.TERMINATE, "QuorumPeerMain");
            case "zookeeper-server-stop" -> killIf(true, Manner.TERMINATE, "QuorumPeerMain");
            case "kafka-server-stop" -> killIf(true, Manner.TERMINATE, " kafka[.]Kafka ");
            default -> Optional.empty();
        };
    }

    private static boolean hasVerb(List<String> arguments, String verb) {
        return arguments.stream().anyMatch(word -> word.matches("(?i)" + verb));
    }

    private static Optional<Kill> killIf(boolean stops, Manner manner, String commandLine) {
        ProcessSelector servers = ProcessSelector.of(Kind.PGREP, "-f", commandLine);
        return stops ? Optional.of(new Kill(List.of(servers), manner)) : Optional.empty();
    }
}
