package dev.rappel.engine.run.control;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Parallel;
import java.util.function.Consumer;

/** Controls when the work of a run proceeds: its threads, its clock, and the user's answers and stop request. */
public record RunControl(
        RunSettings settings, Parallel parallel, BackgroundTasks background, SharedPrompts prompts, StopRequest stop) {

    public RunControl(RunSettings settings, Consumer<Event> events) {
        this(
                settings,
                new Parallel(settings.forks()),
                new BackgroundTasks(settings.time(), events),
                new SharedPrompts(settings.prompt()),
                new StopRequest());
    }

    public TimeSource time() {
        return settings.time();
    }
}
