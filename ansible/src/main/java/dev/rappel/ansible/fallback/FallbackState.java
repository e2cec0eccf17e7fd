package dev.rappel.ansible.fallback;

import dev.rappel.engine.value.Value;

/** What is known about a task that ansible-core executes. */
public sealed interface FallbackState {
    /** Only running it shows what it changes. */
    record Unknown() implements FallbackState {}

    /**
     * The result of the module's check mode.
     *
     * @param isPrivate whether its diff may hold content that other users cannot read
     */
    record Checked(Value.MapValue result, boolean isPrivate) implements FallbackState {}

    /** What Rappel's own implementation of the module sees. */
    record Previewed(NativePreview.Observed<?, ?> observed) implements FallbackState {}

    record Done(Value.MapValue result) implements FallbackState {}
}
