package dev.rappel.modules.command;

import dev.rappel.engine.module.DisruptingCommand;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.modules.systemd.PlannedUnitState;
import dev.rappel.modules.systemd.UnitName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a command interrupts and starts, according to its text and its {@code disrupts} argument.
 *
 * @param found the commands recognized in the text
 * @param declared the value of {@code disrupts}, which replaces the guess for commands that name no unit
 */
record CommandDisruptions(List<DisruptingCommand> found, Optional<String> declared) {
    static final String WHOLE_HOST = "host";

    /** Matches a command line without branches, so that a stop in it is certain. */
    private static final Pattern UNCONDITIONAL = Pattern.compile("[^;&|\\n]*\\s*");

    /** Marks a command after which the task must wait for a possible reboot. */
    record MayReboot() implements Effect {}

    static void checkDeclared(Optional<String> disrupts) {
        if (disrupts.filter(unit -> !UnitName.isValid(unit)).isPresent()) {
            throw new IllegalArgumentException("`disrupts` takes the name of one unit, or `host`");
        }
    }

    static CommandDisruptions of(AnsibleCommand command, Optional<LocalScript> script) {
        List<DisruptingCommand> found = new ArrayList<>();
        if (command.style() == AnsibleCommand.Style.COMMAND) {
            found.addAll(DisruptingCommand.inArguments(
                    command.commandLine(), command.streams().stdin()));
        } else {
            script.ifPresent(file -> found.addAll(file.disruptingCommands()));
            found.addAll(DisruptingCommand.inArguments(
                    List.of("sh", "-c", command.text()), command.streams().stdin()));
        }
        return new CommandDisruptions(found, command.safety().disrupts());
    }

    /** The unit that {@code disrupts} names. */
    Optional<String> declaredUnit() {
        return declared.filter(name -> !name.equals(WHOLE_HOST)).map(UnitName::withType);
    }

    /** The interrupted targets, in order. */
    List<Disruption.Target> targets() {
        Stream<Disruption.Target> recognized = found.stream()
                .filter(DisruptingCommand::interrupts)
                .filter(command -> declared.isEmpty()
                        || command.unit().isPresent()
                        || command.action() == DisruptingCommand.Action.SHUTDOWN)
                .map(command -> target(command.unit()));
        return Stream.concat(recognized, declared.stream().map(_ -> target(declaredUnit())))
                .distinct()
                .toList();
    }

    private static Disruption.Target target(Optional<String> unit) {
        return unit.isPresent() ? new Disruption.Unit(UnitName.withType(unit.get())) : new Disruption.WholeHost();
    }

    /** Returns the effects of the command with this text. */
    List<Effect> effects(String text) {
        boolean stopsOnly = declared.isEmpty()
                && UNCONDITIONAL.matcher(text).matches()
                && found.stream()
                        .allMatch(command -> command.action() == DisruptingCommand.Action.STOP
                                && command.unit().isPresent());
        List<Effect> effects = new ArrayList<>();
        for (Disruption.Target target : targets()) {
            effects.add(new Disruption(target, stopsOnly ? Disruption.Extent.LASTING : Disruption.Extent.UNKNOWN));
            if (stopsOnly && target instanceof Disruption.Unit(String unit)) {
                effects.add(new PlannedUnitState(unit, false));
            }
        }
        for (DisruptingCommand command : found) {
            if (!command.interrupts() && command.unit().isPresent()) {
                effects.add(new ServiceStart(target(command.unit())));
                effects.add(
                        new PlannedUnitState(UnitName.withType(command.unit().get()), true));
            }
        }
        if (onlyReloads()) {
            effects.add(new Disruption.Reload());
        }
        if (mayReboot()) {
            effects.add(new MayReboot());
        }
        if (isDetached()) {
            effects.add(new Disruption.Detached());
        }
        return effects;
    }

    private boolean onlyReloads() {
        return declared.isEmpty()
                && !found.isEmpty()
                && found.stream().allMatch(command -> command.action() == DisruptingCommand.Action.RELOAD);
    }

    private boolean mayReboot() {
        return declared.equals(Optional.of(WHOLE_HOST))
                || found.stream().anyMatch(command -> command.action() == DisruptingCommand.Action.SHUTDOWN);
    }

    /**
     * Whether a unit or the host may go down after the command has returned. A detached {@code kill} does not count:
     * it is usually the timeout of a process that the script started.
     */
    private boolean isDetached() {
        return found.stream()
                .anyMatch(command -> command.detached()
                        && command.interrupts()
                        && command.action() != DisruptingCommand.Action.KILL);
    }

    /** Returns the plan's line about the interruptions, preceded by a line break; empty if there are none. */
    String describe() {
        return targets().isEmpty()
                ? ""
                : targets().stream()
                        .map(target -> target instanceof Disruption.Unit(String unit) ? unit : "the host")
                        .collect(Collectors.joining(", ", "\nmay interrupt ", ""));
    }
}
