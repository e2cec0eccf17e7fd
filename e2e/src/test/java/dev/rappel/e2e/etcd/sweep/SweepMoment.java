package dev.rappel.e2e.etcd.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import java.util.Optional;
import java.util.Set;

/** The moment at which a trial of the sweep interferes with a run. */
interface SweepMoment {
    /** Waits for the event; empty if the run ends without it. */
    Optional<JsonNode> await(FaultedRun run) throws InterruptedException;

    /**
     * The next of the points that have not been used yet. An instance serves the runs on one
     * cluster.
     */
    final class NextPoint implements SweepMoment {
        private final Set<SweepPoint> unused;
        private final SweepPoint.Namer namer = new SweepPoint.Namer();
        private Optional<FaultedRun> previous = Optional.empty();

        /**
         * @param unused each point is removed from it when it is reached
         */
        NextPoint(Set<SweepPoint> unused) {
            this.unused = unused;
        }

        @Override
        public Optional<JsonNode> await(FaultedRun run) throws InterruptedException {
            // Hosts are also counted where an act began between the point and the kill.
            previous.ifPresent(killed ->
                    killed.events().stream().filter(SweepPoint::isPoint).forEach(namer::pointOf));
            previous = Optional.of(run);
            Optional<JsonNode> reached =
                    run.await(event -> SweepPoint.isPoint(event) && unused.contains(namer.pointOf(event)), 1);
            reached.map(namer::pointOf).ifPresent(unused::remove);
            return reached;
        }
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
