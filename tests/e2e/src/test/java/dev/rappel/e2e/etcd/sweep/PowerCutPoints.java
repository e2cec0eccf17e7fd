package dev.rappel.e2e.etcd.sweep;

import static dev.rappel.e2e.etcd.FaultMoment.is;

import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Trait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Finds the points of a power cut in the runs on one cluster: the end of each act that is not a mere check, or in a
 * scenario that fails, the start and end of the rollback and the end of each of its steps.
 */
final class PowerCutPoints {
    private final boolean inRollback;
    private final SweepPoint.Namer namer = new SweepPoint.Namer();

    /** A point that a run has reached. */
    record Reached(SweepPoint point, String host, Instant at) {}

    PowerCutPoints(SweepScenario scenario) {
        this.inRollback = scenario.has(Trait.FAILS_TO_START);
    }

    /** Waits until the run next reaches one of the points; empty if it ends first. */
    Optional<Reached> await(FaultedRun run, Set<SweepPoint> points) throws InterruptedException {
        Scanner scanner = new Scanner();
        Instant since = Instant.now();
        for (int number = 1; ; number++) {
            Optional<JsonNode> event = run.await(_ -> true, number);
            Optional<Reached> reached = event.flatMap(scanner::next)
                    .filter(found -> found.at().isAfter(since) && points.contains(found.point()));
            if (event.isEmpty() || reached.isPresent()) {
                return reached;
            }
        }
    }

    /** Returns the points of a run that has ended, and counts its hosts for the following runs. */
    List<SweepPoint> register(List<JsonNode> events) {
        Scanner scanner = new Scanner();
        List<SweepPoint> points = new ArrayList<>();
        events.forEach(event -> scanner.next(event).ifPresent(reached -> points.add(reached.point())));
        return points;
    }

    /** Reads the events of one run in order. */
    private final class Scanner {
        private String host = "";
        private boolean acted;
        private boolean inStep;
        private int steps;

        Optional<Reached> next(JsonNode event) {
            if (is(event, "act_ended") || is(event, "undo_started")) {
                host = event.path("host").asString("");
            }
            return (inRollback ? rollbackPoint(event) : actPoint(event))
                    .map(point -> new Reached(
                            point, host, Instant.parse(event.path("at").asString(""))));
        }

        private Optional<SweepPoint> actPoint(JsonNode event) {
            // The start counts the host, because an act may take effect without its end being reported.
            return Optional.of(event)
                    .filter(SweepPoint::isPoint)
                    .map(namer::pointOf)
                    .filter(_ -> is(event, "act_ended")
                            && !event.at("/act/kind").asString("").equals("check"));
        }

        private Optional<SweepPoint> rollbackPoint(JsonNode event) {
            acted |= is(event, "act_started");
            // A run that only finishes a rollback would number the steps differently.
            if (!acted) {
                return Optional.empty();
            }
            if (is(event, "undo_started") || is(event, "undo_ended")) {
                return Optional.of(new SweepPoint(event.path("event").asString(""), "rollback", 1));
            }
            // A step has no event for its end, other than the start of the next or the progress of its entry.
            boolean stepEnded = inStep && (is(event, "undo_step") || is(event, "undo_progressed"));
            inStep = is(event, "undo_step") || (inStep && !stepEnded);
            return stepEnded ? Optional.of(new SweepPoint("undo_step", ++steps + " ended", 1)) : Optional.empty();
        }
    }
}
