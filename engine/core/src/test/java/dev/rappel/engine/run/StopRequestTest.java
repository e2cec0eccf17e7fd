package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SIGTERM and a hang-up, for a unit without a guard. The simulator covers members. */
final class StopRequestTest {
    private static final String STOP = "keep: {key: stopped, value: x, mode: stops}";
    private static final String WORK = "keep: {key: conf, value: new}";
    private static final String START = "keep: {key: started, value: x, mode: starts}";

    private final Trial trial;

    StopRequestTest(@TempDir Path directory) {
        trial = new Trial(directory);
        Runnable stop = trial.stopper();
        trial.hosts.onPut = (host, key) -> {
            if (host.equals("h1") && key.equals("stopped")) {
                stop.run();
            }
        };
    }

    private void run(String playbook) throws Exception {
        try {
            assertThat(trial.kindOf(playbook)).isEqualTo(Failure.Kind.INTERRUPTED);
        } finally {
            boolean _ = Thread.interrupted();
        }
    }

    @Test
    void the_host_goes_on_until_its_unit_is_started() throws Exception {
        run(PlayYaml.roll(STOP, WORK, START, "keep: {key: later, value: x}"));

        assertThat(trial.hosts.done()).containsExactly("h1 put stopped=x", "h1 put conf=new", "h1 put started=x");
    }

    @Test
    void the_run_goes_on_until_a_later_play_has_started_it() throws Exception {
        run((PlayYaml.roll(STOP) + PlayYaml.roll(START, WORK)).replace("hosts: all", "hosts: h1"));

        assertThat(trial.hosts.done()).containsExactly("h1 put stopped=x", "h1 put started=x");
    }

    @Test
    void a_start_that_is_known_later_is_awaited_too() throws Exception {
        trial.modules = ActionModule.WITH_KEEP;
        String work = "action: {key: ran}, register: work";
        run(PlayYaml.roll(STOP, work, START + ", when: \"work.output != 'no'\""));

        assertThat(trial.plans.getFirst().plays().getFirst().tasks().getLast().iterations("h1"))
                .allMatch(PlannedOutcome.Later.class::isInstance);
        assertThat(trial.hosts.done()).endsWith("h1 put started=x");
    }

    @Test
    void the_start_of_another_unit_is_no_reason_to_go_on() throws Exception {
        run(PlayYaml.roll(STOP, WORK, START.replace("starts", "starts other")));

        assertThat(trial.hosts.done()).containsExactly("h1 put stopped=x");
    }
}
