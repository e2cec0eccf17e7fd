package dev.rappel.engine.plan;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.Notices;
import java.util.List;
import java.util.Optional;

/** The hazards that a play's own keywords raise. */
public final class PlayHazards implements HazardSource {
    public static final HazardKind OUTAGE = new HazardKind(
            "outage",
            HazardKind.Harm.OUTAGE,
            "The play turns the guards off, so its clusters may lose their quorum",
            "remove `allow_outage`, and the guards take one member at a time",
            Optional.of("allow_outage"),
            true);

    @Override
    public List<HazardKind> hazards() {
        return List.of(OUTAGE);
    }

    /** Returns the play with those hazards. */
    public static PlayPlan addTo(PlayPlan play) {
        if (!play.risksOutage()) {
            return play;
        }
        return play.withAdded(Notices.of(OUTAGE.of("the guards are off in the play \"" + play.title() + "\"", true)));
    }
}
