package dev.rappel.engine.run.control;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Optional;

/** Prompts the user at the terminal. */
public interface Prompter {
    /** Whether a terminal is available. */
    boolean isInteractive();

    /**
     * @param deadline how long to wait; empty to wait indefinitely
     * @return the user's input; empty on timeout
     * @throws Failure of kind REFUSED if there is no terminal
     */
    Optional<String> answer(String question, Optional<Duration> deadline) throws Failure, InterruptedException;

    /** Returns a prompter that runs {@code before} ahead of each prompt. */
    default Prompter beforeEachPrompt(Runnable before) {
        Prompter delegate = this;
        return new Prompter() {
            @Override
            public boolean isInteractive() {
                return delegate.isInteractive();
            }

            @Override
            public Optional<String> answer(String question, Optional<Duration> deadline)
                    throws Failure, InterruptedException {
                before.run();
                return delegate.answer(question, deadline);
            }
        };
    }

    /** The prompter for runs without a terminal; every prompt fails. */
    Prompter NON_INTERACTIVE = new Prompter() {
        @Override
        public boolean isInteractive() {
            return false;
        }

        @Override
        public Optional<String> answer(String question, Optional<Duration> deadline) throws Failure {
            throw Failure.of(Failure.Kind.REFUSED, "cannot prompt: " + question)
                    .why("no terminal is available")
                    .help("run the playbook in a terminal");
        }
    };
}
