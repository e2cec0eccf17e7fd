package dev.rappel.engine.module;

import java.util.List;
import java.util.ServiceLoader;

/** Lists kinds of hazards, so that {@code --accept} knows their names. Discovered with {@link java.util.ServiceLoader}. */
public interface HazardSource {
    List<HazardKind> hazards();

    /** Returns the kinds that Rappel itself declares. */
    static List<HazardKind> installed() {
        return ServiceLoader.load(HazardSource.class).stream()
                .flatMap(source -> source.get().hazards().stream())
                .toList();
    }
}
