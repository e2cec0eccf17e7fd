package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.PauseWarning;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlannedTurns;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.Turn;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks and pauses between the {@link Turn}s of a run, whether those are batches of a roll or waves of a guard.
 *
 * <p>A turn counts from its beginning, so that parallel partitions cannot exceed {@code --stop-after} together, and stops
 * counting if it ends without a change. A pause unwinds the run as a stop request does. It is taken right before the next
 * turn or play, when the checks of the previous one are over.
 */
final class Pacer {
    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final MemberStates members;
    private final Pace pace;
    private final PlannedTurns planned;

    /** Keeps parallel partitions from asking at the same time. */
    private final Lock terminal = new ReentrantLock();

    private final SequencedSet<Turn> counted = new LinkedHashSet<>();
    private final Set<Turn> passed = new HashSet<>();
    private boolean changedSinceQuestion;
    private Optional<Failure> halt = Optional.empty();

    Pacer(RunLog log, RunControl control, RunPlaybook playbook, MemberStates members) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.members = members;
        this.pace = control.settings().pace();
        this.planned = new PlannedTurns(playbook.plan());
    }

    /** Journals the pace, so that a resumed run keeps it. */
    void record() {
        if (pace.isSet()) {
            log.emit(new Event.PaceSet(
                    log.now(),
                    pace.confirm(),
                    pace.soak(),
                    pace.stopAfter().stream()
                            .map(count -> planned.size() - count)
                            .findFirst()));
        }
    }

    /** Returns why the run has ended between two turns, if it has. */
    synchronized Optional<Failure> halt() {
        return halt;
    }

    /** Returns those hosts of a batch that the plan has yet to change. */
    List<String> withTurn(int play, List<String> batch) {
        return batch.stream().filter(host -> planned.contains(play, host)).toList();
    }

    /** Cuts a batch short where the run is to pause. */
    List<String> limitBatch(int play, List<String> batch) {
        return limit(play, batch, host -> planned.contains(play, host));
    }

    /** Every host of a wave has a turn, also one whose member was down when the plan was made. */
    List<String> limitWave(int play, List<String> wave) {
        return limit(play, wave, _ -> true);
    }

    private synchronized List<String> limit(int play, List<String> hosts, Predicate<String> hasTurn) {
        long free = Math.max(1, pace.stopAfter().orElse(Integer.MAX_VALUE) - others(play, hosts));
        List<String> taken = new ArrayList<>();
        for (String host : hosts) {
            if (hasTurn.test(host) && free-- == 0) {
                break;
            }
            taken.add(host);
        }
        return taken;
    }

    private long others(int play, List<String> hosts) {
        return pace.stopAfter().isEmpty()
                ? 0
                : counted.stream()
                        .filter(turn -> turn.play() != play || !hosts.contains(turn.host()))
                        .count();
    }

    /** @throws InterruptedException if the run pauses here */
    synchronized void beforePlay(int play) throws InterruptedException {
        // A resumed run first gets to where the killed one was.
        boolean caughtUp = playbook.plan().resumed().batches().stream()
                .filter(Ledger.Batch::pinned)
                .noneMatch(batch -> batch.play() >= play);
        if (caughtUp && planned.all().stream().anyMatch(turn -> turn.play() >= play)) {
            pauseIfDue(play, List.of());
        }
    }

    /**
     * Begins the turns of a batch or a wave.
     *
     * @param whole false for a wave within a batch of a roll, whose other hosts may have been edited
     * @throws InterruptedException if the run ends here
     */
    void begin(int play, List<String> changing, boolean whole) throws InterruptedException {

        boolean asks;
        synchronized (this) {
            if (whole && !changing.isEmpty()) {
                pauseIfDue(play, changing);
            }
            changing.forEach(host -> counted.add(new Turn(play, host)));
            asks = pace.confirm() && changedSinceQuestion && !changing.isEmpty();
        }
        if (asks && !confirm(play, changing)) {
            synchronized (this) {
                changing.forEach(host -> counted.remove(new Turn(play, host)));
                // Without `serial`, the remaining hosts may have edits that wait for their restart.
                throw halt(whole && playbook.plan(play).rolls() ? paused(play, "at your request") : declined(changing));
            }
        }
    }

    /** Asks before a batch because the play's strategy says so. */
    void confirmBatch(int play, List<String> batch) throws InterruptedException {
        if (!confirm(play, batch)) {
            throw halt(declined(batch));
        }
    }

    /** Ends the turns that {@link #begin} has begun. */
    synchronized void end(int play, List<String> hosts) {
        for (String host : hosts) {
            Turn turn = new Turn(play, host);
            passed.add(turn);
            if (log.ledger().hasChanged(host, play)) {
                counted.add(turn);
                changedSinceQuestion = true;
            } else {
                counted.remove(turn);
            }
        }
    }

    private void pauseIfDue(int play, List<String> next) throws InterruptedException {
        if (halt.isPresent()) {
            throw new InterruptedException();
        } else if (pace.stopAfter().isPresent()
                && others(play, next) >= pace.stopAfter().getAsInt()) {
            throw halt(paused(play, "because of --stop-after"));
        }
    }

    private synchronized InterruptedException halt(Failure why) {
        halt = halt.or(() -> Optional.of(why));
        return new InterruptedException();
    }

    private Failure paused(int play, String cause) {
        String changed = hostsOf(counted.stream());
        String remaining = hostsOf(planned.all().stream()
                .filter(turn -> turn.play() >= play && !passed.contains(turn) && !counted.contains(turn)));
        return Failure.of(Failure.Kind.PAUSED, "paused" + (changed.isEmpty() ? "" : " after " + changed) + ", " + cause)
                .why("still to change: " + remaining + "; no host is locked meanwhile")
                .help(warningsFrom(play));
    }

    private static String hostsOf(Stream<Turn> turns) {
        return turns.map(Turn::host).distinct().collect(Collectors.joining(", "));
    }

    private String warningsFrom(int play) {
        return playbook.plan().plays().stream()
                .skip(play)
                .flatMap(later -> later.tasks().stream())
                .flatMap(TaskPlan::outcomes)
                .flatMap(outcome -> outcome instanceof PlannedOutcome.Acts work ? work.acts().stream() : Stream.empty())
                .flatMap(act -> act.effects(PauseWarning.class))
                .map(PauseWarning::text)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    private static Failure declined(List<String> hosts) {
        return Failure.of(Failure.Kind.INTERRUPTED, "stopped before " + String.join(", ", hosts) + " at your request");
    }

    private boolean confirm(int play, List<String> hosts) throws InterruptedException {
        terminal.lockInterruptibly();
        try {
            if (control.stopCause().isPresent() || halt().isPresent()) {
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
            synchronized (this) {
                changedSinceQuestion = false;
            }
            return yes;
        } catch (Failure noTerminal) {
            throw halt(noTerminal);
        } finally {
            terminal.unlock();
        }
    }

    private void showMembers(int play, String next) throws InterruptedException {
        control.expireObservations();
        List<String> peers = playbook.partitions(play).partitionOf(next);
        List<List<String>> states = control.each(peers, host -> members.describe(play, host));
        for (int i = 0; i < peers.size(); i++) {
            Place place = new Place(play, 0, 0, peers.get(i), "");
            states.get(i).forEach(state -> log.report(place, state));
        }
    }
}
