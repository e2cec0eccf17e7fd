package dev.rappel.engine.plan.allowance;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Emptying;
import dev.rappel.engine.module.Remover;
import java.util.List;
import java.util.Set;

/** The acts that a {@link Permit} covers. */
public sealed interface PermitScope {
    /** Whether the scope covers an act that modifies the host. */
    boolean covers(Act act, Evidence evidence);

    /**
     * These acts. Before a run each covers one identical act, which {@link Allowance#unapproved} counts. During a run
     * each also covers the forms that it takes as services come and go.
     */
    record Acts(List<Act> acts) implements PermitScope {
        public Acts {
            acts = List.copyOf(acts);
        }

        @Override
        public boolean covers(Act act, Evidence evidence) {
            return acts.stream()
                    .anyMatch(planned -> Emptying.continues(planned, act)
                            || (evidence.shows(Cause.RUN, act) && isEquivalent(planned, act)));
        }

        private static boolean isEquivalent(Act planned, Act act) {
            if (!planned.kind().changes()) {
                // The steps of a check may turn out to change something, as an unconditional daemon-reload does.
                return !act.steps().isEmpty() && act.steps().equals(planned.steps());
            }
            if (planned.kind() == act.kind()) {
                return ActSignature.of(planned).equals(ActSignature.of(act));
            }
            // A crash-looping service alternates between needing a start and needing a restart.
            return Set.of(planned.kind(), act.kind()).equals(Set.of(Act.Kind.CHANGE, Act.Kind.INTERRUPT))
                    && planned.subject().equals(act.subject())
                    && !act.details().isEmpty()
                    && act.details().equals(planned.details());
        }
    }

    /** These operations on these subjects, with content that is known later. */
    record Subjects(Set<Operation> operations, Set<String> subjects) implements PermitScope {
        public Subjects {
            operations = Set.copyOf(operations);
            subjects = Set.copyOf(subjects);
        }

        @Override
        public boolean covers(Act act, Evidence evidence) {
            return operations.contains(Operation.of(act))
                    && (subjects.contains(act.subject()) || subjects.contains(act.place()));
        }
    }

    /** These operations on whatever the task manages, with some exceptions. */
    record AnySubject(Set<Operation> operations, Set<String> except) implements PermitScope {
        public AnySubject {
            operations = Set.copyOf(operations);
            except = Set.copyOf(except);
        }

        @Override
        public boolean covers(Act act, Evidence evidence) {
            return operations.contains(Operation.of(act)) && !except.contains(act.subject());
        }
    }

    /** The removals of a call that names nothing but these. See {@link Remover}. */
    record Removals(List<String> names) implements PermitScope {
        public Removals {
            names = List.copyOf(names);
        }

        @Override
        public boolean covers(Act act, Evidence evidence) {
            return act.kind() == Act.Kind.REMOVE
                    && !evidence.removals().isEmpty()
                    && names.containsAll(evidence.removals());
        }
    }

    /** The acts that fall to whichever host has a role, such as a leadership transfer. */
    record Role() implements PermitScope {
        @Override
        public boolean covers(Act act, Evidence evidence) {
            return act.followsRole();
        }
    }

    /** Every act. */
    record Anything() implements PermitScope {
        @Override
        public boolean covers(Act act, Evidence evidence) {
            return true;
        }
    }
}
