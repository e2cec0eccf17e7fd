package dev.rappel.engine.run.turn;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Shows the state of the members, and asks the operator whether to go on. Thread-safe. */
final class TurnQuestion {
    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final ServiceStates services;
    private final TurnCounter counter;

    /** Keeps parallel partitions from asking at the same time. */
    private final Lock terminal = new ReentrantLock();

    TurnQuestion(RunLog log, RunControl control, RunPlaybook playbook, ServiceStates services, TurnCounter counter) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.services = services;
        this.counter = counter;
    }

    /** @param declined says why the run ends if the answer is no */
    Ending ask(int play, List<String> hosts, Supplier<Failure> declined) throws InterruptedException {
        terminal.lockInterruptibly();
        try {
            if (!counter.halted().goesOn()) {
                return counter.halted();
            } else if (control.stopCause().isPresent()) {
                throw new InterruptedException("nobody is there to confirm");
            }
            showMembers(play, hosts.getFirst());
            boolean yes = control.interruptibly(() -> control.settings()
                            .prompt()
                            .answer("Continue with " + String.join(", ", hosts) + "? [y/N]", Optional.empty()))
                    .filter(reply -> reply.strip().matches("(?i)y|yes"))
                    .isPresent();
            control.expireObservations();
            log.emit(new Event.BatchConfirmed(log.now(), play, hosts, yes));
            counter.noteAnswer();
            return yes ? Ending.NEXT : counter.halt(declined.get());
        } catch (Failure noTerminal) {
            return counter.halt(noTerminal);
        } finally {
            terminal.unlock();
        }
    }

    private void showMembers(int play, String next) throws InterruptedException {
        control.expireObservations();
        List<String> peers = playbook.partitions(play).partitionOf(next);
        for (List<EndState.Service> onHost : control.each(peers, host -> services.members(play, host))) {
            onHost.forEach(service -> log.report(new Place(play, 0, 0, service.host(), ""), service.describe()));
        }
    }
}
