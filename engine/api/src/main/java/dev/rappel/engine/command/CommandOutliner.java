package dev.rappel.engine.command;

import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.MayStart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds what a command line starts, and whether it may change files first. A command that only controls services cannot
 * fix a fault of a member's files, so the start checks hold for it as they do for a module.
 */
public final class CommandOutliner {
    private static final Pattern WRITES_FILE = Pattern.compile(">\\s*+(?!/dev/|/tmp/|/var/log/|[&>])");
    private static final Pattern SHELL = Pattern.compile("(?:ba|da|a|k|z)?sh");

    /** What may precede a program: wrappers, their flags and durations, and assignments. */
    private static final Pattern PREFIX =
            Pattern.compile("(?s)(?:.*/)?(?:sudo|env|exec|nohup|nice|timeout)|-.*|\\d+[smh]?|\\w+=.*");

    private static final Pattern INERT =
            Pattern.compile("systemctl|service|reboot|shutdown|kill|pkill|killall|sleep|echo"
                    + "|printf|logger|true|false|:|set|cd|export|exit|test|\\[\\[?|for|wait|sync|date|hostname|uptime|id|ls|cat|grep"
                    + "|head|tail|seq|pgrep|pidof|journalctl");

    private final List<MayStart> starts = new ArrayList<>();
    private final Set<Disruption.Target> stopped = new HashSet<>();
    private boolean edits;
    private boolean editsBeforeStart;

    private CommandOutliner() {}

    /**
     * Returns the {@link CommandOutline} of a command, and its {@link MayStart}s.
     *
     * @param declared what its task says that it interrupts. Unless the text shows how, that may be a restart
     */
    public static List<Effect> effects(List<String> arguments, String input, Optional<Disruption.Target> declared) {
        String text = String.join(" ", arguments) + "\n" + input;
        CommandOutliner outliner = new CommandOutliner();
        outliner.edits = WRITES_FILE.matcher(text).find();
        outliner.command(arguments, List.of(input));
        declared.filter(target -> !outliner.stopped.contains(target)).ifPresent(target -> outliner.start(target, true));
        List<Effect> effects = new ArrayList<>(outliner.starts);
        effects.add(new CommandOutline(text, outliner.edits, outliner.editsBeforeStart));
        return effects;
    }

    private void command(List<String> commandLine, List<String> input) {
        List<String> words =
                commandLine.stream().dropWhile(PREFIX.asMatchPredicate()).toList();
        if (words.isEmpty()) {
            return;
        }
        String program = words.getFirst().replaceFirst(".*/", "");
        List<String> rest = words.subList(1, words.size());
        Optional<String> script = DisruptingCommandFinder.scriptOption(rest);
        if (SHELL.matcher(program).matches() && script.isPresent()) {
            ShellScriptParser.parse(script.get())
                    .forEach(inner -> command(inner.words(), inner.input().isEmpty() ? input : inner.input()));
        } else if (!controlsContainer(program, rest)) {
            edits |= !isInert(program, rest);
            DisruptingCommandFinder.inArguments(commandLine, input).forEach(this::add);
        }
    }

    private static boolean isInert(String program, List<String> arguments) {
        return switch (program) {
            case "curl" ->
                arguments.stream().noneMatch(word -> word.matches("-[a-zA-Z]*[oO].*|--output|--remote-name"));
            case "systemctl" -> arguments.stream().noneMatch(word -> word.matches("edit|revert|.*set-\\w+|.*\\.mount"));
            default -> INERT.matcher(program).matches();
        };
    }

    private boolean controlsContainer(String program, List<String> rest) {
        CommandArgumentList arguments = CommandArgumentList.parse(rest, DisruptingCommandFinder.CONTAINER_VALUED);
        int position = arguments.operand(0).equals("container") ? 1 : 0;
        String verb = arguments.operand(position);
        if (!program.matches("docker|podman|nerdctl") || !verb.matches("start|restart|stop")) {
            return false;
        }
        for (String name : arguments.operandsFrom(position + 1)) {
            if (verb.equals("stop")) {
                stopped.add(new Disruption.Container(name));
            } else {
                start(new Disruption.Container(name), verb.equals("restart"));
            }
        }
        return true;
    }

    private void add(DisruptingCommand command) {
        Disruption.Target target = command.systemdUnit()
                .<Disruption.Target>map(unit -> new Disruption.Unit(unit.contains(".") ? unit : unit + ".service"))
                .orElseGet(Disruption.WholeHost::new);
        switch (command.action()) {
            case START -> start(target, false);
            // A supervisor restarts what is killed.
            case RESTART, SHUTDOWN, KILL, CONTAINER -> start(target, true);
            case STOP -> stopped.add(target);
            case RELOAD -> {}
        }
    }

    private void start(Disruption.Target target, boolean restarts) {
        starts.add(new MayStart(target, restarts || stopped.contains(target)));
        editsBeforeStart = edits;
    }
}
