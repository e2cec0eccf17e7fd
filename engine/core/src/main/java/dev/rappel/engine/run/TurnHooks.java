package dev.rappel.engine.run;

import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.Turn;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.StartedServicesCheck;
import dev.rappel.engine.run.turn.Group;
import dev.rappel.engine.run.turn.ServiceStates;
import dev.rappel.engine.run.turn.Turns;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Decides when the {@code after} hook of a host runs. The {@code BatchQueue} decides about {@code before}.
 *
 * <ol>
 *   <li>It is due from the moment that {@code before} has begun, and runs only while the host's member is seen to serve.
 *   <li>It follows the host's turn, once that is committed, so its failure rolls nothing back.
 *   <li>After a failure or a stop request it runs last, when the rollback and the {@code always} tasks are over.
 *   <li>A resumed run catches up on it before it interrupts another host.
 * </ol>
 */
final class TurnHooks implements Turns.Hooks {
    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final BatchTaskRunner.Factory runners;
    private final ServiceStates members;
    private final StartedServicesCheck services;

    /** A hook that has failed is not tried again by the same run. */
    private final Set<Turn> failed = ConcurrentHashMap.newKeySet();

    TurnHooks(
            RunLog log,
            RunControl control,
            RunPlaybook playbook,
            BatchTaskRunner.Factory runners,
            ServiceStates members,
            StartedServicesCheck services) {
        this.services = services;
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.runners = runners;
        this.members = members;
    }

    /** Runs the first hook of each play whose interruption an {@code undo} is about to repeat on a host. */
    @Override
    public List<HostFailure> beforeUndo(String host) throws InterruptedException {
        for (PlayPlan play : playbook.plan().plays()) {
            Optional<Failure> failure =
                    beginsHooks(play, host) ? of(play.number(), host).before() : Optional.empty();
            if (failure.isPresent()) {
                return List.of(new HostFailure(host, failure.get()));
            }
        }
        return List.of();
    }

    /** Distinguishes a host that an {@code undo} interrupts from one whose {@code after} hook is merely due. */
    private boolean beginsHooks(PlayPlan play, String host) {
        List<TaskPlan> before = play.tasks().stream()
                .filter(task -> task.hook().equals(Optional.of(Hook.BEFORE)))
                .toList();
        if (!before.isEmpty()) {
            return before.stream().anyMatch(task -> task.on(host).isPresent());
        }
        boolean isChanged = playbook.plan(0).tasks().stream()
                .flatMap(task -> task.on(host).stream())
                .flatMap(TaskPlan.HostPlan::changingActs)
                .findAny()
                .isPresent();
        return play.runsHooksOn(host)
                && (isChanged || log.ledger().openHooks(play.number(), host).isEmpty());
    }

    /** Finishes the hooks that an earlier run has left open, except on hosts that are yet to be interrupted. */
    List<HostFailure> beforePlay(int play) throws InterruptedException {
        return close(open -> open.play() == play
                && (open.stage() == OpenHooks.Stage.AFTER_BEGUN
                        || (log.ledger().open(open.host()).isEmpty()
                                && !playbook.plan(play).mayChangeInTurn(open.host()))));
    }

    @Override
    public List<HostFailure> after(Group group) throws InterruptedException {
        return close(open -> (group.kind() == Group.Kind.UNDO || open.play() == group.play())
                && group.hosts().contains(open.host()));
    }

    /** Returns the hosts whose hook has failed now. The run's result names all hooks that are still open. */
    List<HostFailure> atEnd() {
        try {
            // A run that was refused or locked out must touch nothing.
            return close(_ -> log.ledger().hasBegunPlay());
        } catch (InterruptedException unanswered) {
            return List.of(); // A hook has asked a question after a stop request.
        }
    }

    private List<HostFailure> close(Predicate<OpenHooks> selected) throws InterruptedException {
        List<HostFailure> failures = new ArrayList<>();
        for (OpenHooks open : log.ledger().openHooks()) {
            String host = open.host();
            if (selected.test(open)
                    && canRun(open)
                    && control.despiteStop(host, () -> members.serves(open.play(), host))) {
                of(open.play(), host).after().ifPresent(failure -> {
                    failed.add(new Turn(open.play(), host));
                    failures.add(new HostFailure(host, failure));
                });
                if (control.stopCause().isEmpty()) {
                    // A command of the hook must not explain a crash that happens later.
                    services.settle(List.of(host));
                }
            }
        }
        return failures;
    }

    private boolean canRun(OpenHooks open) {
        return open.play() != Place.REMOVED
                && !failed.contains(new Turn(open.play(), open.host()))
                && playbook.play(open.play()).hosts().contains(open.host())
                // A hook that the playbook has lost must stay on record.
                && (open.titles().isEmpty() || playbook.plan(open.play()).runsHooksOn(open.host()));
    }

    private HookRun of(int play, String host) {
        return new HookRun(log, control, playbook, runners.create(play, List.of(host)), host);
    }
}
