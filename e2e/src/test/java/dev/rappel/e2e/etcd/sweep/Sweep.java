package dev.rappel.e2e.etcd.sweep;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Interrupts a playbook at the points of its own event stream, and keeps the results for a table.
 *
 * <p>A reference run yields the points. Trials, each on a new cluster, follow until every point is
 * used. A sample needs no reference run: it interrupts at a random share of the planned acts.
 */
final class Sweep {
    private static final String ROW = "%-40s %14s %10s %6s %8s %9s%n";
    private static final SweepMoment HALFWAY = new SweepMoment.Share(50);

    private final Selection selection;
    private final StringBuilder table =
            new StringBuilder(ROW.formatted("scenario", "interruptions", "unreached", "slips", "writes", "findings"));

    /**
     * The part of the sweep to run.
     *
     * @param points is searched for in the name of each point
     * @param killsPerTrial above 1, the continuing run is killed again at the next point
     * @param sample the number of random trials for each scenario; empty for all trials
     * @param seed chooses that sample, and the continuation that each point gets
     */
    record Selection(Pattern points, List<SweepMove> moves, int killsPerTrial, OptionalInt sample, long seed) {}

    Sweep(Selection selection) {
        this.selection = selection;
    }

    /** The number of hosts that a scenario needs. */
    int hosts(SweepScenario scenario) {
        if (selection.moves().contains(SweepMove.TWO_CLUSTERS)) {
            return 5;
        }
        return scenario.has(Trait.FOURTH_HOST) ? 4 : 3;
    }

    /** Returns the findings. */
    List<String> run(TestSite site, SweepScenario scenario) throws Exception {
        Trials trials = new Trials(site, scenario);
        if (selection.sample().isPresent()) {
            trials.sample(selection.sample().getAsInt());
        } else {
            trials.all();
        }
        table.append(trials.row());
        return trials.findings;
    }

    String table() {
        return table.toString();
    }

    /** The trials of one scenario. */
    private final class Trials {
        private final TestSite site;
        private final SweepScenario scenario;
        private final List<SweepMove> moves;
        private final List<String> findings = new ArrayList<>();
        private final Set<SweepPoint> unused = new LinkedHashSet<>();
        private int interruptions;
        private long slips;
        private long writes;

        Trials(TestSite site, SweepScenario scenario) {
            this.site = site;
            this.scenario = scenario;
            this.moves = selection.moves().stream().filter(scenario::allows).toList();
        }

        void all() throws Exception {
            // The first run of a saved plan is undisturbed, and serves as the reference.
            SweepPoint.of(play(selected(SweepMove.PLAN_TWICE), HALFWAY).events()).stream()
                    .filter(point ->
                            selection.points().matcher(point.toString()).find())
                    .forEach(unused::add);
            boolean progress = moves.stream().anyMatch(SweepMove.AFTER_KILL::contains);
            for (long iteration = selection.seed(); progress && !unused.isEmpty(); iteration++) {
                progress = play(continuations(iteration), new SweepMoment.NextPoint(unused))
                                .interruptions()
                        > 0;
            }
            // Not a finding: some acts race with etcd, which may finish a downgrade by itself.
            unused.forEach(point -> System.out.println("sweep: " + scenario.name() + ": not reached: " + point));
            List<SweepMove> others = selected(SweepMove.TWO_CLUSTERS, SweepMove.ONE_HOST, SweepMove.MEMBER_DIES);
            if (!others.isEmpty()) {
                play(others, HALFWAY);
            }
        }

        /** Takes the moves in turn, in a random order. */
        void sample(int size) throws Exception {
            RandomGenerator random =
                    new SplittableRandom(selection.seed() + scenario.name().hashCode());
            List<SweepMove> shuffled = new ArrayList<>(moves);
            Collections.shuffle(shuffled, random);
            for (int i = 0; i < size && !shuffled.isEmpty(); i++) {
                play(List.of(shuffled.get(i % shuffled.size())), new SweepMoment.Share(random.nextInt(100)));
            }
        }

        /**
         * The continuations of one trial, in turn. A rollback ends a trial, so it can only come
         * last.
         */
        private List<SweepMove> continuations(long iteration) {
            List<SweepMove> forward = selected(SweepMove.RESUME, SweepMove.RUN_AGAIN);
            if (selection.killsPerTrial() == 1 || forward.isEmpty()) {
                List<SweepMove> all =
                        moves.stream().filter(SweepMove.AFTER_KILL::contains).toList();
                return List.of(all.get(Math.floorMod(iteration, all.size())));
            }
            List<SweepMove> rollback = selected(SweepMove.ROLLBACK);
            return Stream.concat(
                            IntStream.range(0, selection.killsPerTrial() - rollback.size())
                                    .mapToObj(i -> forward.get(Math.floorMod(iteration + i, forward.size()))),
                            rollback.stream())
                    .toList();
        }

        private List<SweepMove> selected(SweepMove... candidates) {
            return Stream.of(candidates).filter(moves::contains).toList();
        }

        private SweepTrial.Result play(List<SweepMove> trial, SweepMoment moment) throws Exception {
            long start = System.nanoTime();
            SweepTrial.Result result = new SweepTrial(site, scenario).play(trial, moment);
            List<SweepMove> slipped =
                    trial.stream().filter(SweepMove.SLIPS::contains).toList();
            interruptions += result.interruptions();
            slips += slipped.size();
            writes += result.writes();
            System.out.printf(
                    "sweep: %s: %d interruptions, slips %s, %d writes, %d s%n",
                    scenario.name(),
                    result.interruptions(),
                    slipped,
                    result.writes(),
                    Duration.ofNanos(System.nanoTime() - start).toSeconds());
            result.notes().forEach(note -> System.out.println("sweep:   " + note));
            for (String finding : result.findings()) {
                System.out.println("sweep:   FINDING: " + finding);
                findings.add(finding + ", after " + result.notes());
            }
            return result;
        }

        String row() {
            return ROW.formatted(scenario.name(), interruptions, unused.size(), slips, writes, findings.size());
        }
    }
}
