package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.UnitRules.Goal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the new users that cannot be deleted, because they have processes that the reversal does not end. */
final class AccountCheck {
    private static final String SCRIPT = ShellResource.compact(AccountCheck.class, "processes.sh");
    private static final int MAX_NAMED = 3;

    private AccountCheck() {}

    static List<Violation> violations(SubjectDecisions subjects, UnitDecisions units, SubjectQuery.Access access)
            throws Failure, InterruptedException {
        List<Violation> violations = new ArrayList<>();
        for (SubjectHistory history : subjects.histories()) {
            if (history.subject() instanceof Subject.User user && history.isNew() && subjects.mayRevert(user)) {
                List<String> surviving = SubjectQuery.run(
                                access.to(history.changes().getFirst()), SCRIPT, List.of(user.name()))
                        .out()
                        .lines()
                        .map(line -> line.split("\t", 3))
                        .filter(process -> process.length == 3 && !isEnded(process[1], units))
                        .map(process -> describe(process[0], process[1], process[2]))
                        .limit(MAX_NAMED)
                        .toList();
                if (!surviving.isEmpty()) {
                    violations.add(new Violation(user, Decision.Reason.HAS_PROCESSES, String.join(", ", surviving)));
                }
            }
        }
        return violations;
    }

    /** A unit that is restarted comes back with its old configuration, which cannot name a new user. */
    private static boolean isEnded(String controlGroup, UnitDecisions units) {
        return Stream.of(controlGroup.split("/", -1))
                .anyMatch(name -> units.is(
                        name,
                        unit -> unit.goal() == Goal.NOT_RUNNING
                                || (unit.goal() == Goal.RUNNING && unit.load().equals(Optional.of(UnitVerb.RESTART)))
                                || (unit.goal() == Goal.AS_RECORDED
                                        && !unit.history().changes().isEmpty())));
    }

    private static String describe(String pid, String controlGroup, String command) {
        String unit = controlGroup.substring(controlGroup.lastIndexOf('/') + 1);
        return command + " (PID " + pid + (unit.isEmpty() ? "" : " in " + unit) + ")";
    }
}
