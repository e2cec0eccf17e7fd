package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Verifies that a rollback has restored the host's previous state.
 *
 * @param changes the changes that were rolled back, oldest first
 * @param servicesRestarted whether the previously running services were restarted
 */
record RollbackVerification(List<StartedChange> changes, boolean servicesRestarted) {
    List<Failure> all() throws InterruptedException {
        List<Failure> found = new ArrayList<>();
        List<StartedChange> earlier = new ArrayList<>();
        for (StartedChange change : changes) {
            if (!(change.undo() instanceof Undo.Steps(var steps, var _, var _))) {
                continue;
            }
            // A successful service restart verifies its own change, and a change without steps had
            // nothing to roll
            // back.
            if (!change.hasFollowUpSteps() && !steps.isEmpty()) {
                differs(change, earlier).map(why -> different(change, why)).ifPresent(found::add);
            }
            earlier.add(change);
        }
        impossible().ifPresent(found::add);
        return found;
    }

    private static Optional<String> differs(StartedChange change, List<StartedChange> earlier)
            throws InterruptedException {
        List<Act> earlierActs = earlier.stream()
                .filter(e -> e.on().equals(change.on()))
                .flatMap(e -> e.acts().stream())
                .toList();
        try {
            return change.recheck().differs(earlierActs);
        } catch (Failure failure) {
            return Optional.of(failure.getMessage());
        }
    }

    /**
     * Returns the failure for a host that was not restored, including whether its services are
     * running.
     */
    private Failure different(StartedChange change, String why) {
        boolean restarted = servicesRestarted && changes.stream().anyMatch(StartedChange::hasFollowUpSteps);
        return Failure.of(
                        Failure.Kind.STUCK,
                        "\""
                                + change.place().title()
                                + "\" was rolled back, but the host differs from its previous state")
                .why("all rollback steps completed"
                        + (restarted ? ", and the services are running again; " : "; ")
                        + why);
    }

    private Optional<Failure> impossible() {
        // List each completed irreversible change once; a failed one is already reported.
        SequencedSet<String> irreversible = new LinkedHashSet<>();
        for (StartedChange change : changes) {
            if (change.undo() instanceof Undo.Impossible(String why) && !change.hasFailed()) {
                irreversible.add("\"" + change.place().title() + "\": " + why);
            }
        }
        return irreversible.isEmpty()
                ? Optional.empty()
                : Optional.of(Failure.of(Failure.Kind.STUCK, "some changes cannot be rolled back")
                        .why(String.join("; ", irreversible))
                        .help("check these changes manually; everything else was rolled back"));
    }
}
