package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.Liveness;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Finds the services that an earlier run has started, such as a canary's, and that have crashed since. That is a hazard if
 * the plan goes on to other hosts.
 *
 * @param values those known on each host after planning
 */
public record CrashReview(
        List<Play> plays, Inventory inventory, CallResolver calls, Hosts hosts, LearnedValues values) {
    public static final NoteKind CRASHED = new NoteKind("crashed-service");

    /** @param occurrence differs after each further crash */
    private record Crash(Entry start, String text, String occurrence) {}

    /** Returns the changes, inherited or not, that have started a service which should still be running. */
    public static List<InheritedChange> canaries(Ledger ledger) {
        Stream<InheritedChange> inherited = ledger.inherited().stream()
                .filter(change -> change.role() == InheritedChange.Role.CANARY)
                .filter(change -> ledger.entries().stream()
                        .noneMatch(own -> own.controlsService()
                                && own.on().equals(change.entry().on())));
        Stream<InheritedChange> own = starts(ledger.entries()).stream()
                .map(entry -> new InheritedChange(ledger.origin(), InheritedChange.Role.CANARY, entry));
        return Stream.concat(inherited, own).toList();
    }

    private static List<Entry> starts(List<Entry> entries) {
        return entries.stream()
                .filter(entry -> entry.state() == Entry.State.DONE && !entry.has(Entry.Mark.OUTDATED))
                .filter(entry -> !entry.isInHook() && !entry.leavesMemberDown())
                .filter(entry -> !services(entry).isEmpty())
                .filter(entry -> entries.stream().noneMatch(later -> supersedes(later, entry)))
                .toList();
    }

    /** Returns the services of a change as they were last seen, or else with no crash since systemd has started them. */
    private static List<ServiceInstance> services(Entry change) {
        if (change.lastSeen().isPresent()) {
            return change.lastSeen().get().services();
        }
        // systemd resets its counter with each start on request, but not with a reload.
        List<String> units = change.loadsService() && !change.onlyReloads() ? Subjects.units(change) : List.of();
        return units.stream()
                .map(unit -> new ServiceInstance(Optional.of(unit), "", OptionalInt.of(0), false, List.of()))
                .toList();
    }

    /** Whether a later change has stopped or restarted the service, or may have replaced a process that has no unit. */
    private static boolean supersedes(Entry later, Entry start) {
        if (later.id() <= start.id() || !later.invocation().sharesMachine(start.invocation())) {
            return false;
        }

        boolean hasNoUnit =
                services(start).stream().anyMatch(service -> service.unit().isEmpty());
        if (hasNoUnit) {
            return isUnseenChange(later, start) && (later.controlsService() || later.ranProgram());
        }
        return later.controlsService()
                && !later.onlyReloads()
                && !Collections.disjoint(Subjects.units(later), Subjects.units(start));
    }

    /** Whether a change of the service's machine came after the service was last seen. */
    private static boolean isUnseenChange(Entry later, Entry start) {
        long firstUnseen = start.lastSeen().map(seen -> seen.nextEntry()).orElse(start.id() + 1);
        return later.id() >= firstUnseen && later.invocation().sharesMachine(start.invocation());
    }

    public Notices of(List<PlayPlan> plans, Parallel parallel) throws InterruptedException {
        List<Entry> starts = canaries(calls.ledger()).stream()
                .map(InheritedChange::entry)
                .filter(start -> inventory.host(start.place().host()).isPresent())
                .toList();
        // A host that -l leaves out is checked too: its crash is no less a reason to spare the others.
        return Notices.of(parallel.each(starts, this::crashes).stream()
                .flatMap(List::stream)
                .map(crash -> notice(crash, plans))
                .toList());
    }

    private List<Crash> crashes(Entry start) throws InterruptedException {
        List<Crash> crashes = new ArrayList<>();
        try {
            for (ServiceInstance service : services(start)) {
                (service.unit().isPresent() ? ofUnit(start, service) : ofProcess(start, service))
                        .ifPresent(crashes::add);
            }
        } catch (Failure unknown) {
            // The tasks and the guards decide about a host that cannot be observed.
        }
        return crashes;
    }

    private Optional<Crash> ofUnit(Entry start, ServiceInstance before) throws Failure, InterruptedException {
        String unit = before.name();
        UnitStatus status = UnitStatus.query(access(start), unit);
        ServiceInstance now = status.instance();
        Liveness liveness = Liveness.of(before, status);
        // On a host that has not finished its play, starting a failed unit is the run's own repair.
        boolean hasFailed = liveness == Liveness.FAILED && !start.isOpen();
        boolean hasRespawned = liveness == Liveness.RESPAWNED && !isWatched(start);
        // Stopping a unit that keeps crashing is the usual first reaction, and may reset its counter.
        boolean hasStopped =
                liveness.isDown() && before.needsProcess() && !start.isOpen() && !isFollowedByCommand(start);
        if (!hasFailed && !hasRespawned && !hasStopped) {
            return Optional.empty();
        }
        int crashes = Math.max(1, now.restarts().orElse(1));
        String event = switch (liveness) {
            case FAILED -> "failed";
            case RESPAWNED -> "crashed " + QuantityText.count(crashes, "time");
            default -> "stopped";
        };
        String text = "%s has %s since the roll started it\njournalctl -u %s".formatted(unit, event, unit);
        return Optional.of(new Crash(start, text, unit + " " + now.invocation() + " " + crashes));
    }

    /** Whether the playbook may itself have stopped the service, by a command that does not show it. */
    private boolean isFollowedByCommand(Entry start) {
        return calls.ledger().entries().stream().anyMatch(later -> later.ranProgram() && isUnseenChange(later, start));
    }

    /** A static pod or a container has no counter, so any new process counts as a crash. */
    private Optional<Crash> ofProcess(Entry start, ServiceInstance before) throws Failure, InterruptedException {
        String host = start.place().host();
        Optional<CallResolution.Ready<?, ?>> call = calls.callOf(
                start, plays.get(start.place().play()), inventory.host(host).orElseThrow(), values.bindings(host));
        // The process of a host that has itself failed or was lost may have been replaced by its repair or its boot.
        if (call.isEmpty() || isWatched(start) || start.has(Entry.Mark.UNSOAKED)) {
            return Optional.empty();
        }
        Optional<String> now = process(start, call.get());
        if (now.equals(Optional.of(before.invocation()))) {
            return Optional.empty();
        }
        String text = "%s, which \"%s\" has started, has ended since; %s"
                .formatted(
                        before.name(),
                        start.place().title(),
                        now.map(name -> name + " runs instead").orElse("none runs now"));
        return Optional.of(new Crash(start, text, now.orElse("no process after " + before.name())));
    }

    private <A extends Record, S> Optional<String> process(Entry start, CallResolution.Ready<A, S> ready)
            throws Failure, InterruptedException {
        ModuleCall<A> call = ready.call().done(start.progress().done().orElseGet(ModuleCall::nothing));
        return ready.module()
                .process(HostObserver.at(() -> access(start), ready.module().observe(call)), call);
    }

    private HostAccess access(Entry start) throws Failure, InterruptedException {
        RunAs user = start.invocation().user();
        return HostAccessWithPeers.alone(hosts.to(start.on(), user), hosts, user);
    }

    /** Whether the run finds the crash itself, and rolls the host back as the killed run would have. */
    private boolean isWatched(Entry start) {
        return start.watch().isPresent()
                && calls.ledger().entries().contains(start)
                && calls.ledger().batches().stream()
                        .noneMatch(batch ->
                                batch.pinned() && batch.play() > start.place().play());
    }

    private static Notice notice(Crash crash, List<PlayPlan> plans) {
        Place start = crash.start().place();
        if (!goesOn(start, plans) || isEditedAgain(start, plans.get(start.play()))) {
            return CRASHED.of(crash.text()).on(crash.start().on());
        }
        return ResumeHazards.CRASHED_CANARY
                .of(crash.text())
                .about(crash.occurrence())
                .on(crash.start().on());
    }

    /** Whether the same task may yet run on another host, or any task from its play on restarts a service there. */
    private static boolean goesOn(Place start, List<PlayPlan> plans) {
        for (PlayPlan play : plans.subList(start.play(), plans.size())) {
            for (TaskPlan task : play.tasks()) {
                boolean isSameTask = start.isInTask(play.number(), task.number());
                boolean restartsOthers = task.hostPlans().stream()
                        .filter(host -> !host.host().equals(start.host()))
                        .flatMap(host -> host.iterations().stream())
                        .anyMatch(outcome -> (isSameTask && outcome.mayChange())
                                || outcome.changingActs().stream().anyMatch(Entry::loadsService));
                if (restartsOthers && !task.onFailure()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A crash says nothing about another change, such as its fix or the previous version. */
    private static boolean isEditedAgain(Place start, PlayPlan play) {
        return play.tasks().stream()
                .filter(task -> task.number() < start.task())
                .flatMap(task -> task.iterations(start.host()).stream())
                .filter(outcome -> !outcome.isUnpredictable())
                .flatMap(outcome -> outcome.changingActs().stream())
                .anyMatch(act -> Entry.requiresRestart(act) && !act.startsService() && !act.isPrecaution());
    }
}
