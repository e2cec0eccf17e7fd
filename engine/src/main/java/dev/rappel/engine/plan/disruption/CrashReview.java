package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.util.List;
import java.util.Optional;

/** Warns in the plan of a resumed run if a member that the run has restarted, such as a canary, has crashed since. */
public record CrashReview(Ledger ledger, Hosts hosts, Parallel parallel) implements PlayReview {
    private record Restarted(String host, RunAs user, String unit) {}

    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay planned) throws InterruptedException {
        List<Restarted> members = ledger.entries().stream()
                .filter(entry -> entry.place().play() == plan.number()
                        && plan.hosts().contains(entry.place().host()))
                .filter(entry -> entry.isInEffect() && !entry.leavesMemberDown())
                .flatMap(entry -> entry.interruptions().stream()
                        .map(Interruption::member)
                        .filter(member -> member.host().equals(entry.on()))
                        .map(member ->
                                new Restarted(entry.on(), entry.invocation().user(), member.unit())))
                .distinct()
                .toList();
        return plan.withAddedWarnings(parallel.each(members, this::warning).stream()
                .flatMap(Optional::stream)
                .toList());
    }

    /** systemd resets its counter with each start on request, so any count is from after the run's start. */
    private Optional<String> warning(Restarted member) throws InterruptedException {
        try {
            int crashes = UnitStatus.query(hosts.to(member.host(), member.user()), member.unit())
                    .instance()
                    .restarts()
                    .orElse(0);
            return Optional.of(
                            "%s on %s has crashed %s since this run restarted it; find the cause before you continue: journalctl -u %s"
                                    .formatted(
                                            member.unit(),
                                            member.host(),
                                            QuantityText.count(crashes, "time"),
                                            member.unit()))
                    .filter(_ -> crashes > 0);
        } catch (Failure unknown) {
            // The guards decide about a member that cannot be observed.
            return Optional.empty();
        }
    }
}
