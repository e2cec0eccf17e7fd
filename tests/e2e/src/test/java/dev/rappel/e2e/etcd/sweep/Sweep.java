package dev.rappel.e2e.etcd.sweep;

import dev.rappel.e2e.etcd.TestSite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Makes a sample of the moves in a playbook, each on a new cluster and at a random share of its planned acts. */
final class Sweep {
    private static final String ROW = "%-40s %14s %6s %8s %9s%n";

    private final Selection selection;
    private final StringBuilder table =
            new StringBuilder(ROW.formatted("scenario", "interruptions", "slips", "writes", "findings"));

    /** @param sample the number of trials for each scenario */
    record Selection(List<SweepMove> moves, int sample, long seed) {}

    Sweep(Selection selection) {
        this.selection = selection;
    }

    /** The number of hosts that a scenario needs. */
    int hosts(SweepScenario scenario) {
        if (selection.moves().contains(SweepMove.TWO_CLUSTERS)) {
            return 5;
        }
        return scenario.hosts();
    }

    /** Returns the findings. */
    List<String> run(TestSite site, SweepScenario scenario) throws Exception {
        Trials trials = new Trials(site, scenario);
        trials.sample(selection.sample());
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

        private int interruptions;
        private long slips;
        private long writes;

        Trials(TestSite site, SweepScenario scenario) {
            this.site = site;
            this.scenario = scenario;
            this.moves = selection.moves().stream().filter(scenario::allows).toList();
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

        private void play(List<SweepMove> trial, SweepMoment moment) throws Exception {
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
        }

        String row() {
            return ROW.formatted(scenario.name(), interruptions, slips, writes, findings.size());
        }
    }
}
