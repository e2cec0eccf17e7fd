package dev.rappel.engine.run.turn;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.PauseWarning;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlannedTurns;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.Turn;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the turns of a run for {@code --stop-after} and {@code --confirm}. Thread-safe. */
final class TurnCounter {
    private final RunLog log;
    private final Plan plan;
    private final Pace pace;
    private final PlannedTurns planned;

    private final SequencedSet<Turn> counted = new LinkedHashSet<>();
    private final Set<Turn> passed = new HashSet<>();
    private boolean changedSinceQuestion;

    /** How the first partition to halt has ended, which the others then share. */
    private Ending halted = Ending.NEXT;

    TurnCounter(RunLog log, Plan plan, Pace pace) {
        this.log = log;
        this.plan = plan;
        this.pace = pace;
        this.planned = new PlannedTurns(plan);
        counted.addAll(pace.begun());
    }

    void recordPace() {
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

    /** Returns those of the hosts that the plan has yet to change. */
    List<String> planned(int play, List<String> hosts) {
        return hosts.stream().filter(host -> planned.contains(play, host)).toList();
    }

    boolean hasTurnFrom(int play) {
        return planned.all().stream().anyMatch(turn -> turn.play() >= play);
    }

    synchronized List<String> limit(int play, List<String> hosts, List<String> withTurn) {
        long free = Math.max(1, pace.stopAfter().orElse(Integer.MAX_VALUE) - others(play, hosts));
        return free >= withTurn.size() ? hosts : hosts.subList(0, hosts.indexOf(withTurn.get((int) free)));
    }

    private long others(int play, List<String> hosts) {
        return pace.stopAfter().isEmpty()
                ? 0
                : counted.stream()
                        .filter(turn -> turn.play() != play || !hosts.contains(turn.host()))
                        .count();
    }

    Ending pauseIfDue(int play) {
        return begin(play, List.of());
    }

    /** Counts the turns of these hosts, unless the run pauses before them. */
    synchronized Ending begin(int play, List<String> hosts) {
        if (halted.goesOn()
                && pace.stopAfter().isPresent()
                && others(play, hosts) >= pace.stopAfter().getAsInt()) {
            return halt(paused(play, "because of --stop-after"));
        } else if (halted.goesOn()) {
            count(play, hosts);
        }
        return halted;
    }

    synchronized void count(int play, List<String> hosts) {
        hosts.forEach(host -> counted.add(new Turn(play, host)));
    }

    synchronized void withdraw(int play, List<String> hosts) {
        hosts.forEach(host -> counted.remove(new Turn(play, host)));
    }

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

    synchronized boolean needsConfirmation() {
        return pace.confirm() && changedSinceQuestion;
    }

    synchronized void noteAnswer() {
        changedSinceQuestion = false;
    }

    synchronized Ending halted() {
        return halted;
    }

    synchronized Ending halt(Failure why) {
        if (halted.goesOn()) {
            halted = new Ending.Halted(why);
        }
        return halted;
    }

    synchronized Failure paused(int play, String cause) {
        String changed = hostsOf(counted.stream());
        String remaining = hostsOf(planned.all().stream()
                .filter(turn -> turn.play() >= play && !passed.contains(turn) && !counted.contains(turn)));
        return Failure.of(Failure.Kind.PAUSED, "paused" + (changed.isEmpty() ? "" : " after " + changed) + ", " + cause)
                .why("still to change: " + remaining + "; no host is locked meanwhile")
                .help(warningsFrom(play));
    }

    static Failure declined(List<String> hosts) {
        return Failure.of(Failure.Kind.INTERRUPTED, "stopped before " + String.join(", ", hosts) + " at your request");
    }

    private static String hostsOf(Stream<Turn> turns) {
        return turns.map(Turn::host).distinct().collect(Collectors.joining(", "));
    }

    private String warningsFrom(int play) {
        return plan.plays().stream()
                .skip(play)
                .flatMap(later -> later.tasks().stream())
                .flatMap(TaskPlan::outcomes)
                .flatMap(outcome -> outcome instanceof PlannedOutcome.Acts work ? work.acts().stream() : Stream.empty())
                .flatMap(act -> act.effects(PauseWarning.class))
                .map(pause -> Note.LABEL + pause.note().line())
                .distinct()
                .collect(Collectors.joining("\n"));
    }
}
