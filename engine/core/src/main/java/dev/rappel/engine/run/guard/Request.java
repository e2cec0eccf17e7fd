package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.text.Failure;
import java.util.List;

/** What is about to interrupt a host or its members, and must pass the {@link Gate} first. */
public sealed interface Request {
    Place place();

    String on();

    /** The members that it takes down, as last found. */
    DisruptedMembers found();

    default List<AffectedMember> members() {
        return found().guarded();
    }

    Request with(DisruptedMembers other);

    /** Whether the module's own guard has a say. */
    boolean asksModule();

    String title();

    Failure refusal(GuardVerdict.Denied denied);

    /** Why an act was not performed. No keyword of its task may override that. */
    enum Reason implements Failure.Reason {
        NOT_ALLOWED
    }

    /** @param number the zero-based index of the act in its change */
    record ForAct(Attempt<?, ?> attempt, int number, Act act, DisruptedMembers found, boolean asksModule)
            implements Request {
        @Override
        public ForAct with(DisruptedMembers other) {
            return new ForAct(attempt, number, act, other, asksModule);
        }

        @Override
        public Place place() {
            return attempt.place();
        }

        @Override
        public String on() {
            return attempt.on();
        }

        @Override
        public String title() {
            return attempt.ready().title();
        }

        @Override
        public Failure refusal(GuardVerdict.Denied denied) {
            return Failure.of(Failure.Kind.REFUSED, title() + ": " + act.line() + " is not safe now")
                    .reason(Reason.NOT_ALLOWED)
                    .why(denied.why())
                    .help(CommandRules.helpFor(act, denied.help()));
        }
    }

    /** Steps that revert a change, in a rollback or an {@code undo}. */
    record ForRollback(Entry change, DisruptedMembers found, boolean asksModule) implements Request {
        /** Creates a request that takes no member down. */
        public ForRollback(Entry change, boolean asksModule) {
            this(change, DisruptedMembers.of(List.of()), asksModule);
        }

        @Override
        public ForRollback with(DisruptedMembers other) {
            return new ForRollback(change, other, asksModule);
        }

        @Override
        public Place place() {
            return change.place();
        }

        @Override
        public String on() {
            return change.on();
        }

        @Override
        public String title() {
            return "rolling back " + on();
        }

        @Override
        public Failure refusal(GuardVerdict.Denied denied) {
            return Failure.of(Failure.Kind.STUCK, on() + " was left in its current state")
                    .why("it cannot be rolled back: " + denied.why())
                    .help(denied.help());
        }
    }
}
