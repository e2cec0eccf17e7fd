package dev.rappel.engine.run.control;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedTurns;
import dev.rappel.engine.plan.Turn;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How fast a run goes from one member to the next. It is no part of the plan.
 *
 * @param confirm whether to ask before each further member
 * @param soak how long to watch each member, in place of the play's own time
 * @param stopAfter how many members to change before the run pauses
 * @param inherited whether it continues that of the run which this one resumes
 * @param begun the turns that have used up part of {@code stopAfter} in that run, although the plan still has them
 */
public record Pace(
        boolean confirm, Optional<Duration> soak, OptionalInt stopAfter, boolean inherited, List<Turn> begun) {
    public static final Pace NONE = new Pace(false, Optional.empty(), OptionalInt.empty(), false);

    public Pace {
        begun = List.copyOf(begun);
    }

    public Pace(boolean confirm, Optional<Duration> soak, OptionalInt stopAfter, boolean inherited) {
        this(confirm, soak, stopAfter, inherited, List.of());
    }

    /**
     * Adds what the resumed run has left of its pace, so that a further option never drops a wait. {@code --soak 0s} alone
     * drops all of it.
     */
    public Pace orContinuing(Optional<RecordedRun> resumed, Plan plan) {
        return resumed.filter(_ -> (!isSet() || slowsDown()) && !plan.resumed().isUndo())
                .flatMap(RecordedRun::unfinishedPace)
                .map(earlier -> continuing(earlier, new PlannedTurns(plan)))
                .orElse(this);
    }

    private Pace continuing(Event.PaceSet earlier, PlannedTurns turns) {
        boolean confirms = confirm || earlier.confirm();
        if (stopAfter.isPresent() || earlier.leave().isEmpty()) {
            return new Pace(confirms, soak.or(earlier::soak), stopAfter, true);
        }
        int remaining = Math.max(0, turns.size() - earlier.leave().getAsInt());
        return new Pace(confirms, soak.or(earlier::soak), OptionalInt.of(remaining), true, turns.begun());
    }

    public boolean isSet() {
        return confirm || soak.isPresent() || stopAfter.isPresent();
    }

    /** Whether it is more than {@code --soak 0s}, which only replaces the pace of a play or an earlier run. */
    public boolean slowsDown() {
        return confirm
                || stopAfter.isPresent()
                || soak.filter(Duration::isPositive).isPresent();
    }

    /** Returns the command-line options that give this pace. */
    public List<String> options() {
        List<String> options = new ArrayList<>(confirm ? List.of("--confirm") : List.of());
        soak.ifPresent(time -> options.add("--soak " + DurationText.print(time)));
        stopAfter.ifPresent(count -> options.add("--stop-after " + count));
        return options;
    }
}
