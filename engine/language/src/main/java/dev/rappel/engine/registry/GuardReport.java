package dev.rappel.engine.registry;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link DeclaredGuard} sees from one member.
 *
 * @param unit the unit that runs the member
 * @param output the probe's lines, which may contain secrets
 */
public record GuardReport(String unit, State state, List<String> output) {

    public GuardReport {
        output = List.copyOf(output);
    }

    /** The outcome of the query. */
    public sealed interface State {}

    /** The unit has no process of the service. */
    public record Stopped() implements State {}

    /** The server is not part of a cluster. */
    public record Standalone() implements State {}

    /** The guard cannot query the member. */
    public record Unknown(Failure failure) implements State {}

    /**
     * The member's view of its cluster.
     *
     * @param self the name of the queried member
     * @param rules the rules of {@code spare}, for the queried member
     * @param verdict whether a plan could interrupt the queried member now
     */
    public record Clustered(String id, String self, List<Member> members, List<Rule> rules, GuardVerdict verdict)
            implements State {
        public Clustered {
            members = List.copyOf(members);
            rules = List.copyOf(rules);
        }
    }

    /**
     * One member of the cluster.
     *
     * @param name {@link #UNNAMED} for each member that only the cluster's size accounts for
     * @param keys the declared keys that the probe printed for it
     */
    public record Member(String name, boolean answers, boolean healthy, boolean leader, Value.MapValue keys) {
        public static final String UNNAMED = "(unknown)";
    }

    /**
     * One rule and its value.
     *
     * @param holds empty if the rule does not apply, because it reads the answer of a member that gave none
     */
    public record Rule(String sentence, Optional<Boolean> holds) {}
}
