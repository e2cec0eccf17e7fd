package dev.rappel.modules.command;

import dev.rappel.engine.command.BackgroundWork;
import dev.rappel.engine.command.CommandOutliner;
import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.DisruptingCommand.Action;
import dev.rappel.engine.command.DisruptingCommand.Timing;
import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.command.InferredReload;
import dev.rappel.engine.command.Kill;
import dev.rappel.engine.command.ProcessSelector;
import dev.rappel.engine.command.SuspectedInterruption;
import dev.rappel.engine.command.UserCommand;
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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a command interrupts and starts, according to its text and its {@code disrupts} argument.
 *
 * @param command what runs; for a shell script of Ansible's {@code script}, its content
 * @param found the commands recognized in the text
 * @param declared the value of {@code disrupts}, which replaces the guess for commands that name no unit
 */
public record CommandDisruptions(
        UserCommand command, String text, List<DisruptingCommand> found, Optional<String> declared) {
    private static final String WHOLE_HOST = "host";

    /** The value of {@code disrupts} for a command that interrupts nothing. */
    private static final String NONE = "none";

    /** Matches a command line without branches, so that a stop in it is certain. */
    private static final Pattern UNCONDITIONAL = Pattern.compile("[^;&|\\n]*\\s*");

    private static final Pattern LEADING_SLEEP = Pattern.compile("^sleep \\d+s? *(?:;|&&)");

    /** Matches nginx's own way to reload, which roles often use instead of systemctl. */
    private static final Pattern NGINX_RELOAD = Pattern.compile("(?<![\\w.-])nginx +-s +reload\\b");

    public static void checkDeclared(Optional<String> disrupts) {
        if (disrupts.filter(unit -> !UnitName.isValid(unit)).isPresent()) {
            throw new IllegalArgumentException("`disrupts` takes the name of one unit, `host` or `none`");
        }
    }

    public static CommandDisruptions of(
            UserCommand line, String text, Optional<LocalScript> script, Optional<String> declared) {
        List<DisruptingCommand> found = new ArrayList<>();
        script.ifPresent(file -> found.addAll(file.disruptingCommands()));
        found.addAll(line.disruptingCommands());
        return new CommandDisruptions(
                script.filter(LocalScript::isForShell)
                        .map(file -> new UserCommand(List.of("sh", "-c", file.text()), line.input(), "", Map.of()))
                        .orElse(line),
                script.map(LocalScript::text).orElse(text),
                found,
                declared);
    }

    /** Returns these disruptions for a command that runs as a job, which nothing waits for. */
    public CommandDisruptions asJob() {
        return new CommandDisruptions(
                command,
                text,
                found.stream().map(each -> each.noEarlierThan(Timing.DELAYED)).toList(),
                declared);
    }

    /** Returns the value of {@code disrupts} if it declares an interruption. */
    public static Optional<String> interrupted(Optional<String> disrupts) {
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

    /** Returns the unit that {@code disrupts} names. */
    static Optional<String> unit(Optional<String> disrupts) {
        return interrupted(disrupts).filter(name -> !name.equals(WHOLE_HOST)).map(UnitName::withType);
    }

    private Optional<String> declaredUnit() {
        return unit(declared);
    }

    /** The units that the text or {@code disrupts} names. */
    List<String> units() {
        return Stream.concat(
                        found.stream()
                                .flatMap(each -> each.systemdUnit().stream())
                                .map(UnitName::withType),
                        declaredUnit().stream())
                .toList();
    }

    /** The targets that an Ansible command declares to interrupt, in order. */
    public List<Disruption.Target> targets() {
        Stream<Disruption.Target> recognized = found.stream()
                .filter(each -> each.interrupts() && !addressesProcesses(each))
                .filter(each ->
                        declared.isEmpty() || each.systemdUnit().isPresent() || each.action() == Action.SHUTDOWN)
                .map(each -> target(each.systemdUnit()));
        return Stream.concat(recognized, interrupted(declared).stream().map(_ -> target(declaredUnit())))
                .distinct()
                .toList();
    }

    private static boolean addressesProcesses(DisruptingCommand each) {
        return each.action() == Action.KILL || each.action() == Action.CONTAINER;
    }

    private static Disruption.Target target(Optional<String> unit) {
        return unit.isPresent() ? new Disruption.Unit(UnitName.withType(unit.get())) : new Disruption.WholeHost();
    }

    /** Returns the effects of an Ansible command. What it does to units and to the host counts as declared. */
    public List<Effect> ansibleEffects() {
        boolean stopsOnly = stopsOnly();
        List<Effect> effects = new ArrayList<>();
        for (Disruption.Target target : targets()) {
            effects.add(new Disruption(target, stopsOnly ? Disruption.Extent.LASTING : Disruption.Extent.UNKNOWN));
            if (stopsOnly && target instanceof Disruption.Unit(String unit)) {
                effects.add(new PlannedUnitState(unit, false));
            }
        }
        for (DisruptingCommand each : found) {
            if (!each.interrupts() && each.unit().isPresent()) {
                effects.add(new ServiceStart(target(each.unit())));
                effects.add(new PlannedUnitState(UnitName.withType(each.unit().get()), true));
            }
        }
        if (onlyReloads()) {
            effects.add(new Disruption.Reload());
        }
        boolean outlasts = found.stream().anyMatch(each -> !addressesProcesses(each) && cannotBeAwaited(each));
        if (outlasts || rebootsLater()) {
            effects.add(new Disruption.Detached());
        }
        effects.addAll(inferred(CommandDisruptions::addressesProcesses));
        effects.addAll(commonEffects());
        return effects;
    }

    /** Returns the effects of a native command. All are inferred, except for the interruption that it declares. */
    List<Effect> nativeEffects() {
        List<Effect> effects = new ArrayList<>();
        if (interrupted(declared).isPresent()) {
            effects.add(new Disruption(target(declaredUnit()), Disruption.Extent.UNKNOWN));
        }
        effects.addAll(inferred(_ -> true));
        if (onlyReloads()) {
            found.stream()
                    .flatMap(each -> each.unit().stream())
                    .forEach(unit -> effects.add(new InferredReload(new Disruption.Unit(UnitName.withType(unit)))));
        }
        if (declared.isEmpty()) {
            effects.add(new UndeclaredDisruption());
        }
        effects.addAll(commonEffects());
        return effects;
    }

    private List<Effect> commonEffects() {
        List<Effect> effects = new ArrayList<>(ownReloads());
        if (mayReboot()) {
            effects.add(new Disruption.MayReboot());
        }
        if (declaresWhatCannotBeAwaited()) {
            effects.add(new Disruption.Detached());
        }
        if (found.stream().anyMatch(each -> each.detached() && each.interrupts() && !addressesProcesses(each))) {
            effects.add(BackgroundWork.INTERRUPTION);
        } else if (command.startsDaemon()) {
            effects.add(BackgroundWork.DAEMON);
        }
        effects.addAll(CommandOutliner.effects(
                command.arguments(), command.input(), interrupted(declared).map(_ -> target(declaredUnit()))));
        return effects;
    }

    /** Returns the effects of the selected commands, which count only where they take down a member. */
    private List<Effect> inferred(Predicate<DisruptingCommand> selected) {
        if (declared.equals(Optional.of(WHOLE_HOST))) {
            return List.of();
        }
        List<Effect> named = new ArrayList<>();
        List<Effect> effects = new ArrayList<>();
        for (DisruptingCommand each : found.stream().filter(selected).toList()) {
            Optional<Effect> effect = namedEffect(each);
            effect.ifPresent(named::add);
            if (effect.isPresent() && cannotBeAwaited(each)) {
                named.add(new Disruption.Detached());
            }
            if (declared.isEmpty()) {
                effects.addAll(suspicions(each));
            }
        }
        if (!named.isEmpty()) {
            effects.add(new InferredEffects(named.stream().distinct().toList()));
        }
        return effects.stream().distinct().toList();
    }

    private Optional<Effect> namedEffect(DisruptingCommand each) {
        Disruption.Extent extent = stopsOnly() ? Disruption.Extent.LASTING : Disruption.Extent.UNKNOWN;
        return switch (each.action()) {
            case START -> each.unit().map(_ -> new ServiceStart(target(each.unit())));
            case STOP, RESTART -> each.unit().map(_ -> new Disruption(target(each.unit()), extent));
            case CONTAINER -> each.unit().map(name -> new Disruption(new Disruption.Container(name), extent));
            case SHUTDOWN -> Optional.of(new Disruption(new Disruption.WholeHost(), extent));
            case RELOAD, KILL -> Optional.empty();
        };
    }

    /** Returns what only the host can relate to a member. A container's name is not enough for all guards. */
    private List<SuspectedInterruption> suspicions(DisruptingCommand each) {
        List<ProcessSelector> selectors = switch (each.action()) {
            case KILL, CONTAINER -> each.kill().orElseThrow().processes();
            case RELOAD -> List.of(ProcessSelector.ofUnit(each.unit()));
            case STOP, RESTART -> each.unit().isEmpty() ? List.of(ProcessSelector.ANY) : List.of();
            case START, SHUTDOWN -> List.of();
        };
        boolean reloads =
                each.action() == Action.RELOAD || each.kill().map(Kill::manner).equals(Optional.of(Kill.Manner.RELOAD));
        return selectors.stream()
                .map(processes -> new SuspectedInterruption(
                        processes, ProcessQuery.of(processes, text), reloads, cannotBeAwaited(each)))
                .toList();
    }

    /** Whether it may interrupt something after the command has returned, at a time that nothing on the host shows. */
    private static boolean cannotBeAwaited(DisruptingCommand each) {
        // A reboot is awaited by its boot ID, however late it comes.
        if (!each.interrupts() || !each.detached() || each.action() == Action.SHUTDOWN) {
            return false;
        }
        if (each.timing() == Timing.DELAYED) {
            return true;
        }
        if (each.kill().isPresent()) {
            Kill kill = each.kill().get();
            return !kill.endsProcesses() || !kill.processes().stream().allMatch(ProcessSelector::isExact);
        }
        // A reload leaves no trace once its job is gone.
        return each.unit().isEmpty() || (each.action() == Action.RELOAD && each.timing() == Timing.BACKGROUND);
    }

    /** Returns the interruptions that the command does not wait for, and that an {@link InterruptionWatch} can. */
    List<DisruptingCommand> awaited() {
        return found.stream()
                .filter(each -> each.interrupts() && each.action() != Action.SHUTDOWN && !cannotBeAwaited(each))
                .filter(each -> each.detached()
                        || each.kill()
                                .map(kill -> kill.manner() != Kill.Manner.AWAITED)
                                .orElse(false))
                .toList();
    }

    /** Whether the background job that stops a unit also starts it again. */
    boolean startsInBackground(DisruptingCommand stop) {
        return found.subList(found.indexOf(stop) + 1, found.size()).stream()
                .anyMatch(each -> each.action() == Action.START
                        && each.detached()
                        && each.unit().equals(stop.unit()));
    }

    /** Returns when the programs run that may cause the declared interruption; none if the text shows its cause. */
    private List<Timing> timingsOfDeclared() {
        boolean showsCause = found.stream().anyMatch(this::mayCauseDeclared);
        return interrupted(declared).isEmpty() || showsCause
                ? List.of()
                : DisruptingCommand.timingOfOtherPrograms(command.arguments(), command.input());
    }

    private boolean mayCauseDeclared(DisruptingCommand each) {
        Optional<String> unit = each.systemdUnit().map(UnitName::withType);
        return each.interrupts() && (declaredUnit().isEmpty() || unit.isEmpty() || unit.equals(declaredUnit()));
    }

    private boolean declaresWhatCannotBeAwaited() {
        if (declared.equals(Optional.of(WHOLE_HOST)) && found.stream().anyMatch(CommandDisruptions::cannotBeAwaited)) {
            return true;
        }
        List<Timing> timings = timingsOfDeclared();
        boolean isAllInBackground = !timings.isEmpty() && !timings.contains(Timing.FOREGROUND);
        // Only a unit shows when a job has interrupted it.
        return isAllInBackground
                && (timings.contains(Timing.DELAYED) || declaredUnit().isEmpty());
    }

    /** Returns the declared unit, if a program in the background may be what interrupts it. */
    Optional<String> declaredInBackground() {
        boolean hasJob = timingsOfDeclared().stream().anyMatch(timing -> timing != Timing.FOREGROUND);
        return hasJob && !declaresWhatCannotBeAwaited() ? declaredUnit() : Optional.empty();
    }

    /** Whether the text shows an interruption that {@code disrupts: none} does not rule out. */
    boolean showsInterruption() {
        return found.stream()
                .filter(DisruptingCommand::interrupts)
                .anyMatch(each -> declared.isEmpty() || namedEffect(each).isPresent());
    }

    /** Returns the reloads that a rollback must repeat, although they interrupt nothing and name no unit. */
    private List<Effect> ownReloads() {
        return found.isEmpty() && NGINX_RELOAD.matcher(text).find()
                ? List.of(new InferredReload(new Disruption.Unit("nginx.service")))
                : List.of();
    }

    private boolean stopsOnly() {
        return interrupted(declared).isEmpty()
                && UNCONDITIONAL.matcher(text).matches()
                && found.stream()
                        .allMatch(each ->
                                each.action() == Action.STOP && each.unit().isPresent());
    }

    private boolean onlyReloads() {
        return interrupted(declared).isEmpty()
                && !found.isEmpty()
                && found.stream().allMatch(each -> each.action() == Action.RELOAD);
    }

    private boolean mayReboot() {
        return declared.equals(Optional.of(WHOLE_HOST))
                || found.stream().anyMatch(each -> each.action() == Action.SHUTDOWN);
    }

    /** Whether a new boot shows that the command with this text has done all of its work. */
    boolean onlyReboots(String text) {
        return !found.isEmpty()
                && found.stream().allMatch(each -> each.action() == Action.SHUTDOWN)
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
        return found.stream().anyMatch(each -> each.detached() && each.action() == Action.SHUTDOWN);
    }
}
