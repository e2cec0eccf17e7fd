package dev.rappel.engine.command;

import dev.rappel.engine.command.DisruptingCommand.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the programs that control units, processes and the host, also behind wrappers such as {@code sudo}. */
final class DisruptingCommandFinder {
    private static final Pattern LITERAL = Pattern.compile("\\w[\\w:.@\\\\-]*");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)\\w+=.*");
    private static final Pattern SCRIPT_OPTION = Pattern.compile("-[a-zA-Z]*c[a-zA-Z]*|--command");
    private static final Pattern SHUTDOWN_VERB = Pattern.compile("(?:soft-)?reboot|poweroff|halt|kexec");
    private static final Pattern CONTAINER_VERB = Pattern.compile("stopp?|restart|kill|pause|rmp?|down");

    /** Stands for an argument that is known only when the command runs. */
    private static final String UNKNOWN = "$";

    /** The depth of wrappers and nested scripts beyond which a command may do anything. */
    private static final int MAX_DEPTH = 50;

    static final Set<String> CONTAINER_VALUED = options("-t --time --timeout -s --signal -n --namespace");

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
            Map.entry("systemd-run", new Wrapper("-u --unit -p --property -E --on-active --on-calendar", 0)));

    private final int depth;

    private DisruptingCommandFinder(int depth) {
        this.depth = depth;
    }

    static List<DisruptingCommand> inScript(String script) {
        return new DisruptingCommandFinder(0).script(script);
    }

    static List<DisruptingCommand> inArguments(List<String> words, List<String> input) {
        return new DisruptingCommandFinder(0).command(words, input);
    }

    private static Set<String> options(String names) {
        return Set.of(names.split(" ", -1));
    }

    private List<DisruptingCommand> script(String script) {
        return script(script, List.of());
    }

    /** Examines a script whose commands inherit this standard input. */
    private List<DisruptingCommand> script(String script, List<String> inherited) {
        List<DisruptingCommand> found = new ArrayList<>();
        boolean awaited = false;
        for (ShellScriptParser.Command command : ShellScriptParser.parse(script).reversed()) {
            awaited |= command.words().getFirst().equals("wait");
            List<String> input = command.input().isEmpty() ? inherited : command.input();
            found.addAll(0, detachedIf(command.isBackground() && !awaited, command(command.words(), input)));
        }
        return found;
    }

    private List<DisruptingCommand> scripts(List<String> texts) {
        return texts.stream().flatMap(text -> script(text).stream()).toList();
    }

    private List<DisruptingCommand> command(List<String> commandLine, List<String> input) {
        List<String> words =
                commandLine.stream().dropWhile(ASSIGNMENT.asMatchPredicate()).toList();
        if (words.isEmpty()) {
            return List.of();
        }
        if (depth == MAX_DEPTH) {
            return anything(Action.KILL);
        }
        DisruptingCommandFinder nested = new DisruptingCommandFinder(depth + 1);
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
            case "sh", "bash", "dash", "ash", "ksh", "zsh", "su" ->
                scriptOption(rest).map(script -> nested.script(script, input)).orElseGet(() -> nested.scripts(input));
            case "eval" -> nested.script(String.join(" ", rest));
            case "trap" -> nested.script(arguments.operand(0));
            case "at", "batch" -> detachedIf(true, nested.scripts(input));
            case "find" ->
                nested.command(
                        rest.stream()
                                .dropWhile(word -> !word.startsWith("-exec"))
                                .skip(1)
                                .toList(),
                        List.of());
            case "systemctl", "deb-systemd-invoke" -> systemctl(CommandArgumentList.parse(rest, SYSTEMCTL_VALUED));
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
            case "kill", "pkill", "killall", "killall5" -> sendsNoSignal(rest) ? List.of() : anything(Action.KILL);
            case "fuser" ->
                arguments.options().stream().anyMatch(option -> option.matches("-\\w*k\\w*|--kill"))
                        ? anything(Action.KILL)
                        : List.of();
            case "start-stop-daemon" -> arguments.has("--stop", "-K") ? anything(Action.KILL) : List.of();
            case "docker", "podman", "nerdctl" -> containerAction(CommandArgumentList.parse(rest, CONTAINER_VALUED));
            case "docker-compose", "crictl", "supervisorctl" ->
                stopsContainers(arguments) ? anything(Action.KILL) : List.of();
            // A program in a variable may be systemctl or service.
            default ->
                program.contains(UNKNOWN) && (rest.contains("stop") || rest.contains("restart"))
                        ? anything(Action.KILL)
                        : List.of();
        };
    }

    private static boolean stopsContainers(CommandArgumentList arguments) {
        return arguments.operands().stream()
                .takeWhile(word -> !word.matches("exec|run|image|volume|network"))
                .anyMatch(CONTAINER_VERB.asMatchPredicate());
    }

    private static List<DisruptingCommand> containerAction(CommandArgumentList arguments) {
        if (!stopsContainers(arguments)) {
            return List.of();
        }
        int verb = arguments.operand(0).equals("container") ? 1 : 0;
        List<String> names = arguments.operandsFrom(verb + 1);
        return CONTAINER_VERB.matcher(arguments.operand(verb)).matches()
                        && !names.isEmpty()
                        && names.stream().allMatch(LITERAL.asMatchPredicate())
                ? names.stream()
                        .map(name -> new DisruptingCommand(Action.CONTAINER, Optional.of(name)))
                        .toList()
                : anything(Action.KILL);
    }

    private List<DisruptingCommand> wrapped(String program, Wrapper wrapper, List<String> rest, List<String> input) {
        CommandArgumentList arguments = CommandArgumentList.parse(rest, wrapper.valued(), wrapper.operands());
        List<String> inner = arguments.operandsFrom(wrapper.operands());
        return switch (program) {
            case "command" -> arguments.has("-v", "-V") ? List.of() : command(inner, input);
            case "xargs" ->
                command(Stream.concat(inner.stream(), Stream.of(UNKNOWN)).toList(), List.of());
            case "setsid" -> detachedIf(arguments.has("-f", "--fork"), command(inner, input));
            case "systemd-run" -> detachedIf(!arguments.has("--wait", "--scope"), command(inner, input));
            case "flock", "runuser" -> scriptOption(rest).map(this::script).orElseGet(() -> command(inner, input));
            default -> command(inner, input);
        };
    }

    /** Returns the script that a shell is given with {@code -c}. */
    static Optional<String> scriptOption(List<String> arguments) {
        return arguments.stream()
                .dropWhile(SCRIPT_OPTION.asMatchPredicate().negate())
                .filter(argument -> !argument.startsWith("-"))
                .findFirst();
    }

    private static boolean sendsNoSignal(List<String> arguments) {
        return String.join(" ", arguments).matches("(?s)(?:-0|-s 0|--signal[ =]0|-l|--list|--help|--version)(?: .*)?");
    }

    private static List<DisruptingCommand> systemctl(CommandArgumentList arguments) {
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
        return switch (verb) {
            case "isolate", "rescue", "emergency", "default", "suspend", "hibernate", "hybrid-sleep" ->
                anything(Action.KILL);
            case "disable", "mask" -> arguments.has("--now") ? unitAction("stop", units) : List.of();
            case "enable" -> arguments.has("--now") ? unitAction("start", units) : List.of();
            default -> detachedIf(arguments.has("--no-block"), unitAction(verb, units));
        };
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

    private static List<DisruptingCommand> anything(Action action) {
        return List.of(new DisruptingCommand(action, Optional.empty()));
    }

    private static List<DisruptingCommand> shutdown(boolean rebootsAtOnce) {
        return List.of(new DisruptingCommand(Action.SHUTDOWN, Optional.empty(), false, rebootsAtOnce));
    }

    private static List<DisruptingCommand> detachedIf(boolean detached, List<DisruptingCommand> commands) {
        return detached ? commands.stream().map(DisruptingCommand::asDetached).toList() : commands;
    }
}
