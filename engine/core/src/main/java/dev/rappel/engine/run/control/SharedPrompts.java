package dev.rappel.engine.run.control;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Deduplicates prompts within a batch: when a task asks the same question on several hosts, the
 * user is prompted once and all hosts get the answer. Thread-safe.
 */
final class SharedPrompts {
    private final Prompter prompter;

    /** The questions asked so far in each host's batch. */
    private final Map<String, List<SharedQuestion>> batches = new HashMap<>();

    SharedPrompts(Prompter prompter) {
        this.prompter = prompter;
    }

    private static final class SharedQuestion {
        private final Place first;
        private final String question;
        private final Set<String> hosts = new HashSet<>();
        private final CompletableFuture<Optional<String>> answer = new CompletableFuture<>();

        private SharedQuestion(Place first, String question) {
            this.first = first;
            this.question = question;
        }

        /**
         * Whether this prompt's answer can be reused for the host. A host that repeats a question, because its task
         * is retried, gets a new prompt.
         */
        private boolean isFor(Place place, String text) {
            return first.task() == place.task()
                    && first.iteration() == place.iteration()
                    && question.equals(text)
                    && !hosts.contains(place.host());
        }
    }

    /** Begins a batch of these hosts. */
    synchronized void beginBatch(List<String> hosts) {
        List<SharedQuestion> batch = new ArrayList<>();
        hosts.forEach(host -> batches.put(host, batch));
    }

    /** Prompts like {@link Prompter#answer}, but once per batch. */
    Optional<String> answer(Place place, String question, Optional<Duration> deadline)
            throws Failure, InterruptedException {
        SharedQuestion asked = sharedQuestion(place, question);
        if (asked.first.equals(place)) {
            try {
                asked.answer.complete(prompter.answer(question, deadline));
            } catch (Failure | InterruptedException | RuntimeException error) {
                asked.answer.completeExceptionally(error);
            }
        }
        return Parallel.result(asked.answer);
    }

    private synchronized SharedQuestion sharedQuestion(Place place, String question) {
        List<SharedQuestion> batch = batches.computeIfAbsent(place.host(), _ -> new ArrayList<>());
        SharedQuestion asked = batch.stream()
                .filter(a -> a.isFor(place, question))
                .findFirst()
                .orElseGet(() -> {
                    SharedQuestion fresh = new SharedQuestion(place, question);
                    batch.add(fresh);
                    return fresh;
                });
        asked.hosts.add(place.host());
        return asked;
    }
}
