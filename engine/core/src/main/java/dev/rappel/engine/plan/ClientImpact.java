package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import java.util.List;

/**
 * What a plan says about the clients of the services that it changes.
 *
 * @param allowsPrecautions whether its run may perform acts with {@link dev.rappel.engine.module.Approval#PRECAUTION}
 */
public record ClientImpact(boolean allowsPrecautions, List<ClientForecast> forecasts) {
    /** That of a plan without precautions and forecasts. */
    public static final ClientImpact UNKNOWN = new ClientImpact(false, List.of());

    public ClientImpact {
        forecasts = List.copyOf(forecasts);
    }

    public static List<Act> withoutPrecautions(List<Act> acts) {
        return acts.stream().filter(act -> !act.isPrecaution()).toList();
    }
}
