package dev.rappel.engine.simulation;

import dev.rappel.engine.run.control.Pace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A scenario with hooks and a pace, both derived from its seed. Each hook has two commands, and the second hook's first
 * one is named after the result of the first hook's.
 *
 * @param scenario the original one, with more plays that take one host at a time, and perhaps a hook that fails
 */
record ChangeWindow(Scenario scenario, boolean hasHooks, Pace pace) {
    static final String SILENCE = "silence";
    static final String DRAIN = "drain";
    static final String ENABLE = "enable";
    static final String UNSILENCE = "unsilence";
    static final List<String> HOOK_TASKS = List.of(SILENCE, DRAIN, ENABLE, UNSILENCE);

    private static final String HOOKS = """
            , before: [{name: silence, exec: {task: silence}, register: silenced}, {name: drain, exec: {task: drain}}]\
            , after: [{name: enable, exec: {task: enable, item: '{{silenced.content}}'}, when: '!silenced.skipped && !silenced.failed'}\
            , {name: unsilence, exec: {task: unsilence}}]}\
            """;

    static ChangeWindow of(Scenario original) {
        SplittableRandom random = new SplittableRandom(~original.seed());
        boolean hasHooks = random.nextInt(3) > 0;
        List<Scenario.PlaySpec> plays = original.plays().stream()
                .map(play -> hasHooks ? new Scenario.PlaySpec(1, play.soaks(), play.tasks(), play.handlers()) : play)
                .toList();
        List<Fault> faults = new ArrayList<>(random.nextBoolean() ? original.faults() : List.of());
        if (hasHooks && random.nextInt(3) == 0) {
            faults.add(new Fault(
                    Fault.Kind.TASK_FAILS_ONCE,
                    HOOK_TASKS.get(random.nextInt(HOOK_TASKS.size())),
                    original.hosts().get(random.nextInt(original.hosts().size())),
                    ""));
        }
        Pace pace = new Pace(
                random.nextInt(3) == 0,
                Optional.of(Duration.ofMinutes(1)).filter(_ -> random.nextInt(3) == 0),
                random.nextBoolean() ? OptionalInt.of(random.nextInt(1, 3)) : OptionalInt.empty(),
                false);
        return new ChangeWindow(original.with(plays, faults), hasHooks, pace);
    }

    String playbook() {
        return scenario.playbook()
                .lines()
                .map(line -> hasHooks && line.startsWith("  strategy:")
                        ? line.substring(0, line.length() - 1) + HOOKS
                        : line)
                .collect(Collectors.joining("\n"));
    }
}
