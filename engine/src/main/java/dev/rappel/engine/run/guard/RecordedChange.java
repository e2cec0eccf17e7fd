package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/** Connects a ledger entry, which may come from an earlier run, with its host, its module and the service guards. */
public record RecordedChange(TaskInputs inputs, RunGuards runGuards, Entry entry) {

    public Place place() {
        return entry.place();
    }

    public PlayGuards guards() {
        return runGuards.of(entry.place().play());
    }

    public TaskHostAccess host() throws Failure, InterruptedException {
        return guards().host(place(), entry.on(), entry.invocation().user());
    }

    /** Returns the call that made the change; empty if the playbook no longer makes it. */
    public Optional<CallResolution.Ready<?, ?>> call() {
        String host = entry.place().host();
        return runGuards
                .handles()
                .call(entry)
                .or(() -> inputs.calls()
                        .callOf(
                                entry,
                                guards().play(),
                                inputs.host(host),
                                inputs.values().bindings(host)));
    }

    public GuardSettings settings() {
        return guards().finder().settings(entry, call());
    }

    /** Returns the cluster members that reverting the change would take down now. */
    public List<AffectedMember> membersAffectedByUndo() throws Failure, InterruptedException {
        return entry.undoTargets().isEmpty() ? List.of() : guards().finder().affectedByUndo(entry, host(), settings());
    }

    /** Waits for a member that the change has interrupted. Returns false if it is stopped. */
    public boolean awaitBack(Place waiting, Interruption interruption) throws Failure, InterruptedException {
        Optional<AffectedMember> member = runGuards.handles().member(entry, interruption);
        if (member.isEmpty()) {
            member = guards().finder().recall(interruption, host(), settings());
        }
        return member.isPresent() && guards().awaitBack(waiting, member.get());
    }

    /** Reserves the clusters of the members that a resumed run's change has left down, as far as they can be found. */
    public void takeOverReservations() throws InterruptedException {
        for (Interruption interruption : entry.interruptions()) {
            try {
                Optional<AffectedMember> member = interruption.down() && !interruption.undeclared()
                        ? guards().finder().recall(interruption, host(), settings())
                        : Optional.empty();
                if (member.isPresent()) {
                    runGuards.reservations().takeOver(guards(), place(), member.get());
                }
            } catch (Failure unknown) {
                // The task that waits for the member reports it.
            }
        }
    }

    /** Asks the change's module whether the host may be interrupted again to revert it. */
    public GuardVerdict guardUndo(HostAccess host) throws Failure, InterruptedException {
        Optional<CallResolution.Ready<?, ?>> call = call();
        Optional<Act> interruption = entry.acts().stream().filter(Act::disrupts).findFirst();
        // Modules expect the effects that they declared, which older journals lack.
        return call.isEmpty() || interruption.isEmpty() || entry.invocation().isLegacy()
                ? GuardVerdict.UNCONDITIONAL
                : call.get().guardUndo(host, interruption.get());
    }

    /** Runs a step of the change's rollback. */
    public ScriptResult run(HostAccess host, Step step) throws Failure, InterruptedException {
        ScriptResult reply = StepRunner.run(host, step);
        if (!reply.ok()) {
            List<String> lines = reply.lastLines();
            throw Failure.of(
                            Failure.Kind.STUCK,
                            "rolling back \"" + entry.place().title() + "\" failed")
                    .why(call().map(known -> known.undoFailure(reply))
                            .orElseGet(() -> StepRunner.failure("", reply).why()))
                    .evidence(lines);
        }
        return reply;
    }
}
