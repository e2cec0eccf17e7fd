package dev.rappel.engine.command;

import dev.rappel.engine.command.ProcessSelector.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the arguments of the programs that send signals. */
record KillCommands(PidSources pids) {
    /** A signal as an option. Options of one or two letters, such as {@code -P} and {@code -fx}, are none. */
    private static final Pattern SIGNAL_OPTION =
            Pattern.compile("-(?:\\d+|(?i:sig\\w+|hup|int|quit|kill|term|stop|cont|usr[12])|[A-Z]{3,}[\\d+-]*)");

    private static final Set<String> KILLALL_VALUED = Set.of("-u", "--user", "-o", "-y", "-n", "--ns", "-Z");

    /** A signal, and the other arguments of its command. */
    private record Signalled(String signal, List<String> arguments) {
        /** @param options those whose value is the signal */
        static Signalled parse(List<String> all, String... options) {
            List<String> others = new ArrayList<>();
            String signal = "";
            for (int i = 0; i < all.size(); i++) {
                String word = all.get(i);
                if (List.of(options).contains(word) && i + 1 < all.size()) {
                    i++;
                    signal = all.get(i);
                } else if (word.startsWith("--signal=")) {
                    signal = word.substring("--signal=".length());
                } else if (signal.isEmpty()
                        && !others.contains("--")
                        && SIGNAL_OPTION.matcher(word).matches()) {
                    signal = word.substring(1);
                } else {
                    others.add(word);
                }
            }
            return new Signalled(signal, others);
        }

        /** Returns empty for a signal that disturbs no process. */
        Optional<Kill.Manner> manner() {
            return switch (signal.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "")) {
                case "0", "CONT", "18", "CHLD", "URG", "WINCH" -> Optional.empty();
                case "HUP", "1", "USR1", "10", "USR2", "12" -> Optional.of(Kill.Manner.RELOAD);
                case "STOP", "19", "TSTP", "20" -> Optional.of(Kill.Manner.SUSPEND);
                default -> Optional.of(Kill.Manner.TERMINATE);
            };
        }
    }

    /** Returns what the signal among the arguments of {@code systemctl kill} does; empty if nothing. */
    static Optional<Kill.Manner> mannerOf(List<String> arguments) {
        return Signalled.parse(arguments, "-s", "--signal").manner();
    }

    /** Returns empty if the command disturbs no process, or only those that its own script has started. */
    Optional<Kill> find(String program, List<String> arguments) {
        Signalled signalled = switch (program) {
            case "kill" -> Signalled.parse(arguments, "-s", "-n", "--signal");
            case "killall", "start-stop-daemon" -> Signalled.parse(arguments, "-s", "--signal");
            default -> Signalled.parse(arguments, "--signal");
        };
        List<String> rest = signalled.arguments();
        if (rest.contains("--help") || rest.contains("--version")) {
            return Optional.empty();
        }
        List<ProcessSelector> processes = switch (program) {
            case "kill" -> kill(rest);
            case "pkill" -> pids.pgrep(rest);
            case "killall" -> killall(CommandArgumentList.parse(rest, KILLALL_VALUED));
            case "fuser" -> fuser(rest);
            case "start-stop-daemon" -> startStopDaemon(rest);
            default -> List.of(ProcessSelector.ANY);
        };
        return processes.isEmpty() ? Optional.empty() : signalled.manner().map(manner -> new Kill(processes, manner));
    }

    private List<ProcessSelector> kill(List<String> arguments) {
        if (arguments.stream().anyMatch(word -> word.matches("-[lL]|--list|--table"))) {
            return List.of();
        }
        return arguments.stream()
                .filter(word -> !word.equals("--"))
                .flatMap(word -> pids.of(word).stream())
                .distinct()
                .toList();
    }

    private List<ProcessSelector> killall(CommandArgumentList arguments) {
        if (arguments.has("-l", "--list")) {
            return List.of();
        }
        if (arguments.operands().isEmpty()) {
            return List.of(ProcessSelector.ANY); // all processes of a user
        }
        return List.of(
                arguments.has("-r", "--regexp", "-I", "--ignore-case")
                        ? pids.select(Kind.PGREP, List.of("-i", String.join("|", arguments.operands())))
                        : pids.select(Kind.PIDOF, arguments.operands()));
    }

    private List<ProcessSelector> fuser(List<String> arguments) {
        boolean kills = arguments.stream().anyMatch(word -> word.matches("-[a-z]*k[a-zA-Z]*|--kill"));
        return kills ? List.of(pids.fuser(arguments)) : List.of();
    }

    private List<ProcessSelector> startStopDaemon(List<String> arguments) {
        if (!arguments.contains("--stop") && !arguments.contains("-K")) {
            return List.of();
        }
        List<String> words = arguments.stream()
                .flatMap(word -> List.of(word.split("=", 2)).stream())
                .toList();
        // A process must match all options, so any one of them selects at least the right processes.
        for (int i = 0; i + 1 < words.size(); i++) {
            List<String> value = List.of(words.get(i + 1));
            if (words.get(i).matches("-p|--pidfile")) {
                return List.of(pids.select(Kind.PID_FILE, value));
            } else if (words.get(i).matches("-n|--name|-x|--exec")) {
                return List.of(pids.select(Kind.PIDOF, value));
            }
        }
        return List.of(ProcessSelector.ANY);
    }
}
