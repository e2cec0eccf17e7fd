package dev.rappel.engine.module;

import dev.rappel.engine.text.syntax.ShellWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What an operator does about one finding in a cluster.
 *
 * @param finding what was observed; for a {@link Kind#FALLBACK}, the condition under which it applies
 * @param hosts the hosts that it is about; empty for the whole cluster
 * @param interruption what its steps by hand do to members that serve. A playbook needs none, since it is guarded
 */
public record Remedy(Kind kind, String finding, List<String> hosts, List<Action> actions, Interruption interruption) {

    /** Ends any advice that restarts a serving member outside a guard. */
    public static final String ONE_HOST_AT_A_TIME = "do one host at a time, and let the cluster recover in between";

    /** Separates a host from its command in {@link #lines}. */
    public static final String AS_ROOT = " as root: ";

    private static final String INDENT = "  ";

    public Remedy {
        hosts = List.copyOf(hosts);
        actions = List.copyOf(actions);
    }

    /** Creates a remedy that interrupts no serving member outside a guard. */
    public Remedy(Kind kind, String finding, List<String> hosts, List<Action> actions) {
        this(kind, finding, hosts, actions, Interruption.NONE);
    }

    /** What steps outside a guard do to members that serve. */
    public enum Interruption {
        NONE(""),
        RESTART(" (this restarts the member: " + ONE_HOST_AT_A_TIME + ")"),
        /** They are stopped on purpose, as before a restore, which no guard would allow. */
        STOP(" (this stops members that serve)");

        private final String notice;

        Interruption(String notice) {
            this.notice = notice;
        }
    }

    public Remedy with(Interruption other) {
        return new Remedy(kind, finding, hosts, actions, other);
    }

    /** The kinds of remedies, in the order in which they are offered. */
    public enum Kind {
        REPAIR,
        /** Applies instead of the repairs, under a condition that only the operator can judge. */
        FALLBACK,
        /** May lose acknowledged writes. */
        LOSES_DATA
    }

    /** One step of a remedy. */
    public sealed interface Action {}

    /** A shell command to run as root. */
    public record OnHost(String host, String command) implements Action {}

    /** Something that only a person can do or supply. */
    public record ByHand(String instruction) implements Action {}

    /**
     * A playbook to run with the operator's inventory and options.
     *
     * @param limit replaces the operator's {@code --limit}
     */
    public record RunsPlaybook(RollbackRecipe recipe, Optional<String> limit) implements Action {
        public RunsPlaybook limitedTo(List<String> hosts) {
            return new RunsPlaybook(recipe, Optional.of(String.join(",", hosts)));
        }

        private List<String> lines() {
            List<String> words = new ArrayList<>();
            limit.ifPresent(hosts -> Collections.addAll(words, "-l", hosts));
            recipe.variables().forEach(variable -> Collections.addAll(words, "-e", variable));
            String command = "run " + recipe.playbook().orElse("again with") + " " + ShellWords.join(words);
            return withInputs(command.strip(), recipe.inputs());
        }
    }

    /** Renders the remedy where the operator's command line is unknown, as in a task's result. */
    public List<String> lines() {
        return lines(RunsPlaybook::lines);
    }

    /** Renders a heading, and below it one action on each line. */
    public List<String> lines(Function<RunsPlaybook, List<String>> playbooks) {
        String heading = switch (kind) {
            case REPAIR -> finding + interruption.notice + ":";
            case FALLBACK -> "only if " + finding + interruption.notice + ":";
            case LOSES_DATA -> finding + interruption.notice + ". This LOSES DATA:";
        };
        Stream<String> steps = actions.stream().flatMap(action -> switch (action) {
            case OnHost(String host, String command) -> Stream.of("on " + host + AS_ROOT + command);
            case ByHand(String instruction) -> Stream.of("by hand: " + instruction);
            case RunsPlaybook run -> playbooks.apply(run).stream();
        });
        return Stream.concat(Stream.of(heading), steps.map(INDENT::concat)).toList();
    }

    /** Returns a command, followed by the meaning of its placeholders. */
    public static List<String> withInputs(String command, List<RollbackRecipe.Input> inputs) {
        return Stream.concat(
                        Stream.of(command),
                        inputs.stream()
                                .map(input -> INDENT + "where " + input.placeholder() + " is " + input.description()))
                .toList();
    }
}
