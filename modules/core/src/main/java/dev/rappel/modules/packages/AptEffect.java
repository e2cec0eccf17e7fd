package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import java.util.List;
import java.util.Set;

/** What a planned act does to apt's state, besides changing packages. */
public enum AptEffect implements Effect {
    /** The package lists are refreshed because the task asks for it. */
    LISTS_REFRESHED,
    /** The package lists are downloaded because the host has none. */
    LISTS_CREATED,
    /** A repository is added or removed. */
    SOURCES_CHANGED,
    /** apt-get runs the task's command. */
    COMMAND_RUN;

    boolean isIn(List<Act> acts) {
        return acts.stream().anyMatch(act -> act.effects().contains(this));
    }

    /** These packages are marked as manually installed. */
    record MarkedManual(Set<String> names) implements Effect {}
}
