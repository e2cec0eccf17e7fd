package dev.rappel.engine.module;

import java.util.List;

/** Mutually exclusive arguments: a task sets at most one, or exactly one if {@code required}. */
public record ExclusiveArguments(List<String> names, boolean required) {
    public ExclusiveArguments {
        names = List.copyOf(names);
    }
}
