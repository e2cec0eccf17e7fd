package dev.rappel.e2e.etcd;

import dev.rappel.e2e.etcd.SweepScenario.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Interrupts a playbook at the points of its own event stream, and keeps the results for a table.
 *
 * <p>A reference run yields the points. Every point, with the continuations in turn, and every
 * operator slip is then tried on a new cluster; the hosts are reused. A sample saves the reference
 * run: it interrupts at a random share of the planned acts.
 */
final class Sweep {
    private static final String ROW = "%-40s %14s %6s %8s %9s%n";

    private final Selection selection;
    private final StringBuilder table =
            new StringBuilder(
                    ROW.formatted("scenario", "interruptions", "slips", "writes", "findings"));

    /**
     * The part of the sweep to run.
     *
     * @param points is searched for in the name of each point
     * @param sample the number of random trials for each scenario; empty for all trials
     * @param seed chooses that sample, and the continuation that each point gets
     */
    record Selection(Pattern points, List<SweepMove> moves, OptionalInt sample, long seed) {}

    private record Case(SweepMove move, Optional<SweepMoment> point) {
        @Override
        public String toString() {
            return move.word() + point.map(at -> " at " + at).orElse("");
        }
    }

    Sweep(Selection selection) {
        this.selection = selection;
    }

    /** The number of hosts that these scenarios need. */
    int hosts(List<SweepScenario> scenarios) {
        if (selection.moves().contains(SweepMove.TWO_CLUSTERS)) {
            return 5;
        }
        return scenarios.stream().anyMatch(scenario -> scenario.has(Trait.FOURTH_HOST)) ? 4 : 3;
    }

    /** Returns the findings. */
    List<String> run(TestSite site, SweepScenario scenario) throws Exception {
        List<String> findings = new ArrayList<>();
        long writes = 0;
        List<Case> cases;
        if (selection.sample().isPresent()) {
            cases = sample(scenario, selection.sample().getAsInt());
        } else {
            SweepTrial.Result reference =
                    play(
                            site,
                            scenario,
                            new Case(SweepMove.UNINTERRUPTED, Optional.empty()),
                            findings);
            writes = reference.writes();
            cases = all(scenario, SweepPoint.of(reference.events()));
        }
        for (Case one : cases) {
            writes += play(site, scenario, one, findings).writes();
        }
        long slips = cases.stream().filter(one -> SweepMove.SLIPS.contains(one.move())).count();
        table.append(
                ROW.formatted(
                        scenario.name(), cases.size() - slips, slips, writes, findings.size()));
        return findings;
    }

    String table() {
        return table.toString();
    }

    private List<Case> all(SweepScenario scenario, List<SweepPoint> points) {
        List<SweepMove> moves = moves(scenario);
        List<SweepMove> continuations =
                moves.stream().filter(SweepMove.AFTER_KILL::contains).toList();
        List<Case> cases = new ArrayList<>();
        for (int i = 0; i < points.size() && !continuations.isEmpty(); i++) {
            if (selection.points().matcher(points.get(i).toString()).find()) {
                // The shift keeps starts and ends of acts from always getting the same
                // continuation.
                int turn = Math.floorMod(selection.seed() + i + i / 6, continuations.size());
                cases.add(new Case(continuations.get(turn), Optional.of(points.get(i))));
            }
        }
        moves.stream().filter(SweepMove.SLIPS::contains).map(Sweep::slip).forEach(cases::add);
        return cases;
    }

    /** Takes the moves in turn, in a random order. */
    private List<Case> sample(SweepScenario scenario, int size) {
        RandomGenerator random =
                new SplittableRandom(selection.seed() + scenario.name().hashCode());
        List<SweepMove> moves = new ArrayList<>(moves(scenario));
        Collections.shuffle(moves, random);
        return IntStream.range(0, moves.isEmpty() ? 0 : size)
                .mapToObj(i -> moves.get(i % moves.size()))
                .map(move ->
                        SweepMove.SLIPS.contains(move)
                                ? slip(move)
                                : new Case(
                                        move,
                                        Optional.of(new SweepMoment.Share(random.nextInt(100)))))
                .toList();
    }

    private static Case slip(SweepMove move) {
        return new Case(
                move,
                move == SweepMove.MEMBER_DIES
                        ? Optional.of(new SweepMoment.Share(50))
                        : Optional.empty());
    }

    private List<SweepMove> moves(SweepScenario scenario) {
        return selection.moves().stream()
                .filter(move ->
                        switch (move) {
                            case ROLLBACK -> scenario.has(Trait.ROLLS_BACK);
                            // A cluster that is short of members already has none to lose.
                            case MEMBER_DIES ->
                                    !scenario.has(Trait.OUTAGE) && !scenario.has(Trait.DEGRADED);
                            default -> true;
                        })
                .toList();
    }

    private static SweepTrial.Result play(
            TestSite site, SweepScenario scenario, Case one, List<String> findings)
            throws Exception {
        long start = System.nanoTime();
        SweepTrial.Result result = new SweepTrial(site, scenario).play(one.move(), one.point());
        String name = scenario.name() + ", " + one;
        System.out.printf(
                "sweep: %s: %d writes, %d s%n",
                name, result.writes(), Duration.ofNanos(System.nanoTime() - start).toSeconds());
        result.notes().forEach(note -> System.out.println("sweep:   note: " + note));
        for (String finding : result.findings()) {
            System.out.println("sweep:   FINDING: " + finding);
            findings.add(name + ": " + finding);
        }
        return result;
    }
}
