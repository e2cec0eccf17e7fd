package dev.rappel.modules.command;

import dev.rappel.engine.command.CommandOutliner;
import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.command.InferredReload;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.modules.systemd.PlannedUnitState;
import dev.rappel.modules.systemd.UnitName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    /** The value of {@code disrupts} for a command that interrupts nothing. */
    private static final String NONE = "none";

    /** Matches a command line without branches, so that a stop in it is certain. */
    private static final Pattern UNCONDITIONAL = Pattern.compile("[^;&|\\n]*\\s*");

    private static final Pattern LEADING_SLEEP = Pattern.compile("^sleep \\d+s? *(?:;|&&)");

    /** Matches nginx's own way to reload, which roles often use instead of systemctl. */
    private static final Pattern NGINX_RELOAD = Pattern.compile("(?<![\\w.-])nginx +-s +reload\\b");

    static void checkDeclared(Optional<String> disrupts) {
        if (disrupts.filter(unit -> !UnitName.isValid(unit)).isPresent()) {
            throw new IllegalArgumentException("`disrupts` takes the name of one unit, `host` or `none`");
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

    /** Returns the value of {@code disrupts} if it declares an interruption. */
    static Optional<String> interrupted(Optional<String> disrupts) {
        return disrupts.filter(name -> !name.equals(NONE));
    }

    /** Whether arguments that cannot be evaluated yet may declare an interruption. */
    static boolean mayDeclare(Map<String, String> arguments) {
        return !arguments.getOrDefault("disrupts", NONE).matches("[\"']?" + NONE + "[\"']?");
    }

    /** Whether arguments that cannot be evaluated yet say nothing about the command's effects. */
    static boolean declaresNothing(Map<String, String> arguments) {
        return !arguments.containsKey("disrupts")
                && arguments.getOrDefault("read_only", "false").matches("(?i)false|no|off");
    }

    /** The unit that {@code disrupts} names. */
    Optional<String> declaredUnit() {
        return interrupted(declared).filter(name -> !name.equals(WHOLE_HOST)).map(UnitName::withType);
    }

    /** The units that the text or {@code disrupts} names. */
    List<String> units() {
        return Stream.concat(
                        found.stream()
                                .flatMap(command -> command.systemdUnit().stream())
                                .map(UnitName::withType),
                        declaredUnit().stream())
                .toList();
    }

    /** The interrupted targets, in order. */
    List<Disruption.Target> targets() {
        Stream<Disruption.Target> recognized = found.stream()
                .filter(DisruptingCommand::interrupts)
                .filter(command -> declared.isEmpty()
                        || command.systemdUnit().isPresent()
                        || command.action() == DisruptingCommand.Action.SHUTDOWN)
                .map(command -> target(command.systemdUnit()));
        return Stream.concat(recognized, interrupted(declared).stream().map(_ -> target(declaredUnit())))
                .distinct()
                .toList();
    }

    private static Disruption.Target target(Optional<String> unit) {
        return unit.isPresent() ? new Disruption.Unit(UnitName.withType(unit.get())) : new Disruption.WholeHost();
    }

    /** Returns the effects of the command with this text. */
    List<Effect> effects(String text) {
        boolean stopsOnly = stopsOnly(text);
        List<Effect> effects = new ArrayList<>(ownReloads(text));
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
            effects.add(new Disruption.MayReboot());
        }
        if (isDetached()) {
            effects.add(new Disruption.Detached());
        }
        return effects;
    }

    /**
     * Returns the effects of a native command besides the interruption that it declares. Only what the text names
     * counts: a guess such as that for {@code kill} would block plays that are safe.
     */
    List<Effect> nativeEffects(String text) {
        Disruption.Extent extent = stopsOnly(text) ? Disruption.Extent.LASTING : Disruption.Extent.UNKNOWN;
        List<Effect> inferred = found.stream()
                .flatMap(command -> switch (command.action()) {
                    case START -> command.unit().<Effect>map(_ -> new ServiceStart(target(command.unit()))).stream();
                    case STOP, RESTART ->
                        command.unit().<Effect>map(_ -> new Disruption(target(command.unit()), extent)).stream();
                    case CONTAINER ->
                        command
                                .unit()
                                .<Effect>map(name -> new Disruption(new Disruption.Container(name), extent))
                                .stream();
                    case SHUTDOWN -> Stream.of(new Disruption(new Disruption.WholeHost(), extent));
                    case RELOAD, KILL -> Stream.<Effect>empty();
                })
                .distinct()
                .toList();
        List<Effect> effects = new ArrayList<>(ownReloads(text));
        if (!inferred.isEmpty() && !declared.equals(Optional.of(WHOLE_HOST))) {
            effects.add(new InferredEffects(inferred, isDetached()));
        }
        if (onlyReloads()) {
            found.stream()
                    .flatMap(command -> command.unit().stream())
                    .forEach(unit -> effects.add(new InferredReload(new Disruption.Unit(UnitName.withType(unit)))));
        }
        if (declared.isEmpty()) {
            effects.add(new UndeclaredDisruption());
        }
        if (mayReboot()) {
            effects.add(new Disruption.MayReboot());
        }
        return effects;
    }

    /** Returns the effects that the start checks read. */
    List<Effect> outline(List<String> commandLine, String input) {
        return CommandOutliner.effects(commandLine, input, interrupted(declared).map(_ -> target(declaredUnit())));
    }

    List<Effect> outline(AnsibleCommand command, Optional<LocalScript> script) {
        return outline(
                command.style() == AnsibleCommand.Style.COMMAND
                        ? command.commandLine()
                        : List.of(
                                "sh",
                                "-c",
                                script.filter(LocalScript::isForShell)
                                        .map(LocalScript::text)
                                        .orElse(command.text())),
                command.streams().stdin());
    }

    /** Returns the reloads that a rollback must repeat, although they interrupt nothing and name no unit. */
    private List<Effect> ownReloads(String text) {
        return found.isEmpty() && NGINX_RELOAD.matcher(text).find()
                ? List.of(new InferredReload(new Disruption.Unit("nginx.service")))
                : List.of();
    }

    private boolean stopsOnly(String text) {
        return interrupted(declared).isEmpty()
                && UNCONDITIONAL.matcher(text).matches()
                && found.stream()
                        .allMatch(command -> command.action() == DisruptingCommand.Action.STOP
                                && command.unit().isPresent());
    }

    private boolean onlyReloads() {
        return interrupted(declared).isEmpty()
                && !found.isEmpty()
                && found.stream().allMatch(command -> command.action() == DisruptingCommand.Action.RELOAD);
    }

    private boolean mayReboot() {
        return declared.equals(Optional.of(WHOLE_HOST))
                || found.stream().anyMatch(command -> command.action() == DisruptingCommand.Action.SHUTDOWN);
    }

    /** Whether a new boot shows that the command with this text has done all of its work. */
    boolean onlyReboots(String text) {
        return !found.isEmpty()
                && found.stream().allMatch(command -> command.action() == DisruptingCommand.Action.SHUTDOWN)
                && UNCONDITIONAL
                        .matcher(LEADING_SLEEP.matcher(text).replaceFirst(""))
                        .matches();
    }

    /**
     * Whether a task waits for the command's reboot even if it interrupts no member. It must not wait there for a host that
     * is powered off, or for a reboot that is scheduled for the night.
     */
    boolean awaitsRebootAnywhere() {
        return declared.equals(Optional.of(WHOLE_HOST))
                || (!declared.equals(Optional.of(NONE)) && found.stream().anyMatch(DisruptingCommand::rebootsAtOnce));
    }

    /** Whether a background job may request a shutdown after the command has returned. */
    boolean rebootsLater() {
        return found.stream()
                .anyMatch(command -> command.detached() && command.action() == DisruptingCommand.Action.SHUTDOWN);
    }

    /**
     * Whether a unit or the host may go down after the command has returned. A detached {@code kill} does not count:
     * it is usually the timeout of a process that the script started.
     */
    private boolean isDetached() {
        return found.stream()
                .anyMatch(command -> command.detached()
                        && command.interrupts()
                        && command.action() != DisruptingCommand.Action.KILL
                        && command.action() != DisruptingCommand.Action.CONTAINER);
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
