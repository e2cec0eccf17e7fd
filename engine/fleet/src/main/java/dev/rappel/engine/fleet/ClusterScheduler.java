package dev.rappel.engine.fleet;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Works on several clusters at once, but never on two that need the same resource. Clusters start in order, except
 * that one whose resources are in use is overtaken.
 *
 * @param resources the resources of a cluster, such as hosts
 */
public record ClusterScheduler(int parallel, Function<String, Set<String>> resources) {
    /** The work on one cluster. An interrupt asks it to stop at a safe point. */
    public interface Work {
        void on(String cluster) throws Failure, InterruptedException;
    }

    /**
     * Returns when no work is running any more. After a failure, nothing new starts and the work in progress finishes.
     * After an interrupt, that work is interrupted too.
     */
    public void run(List<String> clusters, Work work) throws Failure, InterruptedException {
        SequencedSet<String> waiting = new LinkedHashSet<>(clusters);
        IdentityHashMap<Future<?>, Set<String>> running = new IdentityHashMap<>();
        Set<String> inUse = new HashSet<>();
        ExecutorService threads = Threads.perTask("cluster");
        CompletionService<Boolean> ended = new ExecutorCompletionService<>(threads);
        try {
            while (!waiting.isEmpty() || !running.isEmpty()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                Optional<String> next = running.size() < parallel
                        ? waiting.stream()
                                .filter(name -> Collections.disjoint(inUse, resources.apply(name)))
                                .findFirst()
                        : Optional.empty();
                if (next.isPresent()) {
                    String name = next.get();
                    Set<String> needed = resources.apply(name);
                    waiting.remove(name);
                    inUse.addAll(needed);
                    running.put(
                            ended.submit(() -> {
                                work.on(name);
                                return true;
                            }),
                            needed);
                } else {
                    Future<Boolean> done = ended.take();
                    inUse.removeAll(Objects.requireNonNull(running.remove(done)));
                    var _ = Parallel.result(done);
                }
            }
        } catch (InterruptedException stop) {
            threads.shutdownNow();
            throw stop;
        } finally {
            threads.close();
        }
    }
}
