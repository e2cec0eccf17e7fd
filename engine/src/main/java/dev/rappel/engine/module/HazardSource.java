package dev.rappel.engine.module;

import java.util.List;

/** Lists kinds of hazards, so that {@code --accept} knows their names. Discovered with {@link java.util.ServiceLoader}. */
public interface HazardSource {
    List<HazardKind> hazards();
}
