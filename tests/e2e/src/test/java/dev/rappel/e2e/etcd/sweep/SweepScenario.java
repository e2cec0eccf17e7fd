package dev.rappel.e2e.etcd.sweep;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A situation in which the sweep runs a shipped playbook.
 *
 * @param name the playbook's name, followed by {@code /} and a variant where it has several
 * @param races the titles of tasks whose planned acts may turn out to be unnecessary, because etcd was faster
 */
record SweepScenario(String name, Set<Trait> traits, Preparation preparation, List<String> races) {
    /** What sets a scenario apart from a plain roll over three members. */
    enum Trait {
        /** Rappel must offer a rollback once something has changed. */
        ROLLS_BACK,

        /** A member whose new version fails to start must be rolled back to the old one. */
        RESTORES_BINARY,
        /** The new version fails to start at first, and the power is cut during the rollback. */
        FAILS_TO_START,
        /** A new run acts again by design, so the second plan is not empty. */
        REPEATS,
        /** The cluster has no quorum at the start, and all members are stopped. */
        OUTAGE,
        /** A member is lost at the start, so no other one may be stopped. */
        DEGRADED,
        /** The scenario uses the host {@code etcd4}. */
        FOURTH_HOST,
        /** The first three hosts run Patroni, whose rows are counted too. */
        PATRONI,
        /** The scenario is skipped where etcd 3.4.45 is not available. */
        NEEDS_LAST_34
    }

    /** Creates a new cluster and brings it into the state before the run. */
    interface Preparation {
        Stage prepare(TestSite site) throws Exception;
    }

    /** Assertions about the cluster. */
    interface Check {
        void verify() throws Exception;
    }

    /**
     * A prepared cluster.
     *
     * @param variables the arguments of {@code -e}
     * @param load the counting client
     * @param done the intended end state
     * @param rolledBack the state after a rollback
     * @param inputs the values for placeholders in the rollback command
     */
    record Stage(
            TestRoll roll,
            List<String> variables,
            LoadSpec load,
            Check done,
            Check rolledBack,
            Map<String, String> inputs) {
        static Stage of(TestRoll roll, Check done, String... variables) {
            Check none = () -> {
                throw new AssertionError("this scenario has no rollback");
            };
            return new Stage(roll, List.of(variables), roll.load("sweep/"), done, none, Map.of());
        }

        List<String> command(String verb, Path playbook, Path inventory) {
            List<String> arguments = new ArrayList<>(List.of(verb, playbook.toString(), "-i", inventory.toString()));
            variables.forEach(variable -> arguments.addAll(List.of("-e", variable)));
            return arguments;
        }

        /** Fills in the placeholders of a printed command. */
        List<String> withInputs(List<String> arguments) {
            List<String> filled = new ArrayList<>(arguments);
            inputs.forEach((placeholder, value) -> filled.replaceAll(argument -> argument.replace(placeholder, value)));
            return filled;
        }

        Stage withLoad(LoadSpec other) {
            return new Stage(roll, variables, other, done, rolledBack, inputs);
        }

        Stage withRollback(Check state, Map<String, String> values) {
            return new Stage(roll, variables, load, done, state, values);
        }
    }

    static SweepScenario of(String name, Preparation preparation, Trait... traits) {
        return new SweepScenario(name, Set.of(traits), preparation, List.of());
    }

    SweepScenario withRaces(String... titles) {
        return new SweepScenario(name, traits, preparation, List.of(titles));
    }

    boolean isRace(String point) {
        return races.stream().anyMatch(point::startsWith);
    }

    boolean isSelected() {
        return Pattern.compile(System.getProperty("sweep.playbook", ""))
                .matcher(name)
                .find();
    }

    boolean isAvailable() throws Exception {
        return !has(Trait.NEEDS_LAST_34)
                || ReleaseStore.ofThisUser()
                        .obtain(ReleaseStore.LAST_34, ReleaseArch.current(), ProgressListener.NO_OP)
                        .isPresent();
    }

    int hosts() {
        return has(Trait.FOURTH_HOST) ? 4 : 3;
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    Path playbook() {
        return Command.PLAYBOOKS.resolve(name.split("/", 2)[0] + ".yml");
    }

    boolean allows(SweepMove move) {
        return switch (move) {
            case ROLLBACK -> has(Trait.ROLLS_BACK);
            case RESUME_AND_FAIL -> has(Trait.RESTORES_BINARY);
            // A cluster that is short of members already has none to lose.
            case MEMBER_DIES -> !has(Trait.OUTAGE) && !has(Trait.DEGRADED);
            default -> true;
        };
    }
}
