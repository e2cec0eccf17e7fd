package dev.rappel.engine.command;

import dev.rappel.engine.command.DisruptingCommand.Action;
import dev.rappel.engine.command.DisruptingCommand.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the programs that control units, processes and the host, also behind wrappers such as {@code sudo}. */
final class DisruptingCommandFinder {
    private static final Pattern LITERAL = Pattern.compile("\\w[\\w:.@\\\\-]*");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)\\w+=.*");
    private static final Pattern SCRIPT_OPTION = Pattern.compile("-[a-zA-Z]*c[a-zA-Z]*|--command");
    private static final Pattern SHUTDOWN_VERB = Pattern.compile("(?:soft-)?reboot|poweroff|halt|kexec");
    private static final Pattern CONTAINER_VERB = Pattern.compile("stopp?|restart|kill|pause|rmp?|down");

    /** The programs that delay nothing, and cannot be what interrupts a service. */
    private static final Pattern INSTANT =
            Pattern.compile("cd|set|export|echo|printf|logger|cat|ps|pgrep|pidof|grep|awk|cut|disown");

    /** Further programs that interrupt nothing. */
    private static final Pattern HARMLESS = Pattern.compile("sleep|true|false|:|exit|test|\\[\\[?|wait|date|sync");

    /** Stands for an argument that is known only when the command runs. */
    private static final String UNKNOWN = "$";

    /** The depth of wrappers and nested scripts beyond which a command may do anything. */
    private static final int MAX_DEPTH = 50;

    static final Set<String> CONTAINER_VALUED = options("-t --time --timeout -s --signal -n --namespace");

    private static final Set<String> TMUX_VALUED = options("-s -n -c -t -L -S");

    private static final Set<String> SYSTEMCTL_VALUED = options("-s --signal -t --type -p --property -P -H --host -M"
            + " --machine -n --lines -o --output --kill-who --kill-whom --job-mode --root --message --when --state");

    /**
     * A program that runs the command in its arguments.
     *
     * @param valued its options whose value is the next argument
     * @param operands the number of its own operands before the command
     */
    private record Wrapper(Set<String> valued, int operands) {
        Wrapper(String valued, int operands) {
            this(options(valued), operands);
        }
    }

    private static final Map<String, Wrapper> WRAPPERS = Map.ofEntries(
            Map.entry("sudo", new Wrapper("-u --user -g --group -p -C -D -T", 0)),
            Map.entry("doas", new Wrapper("-u", 0)),
            Map.entry("env", new Wrapper("-u --unset -C --chdir", 0)),
            Map.entry("exec", new Wrapper("-a", 0)),
            Map.entry("command", new Wrapper("", 0)),
            Map.entry("busybox", new Wrapper("", 0)),
            Map.entry("nohup", new Wrapper("", 0)),
            Map.entry("setsid", new Wrapper("", 0)),
            Map.entry("time", new Wrapper("-f -o", 0)),
            Map.entry("nice", new Wrapper("-n", 0)),
            Map.entry("ionice", new Wrapper("-c -n", 0)),
            Map.entry("stdbuf", new Wrapper("-i -o -e", 0)),
            Map.entry("nsenter", new Wrapper("-t --target", 0)),
            Map.entry("timeout", new Wrapper("-s --signal -k --kill-after", 1)),
            Map.entry("chroot", new Wrapper("", 1)),
            Map.entry("flock", new Wrapper("-w --wait --timeout -E", 1)),
            Map.entry("runuser", new Wrapper("-u --user -g -G", 0)),
            Map.entry("xargs", new Wrapper("-a -d -E -I -L -n -P -s", 0)),
            Map.entry("daemonize", new Wrapper("-c -e -E -l -o -p -u", 0)),
            Map.entry("screen", new Wrapper("-S -dmS -c -t", 0)),
            Map.entry(
                    "systemd-run",
                    new Wrapper(
                            "-u --unit -p --property -E --setenv --description --slice --uid --gid --nice"
                                    + " --service-type --working-directory --timer-property --on-active --on-boot"
                                    + " --on-startup --on-unit-active --on-unit-inactive --on-calendar",
                            0)));

    private final int depth;

    /** When the enclosing command takes effect. */
    private final Timing timing;

    private final PidSources pids;

    /** Receives the timing of each program that is not recognized. */
    private final Consumer<Timing> otherPrograms;

    private DisruptingCommandFinder(int depth, Timing timing, PidSources pids, Consumer<Timing> otherPrograms) {
        this.depth = depth;
        this.timing = timing;
        this.pids = pids;
        this.otherPrograms = otherPrograms;
    }

    private static DisruptingCommandFinder create(Consumer<Timing> otherPrograms) {
        return new DisruptingCommandFinder(0, Timing.FOREGROUND, PidSources.NONE, otherPrograms);
    }

    static List<DisruptingCommand> inScript(String script) {
        return create(_ -> {}).script(script);
    }

    static List<DisruptingCommand> inArguments(List<String> words, List<String> input) {
        return create(_ -> {}).command(words, input);
    }

    static List<Timing> otherPrograms(List<String> words, List<String> input) {
        List<Timing> timings = new ArrayList<>();
        var _ = create(timings::add).command(words, input);
        return timings;
    }

    private DisruptingCommandFinder noEarlierThan(Timing earliest) {
        return earliest.compareTo(timing) > 0
                ? new DisruptingCommandFinder(depth, earliest, pids, otherPrograms)
                : this;
    }

    private static Set<String> options(String names) {
        return Set.of(names.split(" ", -1));
    }

    private List<DisruptingCommand> script(String script) {
        return script(script, List.of());
    }

    /** Examines a script whose commands inherit this standard input. */
    private List<DisruptingCommand> script(String script, List<String> inherited) {
        List<ShellScriptParser.Command> commands = ShellScriptParser.parse(script);
        List<DisruptingCommand> found = new ArrayList<>();
        boolean awaited = false;
        for (ShellScriptParser.Command command : commands.reversed()) {
            awaited |= command.words().getFirst().equals("wait");
            List<String> input = command.input().isEmpty() ? inherited : command.input();
            DisruptingCommandFinder finder = new DisruptingCommandFinder(
                    depth, timingOf(command, commands, awaited), new PidSources(commands, command), otherPrograms);
            found.addAll(0, finder.command(command.words(), input));
        }
        return found;
    }

    /** @param awaited whether the script waits for its background jobs after this command */
    private Timing timingOf(
            ShellScriptParser.Command command, List<ShellScriptParser.Command> script, boolean awaited) {
        if (timing == Timing.DELAYED) {
            return timing;
        }
        boolean scriptIsDetached = timing == Timing.BACKGROUND;
        if (!scriptIsDetached && (!command.isBackground() || awaited)) {
            return timing;
        }
        boolean startsAtOnce = (scriptIsDetached ? script : command.job())
                .stream()
                        .takeWhile(earlier -> !earlier.equals(command))
                        .allMatch(earlier -> isInstant(earlier.words()));
        return startsAtOnce ? Timing.BACKGROUND : Timing.DELAYED;
    }

    private static boolean isInstant(List<String> words) {
        return words.stream().dropWhile(ASSIGNMENT.asMatchPredicate()).limit(1).allMatch(INSTANT.asMatchPredicate());
    }

    private List<DisruptingCommand> scripts(List<String> texts) {
        return texts.stream().flatMap(text -> script(text).stream()).toList();
    }

    private List<DisruptingCommand> command(List<String> commandLine, List<String> input) {
        return recognize(commandLine, input).stream()
                .map(found -> found.noEarlierThan(timing))
                .toList();
    }

    private List<DisruptingCommand> recognize(List<String> commandLine, List<String> input) {
        List<String> words =
                commandLine.stream().dropWhile(ASSIGNMENT.asMatchPredicate()).toList();
        if (words.isEmpty()) {
            return List.of();
        }
        if (depth == MAX_DEPTH) {
            return anything();
        }
        DisruptingCommandFinder nested = new DisruptingCommandFinder(depth + 1, timing, pids, otherPrograms);
        String path = words.getFirst();
        String program = path.substring(path.lastIndexOf('/') + 1);
        List<String> rest = words.subList(1, words.size());
        CommandArgumentList arguments = CommandArgumentList.parse(rest, Set.of());
        if (path.endsWith("/init.d/" + program)) {
            return unitAction(arguments.operand(0), List.of(program));
        }
        Wrapper wrapper = WRAPPERS.get(program);
        if (wrapper != null) {
            return nested.wrapped(program, wrapper, rest, input);
        }
        return switch (program) {
            case "sh", "bash", "dash", "ash", "ksh", "zsh", "su" -> nested.shell(rest, input);
            case "eval" -> nested.script(String.join(" ", rest));
            case "trap" -> nested.script(arguments.operand(0));
            case "at", "batch" -> nested.noEarlierThan(Timing.DELAYED).shell(List.of(), input);
            case "tmux" -> nested.noEarlierThan(Timing.BACKGROUND).tmux(CommandArgumentList.parse(rest, TMUX_VALUED));
            case "find" ->
                nested.command(
                        rest.stream()
                                .dropWhile(word -> !word.startsWith("-exec"))
                                .skip(1)
                                .toList(),
                        List.of());
            case "systemctl", "deb-systemd-invoke" -> systemctl(rest);
            case "service", "invoke-rc.d", "rc-service" ->
                unitAction(
                        arguments.has("--full-restart") ? "restart" : arguments.operand(1),
                        List.of(arguments.operand(0)));
            case "reboot", "poweroff", "halt" ->
                arguments.has("--help", "-w", "--wtmp-only")
                                || !List.of("", "now").contains(arguments.operand(0))
                        ? List.of()
                        : shutdown(program.equals("reboot") && !arguments.has("-p", "--poweroff", "--halt"));
            case "shutdown" ->
                arguments.has("--help", "--show", "-c", "-k")
                        ? List.of()
                        : shutdown(arguments.has("-r", "--reboot")
                                && arguments.operand(0).matches("now|\\+?0"));
            case "init", "telinit" ->
                arguments.operand(0).matches("[06]")
                        ? shutdown(arguments.operand(0).equals("6"))
                        : List.of();
            case "kill", "pkill", "killall", "killall5", "fuser", "start-stop-daemon" ->
                new KillCommands(pids)
                        .find(program, rest)
                        .map(DisruptingCommandFinder::killing)
                        .orElse(List.of());
            case "docker", "podman", "nerdctl" ->
                containerAction(program, CommandArgumentList.parse(rest, CONTAINER_VALUED));
            case "docker-compose", "podman-compose" -> stopping(arguments, ProcessSelector.Kind.CONTAINERS);
            case "crictl" -> stopping(arguments, ProcessSelector.Kind.PODS);
            case "ctr" -> stopping(arguments, ProcessSelector.Kind.CONTAINERS, ProcessSelector.Kind.PODS);
            case "k3s-killall.sh", "rke2-killall.sh" -> anything();
            case "supervisorctl" -> stopping(arguments, ProcessSelector.Kind.SUPERVISED);
            default ->
                ShutdownCommands.find(program, rest)
                        .map(DisruptingCommandFinder::killing)
                        .orElseGet(() -> otherProgram(program, rest));
        };
    }

    private List<DisruptingCommand> otherProgram(String program, List<String> rest) {
        // A program in a variable may be systemctl or service.
        if (program.contains(UNKNOWN) && (rest.contains("stop") || rest.contains("restart"))) {
            return anything();
        }
        if (!INSTANT.matcher(program).matches() && !HARMLESS.matcher(program).matches()) {
            otherPrograms.accept(timing);
        }
        return List.of();
    }

    private List<DisruptingCommand> shell(List<String> arguments, List<String> input) {
        Optional<String> script = scriptOption(arguments);
        if (script.isPresent()) {
            return script(script.get(), input);
        }
        if (input.stream().allMatch(String::isEmpty)) {
            otherPrograms.accept(timing); // It runs a file.
        }
        return scripts(input);
    }

    private List<DisruptingCommand> tmux(CommandArgumentList arguments) {
        return arguments.operand(0).startsWith("new") ? script(String.join(" ", arguments.operandsFrom(1))) : List.of();
    }

    private static List<DisruptingCommand> stopping(CommandArgumentList arguments, ProcessSelector.Kind... kinds) {
        List<ProcessSelector> processes =
                Stream.of(kinds).map(ProcessSelector::of).toList();
        return stopsContainers(arguments) ? killing(new Kill(processes, Kill.Manner.AWAITED)) : List.of();
    }

    private static boolean stopsContainers(CommandArgumentList arguments) {
        return arguments.operands().stream()
                .takeWhile(word -> !word.matches("exec|run|images?|volume|network"))
                .anyMatch(CONTAINER_VERB.asMatchPredicate());
    }

    private static List<DisruptingCommand> containerAction(String engine, CommandArgumentList arguments) {
        int verb = arguments.operand(0).equals("container") ? 1 : 0;
        List<String> names = arguments.operandsFrom(verb + 1);
        boolean namesContainers =
                CONTAINER_VERB.matcher(arguments.operand(verb)).matches()
                        && !names.isEmpty()
                        && names.stream().allMatch(LITERAL.asMatchPredicate());
        if (!namesContainers) {
            return stopping(arguments, ProcessSelector.Kind.CONTAINERS);
        }
        return names.stream()
                .map(name -> new DisruptingCommand(
                        Action.CONTAINER,
                        Optional.of(name),
                        Kill.awaiting(ProcessSelector.of(ProcessSelector.Kind.CONTAINER, engine, name))))
                .toList();
    }

    private List<DisruptingCommand> wrapped(String program, Wrapper wrapper, List<String> rest, List<String> input) {
        CommandArgumentList arguments = CommandArgumentList.parse(rest, wrapper.valued(), wrapper.operands());
        List<String> inner = arguments.operandsFrom(wrapper.operands());
        return switch (program) {
            case "command" -> arguments.has("-v", "-V") ? List.of() : command(inner, input);
            case "xargs" ->
                command(Stream.concat(inner.stream(), Stream.of(UNKNOWN)).toList(), List.of());
            // It forks if it leads its process group, as it does behind sudo's terminal.
            case "setsid" ->
                noEarlierThan(arguments.has("-w", "--wait") ? timing : Timing.BACKGROUND)
                        .command(inner, input);
            case "daemonize", "screen" -> noEarlierThan(Timing.BACKGROUND).command(inner, input);
            case "systemd-run" -> noEarlierThan(timingOfSystemdRun(arguments)).command(inner, input);
            case "flock", "runuser" -> scriptOption(rest).map(this::script).orElseGet(() -> command(inner, input));
            default -> command(inner, input);
        };
    }

    private static Timing timingOfSystemdRun(CommandArgumentList arguments) {
        if (arguments.options().stream().anyMatch(option -> option.matches("--(on-|(timer|path|socket)-property).*"))) {
            return Timing.DELAYED;
        }
        boolean waits = arguments.has("--wait", "--scope", "--pipe", "-P", "--pty", "-t");
        return waits ? Timing.FOREGROUND : Timing.BACKGROUND;
    }

    /** Returns the script that a shell is given with {@code -c}. */
    static Optional<String> scriptOption(List<String> arguments) {
        return arguments.stream()
                .dropWhile(SCRIPT_OPTION.asMatchPredicate().negate())
                .filter(argument -> !argument.startsWith("-"))
                .findFirst();
    }

    private static List<DisruptingCommand> systemctl(List<String> rest) {
        CommandArgumentList arguments = CommandArgumentList.parse(rest, SYSTEMCTL_VALUED);
        if (arguments.has("--user", "--help", "--dry-run", "-H", "--host", "-M", "--machine")) {
            return List.of();
        }
        String verb = arguments.operand(0);
        List<String> units = arguments.operandsFrom(1);
        String goal = verb.matches("start|isolate") && arguments.operand(1).endsWith(".target")
                ? arguments.operand(1).replaceFirst("\\.target$", "")
                : verb;
        if (SHUTDOWN_VERB.matcher(goal).matches()) {
            return shutdown(!goal.matches("poweroff|halt") && !arguments.has("--when"));
        }
        List<DisruptingCommand> found = switch (verb) {
            case "isolate", "rescue", "emergency", "default", "suspend", "hibernate", "hybrid-sleep" -> anything();
            case "kill" ->
                KillCommands.mannerOf(rest)
                        .map(manner -> signalling(units, manner))
                        .orElse(List.of());
            case "disable", "mask" -> arguments.has("--now") ? unitAction("stop", units) : List.of();
            case "enable" -> arguments.has("--now") ? unitAction("start", units) : List.of();
            default -> unitAction(verb, units);
        };
        Timing earliest = arguments.has("--no-block") ? Timing.QUEUED : Timing.FOREGROUND;
        return found.stream().map(command -> command.noEarlierThan(earliest)).toList();
    }

    private static List<DisruptingCommand> unitAction(String verb, List<String> units) {
        Optional<Action> action = switch (verb) {
            case "start" -> Optional.of(Action.START);
            case "stop", "condstop", "force-stop", "freeze" -> Optional.of(Action.STOP);
            case "reload", "condreload" -> Optional.of(Action.RELOAD);
            case "kill", "force-reload" -> Optional.of(Action.RESTART);
            default -> Optional.of(Action.RESTART).filter(_ -> verb.endsWith("restart") || verb.contains(UNKNOWN));
        };
        return action.stream()
                .flatMap(known -> (units.isEmpty() ? Stream.of(UNKNOWN) : units.stream())
                        .map(unit ->
                                new DisruptingCommand(known, Optional.of(unit).filter(LITERAL.asMatchPredicate()))))
                .toList();
    }

    /** {@code systemctl kill} returns before the unit's process has reacted. */
    private static List<DisruptingCommand> signalling(List<String> units, Kill.Manner manner) {
        return unitAction("kill", units).stream()
                .map(command -> new DisruptingCommand(
                        command.action(),
                        command.unit(),
                        new Kill(List.of(ProcessSelector.ofUnit(command.unit())), manner)))
                .toList();
    }

    private static List<DisruptingCommand> anything() {
        return killing(Kill.awaiting(ProcessSelector.ANY));
    }

    private static List<DisruptingCommand> killing(Kill kill) {
        return List.of(new DisruptingCommand(Action.KILL, Optional.empty(), kill));
    }

    private static List<DisruptingCommand> shutdown(boolean rebootsAtOnce) {
        return List.of(new DisruptingCommand(
                Action.SHUTDOWN, Optional.empty(), Timing.FOREGROUND, rebootsAtOnce, Optional.empty()));
    }
}
