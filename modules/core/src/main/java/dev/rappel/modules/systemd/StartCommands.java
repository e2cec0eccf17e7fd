package dev.rappel.modules.systemd;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the other units that a unit's start commands stop or restart, as those of a maintenance job do. Only the command
 * lines are examined, so what a script does in turn stays unknown.
 */
public final class StartCommands {
    /** The property with the start commands, as a shell script. */
    private static final String COMMANDS = "start_commands";

    /** The types of service whose start job lasts as long as the commands. */
    private static final Set<String> AWAITED_TYPES = Set.of("oneshot", "forking");

    /** {@code systemctl show} drops the quotes, so the argument of {@code sh -c} is the rest of the command. */
    private static final Pattern SHOWN = Pattern.compile(
            "(?m)^ExecStart(?:Pre|Post)?=\\{ path=.*? ; argv\\[]=(?:\\S*sh (?:-\\w+ )*-\\w*c )?(.*) ; ignore_errors=");

    private static final Pattern WRITTEN = Pattern.compile("(?m)^\\s*ExecStart(?:Pre|Post)?\\s*=\\s*[-+!:]*(.+)");
    private static final Pattern WRITTEN_TYPE = Pattern.compile("(?m)^\\s*Type\\s*=\\s*(\\S+)");

    private StartCommands() {}

    /** Adds the commands in the output of {@code systemctl show}, which has a line for each. */
    public static UnitState withShown(UnitState state, String output) {
        return state.with(COMMANDS, script(SHOWN, output));
    }

    /** Predicts the commands after an act has written the unit's file. */
    static UnitState withWritten(UnitState state, Act act) {
        if (!(act.difference().map(Act.Difference::after).orElse(null) instanceof Value.Scalar content)) {
            return state;
        }
        String text = content.written().replace("\\\n", " ");
        UnitState written = state.with(COMMANDS, script(WRITTEN, text));
        return WRITTEN_TYPE
                .matcher(text)
                .results()
                .findFirst()
                .map(type -> written.with("Type", type.group(1)))
                .orElse(written);
    }

    private static String script(Pattern command, String text) {
        return command.matcher(text).results().map(found -> found.group(1)).collect(Collectors.joining("\n"));
    }

    /** Returns what a start of the unit interrupts. It counts only where that takes down a member. */
    static List<Effect> effects(UnitState state) {
        List<Effect> effects = new ArrayList<>();
        for (DisruptingCommand command : DisruptingCommand.inScript(state.get(COMMANDS))) {
            boolean stops = command.action() == DisruptingCommand.Action.STOP
                    || command.action() == DisruptingCommand.Action.RESTART;
            if (!stops || command.unit().isEmpty()) {
                continue;
            }
            Disruption.Unit other =
                    new Disruption.Unit(UnitName.withType(command.unit().get()));
            effects.add(new Disruption(other, Disruption.Extent.UNKNOWN));
            if (command.detached() || !AWAITED_TYPES.contains(state.get("Type"))) {
                effects.add(new Disruption.Detached());
            }
        }
        return effects.isEmpty()
                ? List.of()
                : List.of(new InferredEffects(effects.stream().distinct().toList()));
    }
}
