package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Parallel;
import java.util.function.Consumer;

/** Controls when the work of a run proceeds: its threads, its clock, and the user's answers and stop request. */
record RunControl(
        RunSettings settings, Parallel parallel, BackgroundTasks background, SharedPrompts prompts, StopRequest stop) {

    RunControl(RunSettings settings, Consumer<Event> events) {
        this(
                settings,
                new Parallel(settings.forks()),
                new BackgroundTasks(settings.time(), events),
                new SharedPrompts(settings.prompt()),
                new StopRequest());
    }

    TimeSource time() {
        return settings.time();
    }
}
