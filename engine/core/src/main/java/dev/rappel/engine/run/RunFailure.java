package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RunState;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the failure that ends a run, whose kind is its exit code, and the advice that goes with it. */
record RunFailure(RunLog log, RunState state) {

    /** A killed run's changes count, so that the kill does not alter the exit code. A stale plan remains just that. */
    Failure of(List<HostFailure> all) {
        List<HostFailure> failures = all.stream()
                .filter(failed -> failed.failure().kind() != Failure.Kind.INTERRUPTED
                        || failed.stuck().isPresent())
                .toList();
        if (failures.isEmpty()) {
            return all.getFirst().failure();
        }
        boolean stale = failures.stream().anyMatch(failed -> failed.failure().kind() == Failure.Kind.STALE);
        return HostFailure.combine(
                failures, log.ledger().hasChangedHosts() || (log.ledger().followsKilledChange() && !stale));
    }

    Failure stopped() {
        List<String> partly = state.hosts(Event.HostStatus.PARTLY);

        return Failure.of(Failure.Kind.INTERRUPTED, "stopped on request")
                .why(
                        partly.isEmpty()
                                ? "no host is partially changed"
                                : "partially changed: " + String.join(", ", partly));
    }

    /**
     * Adds the playbook author's advice on how to continue, and the follow-ups that are due.
     *
     * @param play the last one that has started
     * @param reserved a line for each cluster that stays reserved
     */
    Failure withAdvice(Failure failure, Optional<Play> play, List<String> reserved) {
        Optional<String> advice = play.filter(_ -> log.ledger().hasChangedHosts())
                .flatMap(Play::ifStopped)
                .map(String::strip);
        List<String> help = new ArrayList<>();
        help.add(
                advice.isEmpty() && failure.kind() == Failure.Kind.PUT_BACK
                        ? HostFailure.withRerunAdvice(failure.help())
                        : failure.help());
        advice.ifPresent(help::add);
        // A rollback reports the members itself, whether or not it has brought them back.
        if (failure.kind() != Failure.Kind.STUCK && failure.kind() != Failure.Kind.PUT_BACK) {
            help.addAll(log.ledger().ledger().membersLeftDown());
        }
        if (failure.kind() == Failure.Kind.INTERRUPTED) {
            log.ledger().ledger().due().stream()
                    .filter(blocks -> !blocks.titles().isEmpty())
                    .forEach(blocks -> help.add(blocks.line()));
        }
        help.addAll(log.ledger().ledger().dueHooks());
        help.addAll(reserved);
        help.add(state.missedFollowUps().help(log.secrets()::mask));
        return failure.help(help.stream().filter(line -> !line.isEmpty()).collect(Collectors.joining("\n")));
    }
}
