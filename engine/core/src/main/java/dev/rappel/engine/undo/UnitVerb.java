package dev.rappel.engine.undo;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What a reversal does to a unit. */
enum UnitVerb {
    START,
    STOP,
    RESTART,
    RELOAD;

    private static final String SCRIPT = ShellResource.compact(UnitVerb.class, "restore-unit.sh");
    private static final String DETAIL = "action";

    /** Generous, because systemd enforces the unit's own limits. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether an act of a reversal has this verb. */
    boolean isIn(Act act) {
        return word().equals(act.details().get(DETAIL));
    }

    /** Whether an act of a reversal makes a service read its files. */
    static boolean loads(Act act) {
        return START.isIn(act) || RESTART.isIn(act) || RELOAD.isIn(act);
    }

    Step step(String unit) {
        return step(unit, "");
    }

    /** @param invocation unless empty, the step leaves the unit alone if it has been restarted since this one */
    Step step(String unit, String invocation) {
        // A unit that was down may have come up with the files that are reverted.
        String verb = (this == START ? RESTART : this).word();
        return new Step.Run(
                Script.of(SCRIPT, TIMEOUT, new Value.Text(unit), new Value.Text(verb), new Value.Text(invocation)));
    }

    /** Returns the act as a plan shows and approves it. */
    Act shown(String subject, String why) {
        return new Act(
                        this == START ? Act.Kind.CHANGE : Act.Kind.INTERRUPT,
                        subject,
                        word() + why,
                        Optional.empty(),
                        this != START,
                        List.of())
                .withDetails(Map.of(DETAIL, word()));
    }

    /** Returns the act with the effects that the guards need. */
    Act act(String unit, String why) {
        Disruption.Unit target = new Disruption.Unit(unit);
        List<Effect> effects = switch (this) {
            case START -> List.of(new ServiceStart(target));
            case STOP -> List.of(new Disruption(target, Disruption.Extent.LASTING));
            case RESTART -> List.of(new Disruption(target, Disruption.Extent.TEMPORARY));
            case RELOAD -> List.of(new Disruption(target, Disruption.Extent.TEMPORARY), new Disruption.Reload());
        };
        return shown(unit, why).withAddedEffects(effects);
    }
}
