package dev.rappel.e2e.etcd.runs;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.OddCluster;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.e2e.etcd.runs.PlanPromiseScenario.Damage;
import dev.rappel.e2e.etcd.runs.PlanPromiseScenario.Job;
import dev.rappel.e2e.etcd.runs.PlanPromiseScenario.Oddity;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabTest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A plan without a blocker will work. For each seeded {@link PlanPromiseScenario}, either the plan is blocked and nothing
 * has changed, or the run exits with 0 and etcdctl finds a healthy cluster with the expected keys.
 *
 * <p>{@code -Dpromise.seeds=FIRST-LAST,…} selects the seeds.
 */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class PlanPromiseIT {
    private static final int SAMPLE = 12;

    static LongStream seeds() {
        long first = Seed.value() * SAMPLE;
        return Stream.of(System.getProperty("promise.seeds", first + "-" + (first + SAMPLE - 1))
                        .split(",", -1))
                .map(range -> List.of(range.split("-", 2)))
                .flatMapToLong(ends ->
                        LongStream.rangeClosed(Long.parseLong(ends.getFirst()), Long.parseLong(ends.getLast())));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_plan_is_blocked_or_the_run_works(long seed) throws Exception {
        PlanPromiseScenario scenario = PlanPromiseScenario.of(seed);
        System.out.println("seed " + seed + " begins: " + scenario);
        try (OddCluster cluster = OddCluster.up("promise", scenario.spec(), scenario.job() == Job.VERSION)) {
            String snapshot = prepare(cluster, scenario);
            boolean ran = true;
            for (List<String> command : commands(scenario, snapshot)) {
                ran = ran && planAndRun(cluster, scenario, command);
            }
            if (ran && scenario.job() == Job.RESTORE) {
                cluster.assertServes(cluster.roll().hosts(), "saved");
            } else if (ran) {
                cluster.assertServes(cluster.roll().hosts(), "saved", "later");
            }
            System.out.println("seed " + seed + (ran ? " ran" : " was blocked"));
        }
    }

    static LongStream damagedSeeds() {
        return seeds().filter(seed -> {
                    try {
                        return PlanPromiseScenario.of(seed).isRepairable();
                    } catch (Failure invalid) {
                        throw new AssertionError(invalid);
                    }
                })
                .limit(System.getProperty("promise.seeds") == null ? SAMPLE / 4 : Long.MAX_VALUE);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("damagedSeeds")
    void the_advice_of_the_health_check_repairs_the_damage(long seed) throws Exception {
        PlanPromiseScenario scenario = PlanPromiseScenario.of(seed);
        System.out.println("seed " + seed + " begins: " + scenario);
        try (OddCluster cluster = OddCluster.up("advice", scenario.spec(), false)) {
            String snapshot = prepare(cluster, scenario).replace("etcd_snapshot=", "");
            AdviceFollower.Person withBackup = new AdviceFollower.Person() {
                @Override
                public String supply(String placeholder) {
                    return snapshot;
                }
            };
            boolean quorumHasData = scenario.hasQuorum() || !scenario.destroysData();

            int steps = new AdviceFollower(
                            cluster.roll(), new Command(cluster.roll().directory()), withBackup, quorumHasData)
                    .repair(List.of());

            assertThat(steps).isPositive();
            cluster.assertServes(
                    cluster.roll().hosts(),
                    scenario.needsBackup() ? new String[] {"saved"} : new String[] {"saved", "later"});
        }
    }

    /** Returns the variable that names the snapshot, if the job needs one. */
    private static String prepare(OddCluster cluster, PlanPromiseScenario scenario) throws Exception {
        cluster.put("saved");
        boolean restores = scenario.job() == Job.RESTORE;
        String snapshot = restores && scenario.earlySnapshot() ? cluster.backUp() : "";
        for (Oddity oddity : scenario.oddities()) {
            switch (oddity) {
                case MOVED_MEMBERS -> cluster.moveMembers();
                case DUPLICATE_NAMES -> cluster.on("etcd2", "rename", "etcd2", "etcd1");
                case DYNAMIC_USER -> cluster.onEach("dynamic_user");
                case NO_UNIT -> cluster.onEach("no_unit");
            }
        }
        if (restores && !scenario.earlySnapshot()) {
            snapshot = cluster.backUp();
        }
        cluster.put("later");
        List<String> hosts = cluster.roll().hosts();
        String disk = scenario.formatted() ? "formatted" : "missing";
        switch (scenario.damage()) {
            case NONE -> {}
            case STOPPED -> cluster.on(hosts.getLast(), "stop");
            case CRASHING -> cluster.on(hosts.getLast(), "crash");
            case EMPTY_DISK -> cluster.on(hosts.getLast(), "empty_disk", disk);
            case ALL_STOPPED -> cluster.onEach("stop");
            case ALL_DISKS_EMPTY -> cluster.onEach("empty_disk", disk);
            case LOST_MAJORITY -> {
                for (String host : hosts.subList(Math.min(1, hosts.size() - 1), hosts.size())) {
                    var _ = cluster.on(host, "empty_disk", disk);
                }
            }
        }
        if (scenario.hasQuorum()) {
            var _ = cluster.on("etcd1", "await");
        }
        return snapshot;
    }

    /** Returns the playbooks of the job, each with its variables. */
    private static List<List<String>> commands(PlanPromiseScenario scenario, String snapshot) {
        return switch (scenario.job()) {
            case RESTORE ->
                List.of(List.of("etcd-restore.yml", snapshot, "etcd_restore_while_serving=" + scenario.hasQuorum()));
            case REPLACE ->
                List.of(List.of("etcd-replace-member.yml", "etcd_remove=etcd3"), List.of("etcd-replace-member.yml"));
            case OPTIONS -> List.of(List.of("etcd-tune.yml", "tune=options", "{etcd_options: {snapshot-count: 5000}}"));
            case VERSION -> List.of(List.of(TestRoll.DOWN));
        };
    }

    /** Returns false if the plan is blocked. */
    private static boolean planAndRun(OddCluster cluster, PlanPromiseScenario scenario, List<String> command)
            throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of("-i", cluster.roll().inventory().toString()));
        command.stream().skip(1).forEach(variable -> arguments.addAll(List.of("-e", variable)));
        if (scenario.job() == Job.RESTORE) {
            arguments.addAll(List.of("--accept", "etcd-restore-newer-data")); // "later" is not in the snapshot
        }
        Command rappel = new Command(cluster.roll().directory());
        String playbook = Command.PLAYBOOKS.resolve(command.getFirst()).toString();
        String before = fingerprint(cluster, scenario);

        LocalCommand.Result plan =
                rappel.run(Stream.concat(Stream.of("plan", playbook, "--out", "plan.json"), arguments.stream())
                        .toList());

        assertThat(fingerprint(cluster, scenario))
                .as("%s: after the plan", scenario)
                .isEqualTo(before);
        if (plan.status() == REFUSED && scenario.mayBeBlocked()) {
            return false;
        }
        assertThat(plan.status())
                .as("%s: %s%s", scenario, plan.out(), plan.err())
                .isZero();
        LocalCommand.Result run = cluster.roll().runSaved("plan.json");
        assertThat(run.status()).as("%s: %s%s", scenario, run.out(), run.err()).isZero();
        return true;
    }

    private static String fingerprint(OddCluster cluster, PlanPromiseScenario scenario) throws Exception {
        StringBuilder all = new StringBuilder();
        for (String host : cluster.roll().hosts()) {
            boolean crashes = scenario.damage() == Damage.CRASHING
                    && host.equals(cluster.roll().hosts().getLast());
            all.append(cluster.on(host, "fingerprint", crashes ? "files" : "process"))
                    .append('\n');
        }
        return all + (scenario.hasQuorum() ? cluster.on("etcd1", "retry", "ctl", "member", "list") : "");
    }
}
