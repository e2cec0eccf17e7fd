package dev.rappel.engine.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class PasswordTrialTest {
    private final PasswordTrial trial = new PasswordTrial();

    /** Returns once the other thread waits. */
    private FutureTask<Optional<String>> waitingFor(String host) throws InterruptedException {
        FutureTask<Optional<String>> second = new FutureTask<>(() -> trial.begin(host));
        Thread thread = Thread.ofPlatform().start(second);
        while (thread.getState() != Thread.State.WAITING) {
            assertThat(second).isNotDone();
            Thread.sleep(1);
        }
        return second;
    }

    @Test
    void a_rejected_password_goes_to_no_other_host_or_shell() throws Exception {
        assertThat(trial.begin("a")).isEmpty();
        FutureTask<Optional<String>> other = waitingFor("b");

        trial.end("a", PasswordTrial.Verdict.REJECTED);

        assertThat(other.get()).contains("a");
        assertThat(trial.begin("a")).contains("a");
    }

    @Test
    void a_host_that_does_not_answer_leaves_the_trial_to_the_next() throws Exception {
        assertThat(trial.begin("a")).isEmpty();
        FutureTask<Optional<String>> other = waitingFor("b");

        trial.end("a", PasswordTrial.Verdict.UNKNOWN);

        assertThat(other.get()).isEmpty();
    }

    @Test
    void an_accepted_password_is_tried_once_on_each_other_host_and_on_all_at_once() throws Exception {
        assertThat(trial.begin("a")).isEmpty();
        trial.end("a", PasswordTrial.Verdict.ACCEPTED);
        assertThat(trial.begin("b")).isEmpty();
        assertThat(trial.begin("c")).isEmpty();
        FutureTask<Optional<String>> secondShell = waitingFor("b");

        trial.end("b", PasswordTrial.Verdict.REJECTED);

        assertThat(secondShell.get()).contains("b");
        assertThat(trial.begin("d")).isEmpty();
    }
}
