package dev.rappel.engine.simulation;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of a simulation.
 *
 * @param seed the source of the choices that are made during the simulation
 * @param hosts the members of the cluster, in inventory order
 * @param retainsBackups whether the hosts keep backups after a run, which {@code undo} needs
 * @param rollsBack false for {@code --no-rollback}
 * @param rewritesConfig see {@link ClusterState#rewritesConfig}
 */
record Scenario(
        long seed,
        List<String> hosts,
        String leader,
        boolean retainsBackups,
        boolean rollsBack,
        boolean rewritesConfig,
        List<PlaySpec> plays,
        List<Fault> faults) {
    /**
     * @param serial the batch size; 0 for a play without {@code serial}
     * @param soaks whether each batch has a soak time; needs {@code serial}
     */
    record PlaySpec(int serial, boolean soaks, List<TaskSpec> tasks, List<TaskSpec> handlers) {
        PlaySpec(int serial, List<TaskSpec> tasks, List<TaskSpec> handlers) {
            this(serial, false, tasks, handlers);
        }

        PlaySpec withSoak() {
            return new PlaySpec(serial, serial > 0, tasks, handlers);
        }

        String yaml() {
            return "- hosts: all\n"
                    + (serial == 0 ? "" : "  strategy: {serial: " + serial + (soaks ? ", soak: 1s" : "") + "}\n")
                    + section("tasks", tasks)
                    + section("handlers", handlers);
        }

        private static String section(String key, List<TaskSpec> entries) {
            return entries.isEmpty()
                    ? ""
                    : entries.stream()
                            .map(entry -> "    - " + entry.yaml() + "\n")
                            .collect(Collectors.joining("", "  " + key + ":\n", ""));
        }

        Stream<TaskSpec.Call> calls() {
            return Stream.concat(tasks.stream(), handlers.stream()).flatMap(TaskSpec::calls);
        }

        Stream<List<PlaySpec>> simplifications() {
            return Stream.of(
                            TaskSpec.simplify(tasks).map(fewer -> new PlaySpec(serial, soaks, fewer, handlers)),
                            TaskSpec.simplify(handlers).map(fewer -> new PlaySpec(serial, soaks, tasks, fewer)),
                            Stream.of(new PlaySpec(1, soaks, tasks, handlers)).filter(_ -> serial != 1))
                    .flatMap(Function.identity())
                    .map(List::of);
        }
    }

    String playbook() {
        return plays.stream().map(PlaySpec::yaml).collect(Collectors.joining());
    }

    /** Returns the scenarios that are one step simpler. Their playbooks may be invalid. */
    Stream<Scenario> simplifications() {
        return Stream.concat(
                Lists.withoutOne(faults).map(fewer -> with(plays, fewer)),
                Stream.concat(Lists.withoutOne(plays), Lists.replacingOne(plays, PlaySpec::simplifications))
                        .map(simpler -> with(simpler, faults)));
    }

    Scenario with(List<PlaySpec> otherPlays, List<Fault> otherFaults) {
        return new Scenario(seed, hosts, leader, retainsBackups, rollsBack, rewritesConfig, otherPlays, otherFaults);
    }

    /** Returns the zero-based number of the play that has a task. */
    long playOf(String task) {
        return plays.stream()
                .takeWhile(play -> play.calls().noneMatch(call -> call.name().equals(task)))
                .count();
    }

    Stream<TaskSpec.Block> blocks() {
        return plays.stream().flatMap(play -> play.tasks().stream()).flatMap(TaskSpec::blocks);
    }

    @Override
    public String toString() {
        return "hosts " + hosts + ", leader " + leader + ", faults " + faults + (retainsBackups ? "" : ", no retention")
                + (rollsBack ? "" : ", --no-rollback") + (rewritesConfig ? ", rewriting service" : "") + "\n"
                + playbook();
    }
}
