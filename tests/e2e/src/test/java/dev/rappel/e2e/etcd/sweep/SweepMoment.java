package dev.rappel.e2e.etcd.sweep;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The moment at which a trial of the sweep interferes with a run. */
interface SweepMoment {
    /** Waits for the event; empty if the run ends without it. */
    Optional<JsonNode> await(FaultedRun run) throws IOException, InterruptedException;

    /** Prepares for the next run, and returns the directory that it needs on its class path. */
    default Optional<Path> prepareRun() throws IOException {
        return Optional.empty();
    }

    /** A share of the way through the acts of the run's own plan; needs no reference run. */
    record Share(int percent) implements SweepMoment {
        @Override
        public Optional<JsonNode> await(FaultedRun run) throws InterruptedException {
            int acts = run.await(event -> FaultMoment.is(event, "run_started"), 1).stream()
                    .flatMap(started -> started.findValues("acts").stream())
                    .mapToInt(JsonNode::size)
                    .sum();
            return run.await(SweepPoint::isPoint, 1 + 2 * acts * percent / 100);
        }
    }
}
