package dev.rappel.engine.plan;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.Notices;
import java.util.List;
import java.util.Optional;

/** The hazards that follow from how a play is written. */
public final class PlayHazards implements HazardSource {
    public static final HazardKind OUTAGE = new HazardKind(
            "outage",
            HazardKind.Harm.OUTAGE,
            "The play turns the guards off, so its clusters may lose their quorum",
            "remove `allow_outage`, and the guards take one member at a time",
            Optional.of("allow_outage"),
            true);

    public static final HazardKind PREMATURE_CHECK = new HazardKind(
            "premature-check",
            HazardKind.Harm.WRONG_RESULT,
            "A task in a roll checks the whole cluster, with the hosts that later batches have yet to change. It would fail after the first member's interruption",
            "move the task to a following play without `serial`");

    @Override
    public List<HazardKind> hazards() {
        return List.of(OUTAGE, PREMATURE_CHECK);
    }

    /** Returns the play with the hazard that its {@code allow_outage} accepts. */
    public static PlayPlan addTo(PlayPlan play) {
        if (!play.risksOutage()) {
            return play;
        }
        return play.withAdded(Notices.of(OUTAGE.of("the guards are off in the play \"" + play.title() + "\"", true)));
    }
}
