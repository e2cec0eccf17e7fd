package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Decides about the notices that modules and guards raise during a run, which its plan may not have seen. Thread-safe. */
public final class RunNotices {
    /** No keyword of a task may override this failure. */
    public enum Reason implements Failure.Reason {
        HAZARD
    }

    private final RunLog log;
    private final Notices planned;
    private final Acceptances accepted;
    private final Set<Object> reported = ConcurrentHashMap.newKeySet();

    RunNotices(RunLog log, Plan plan) {
        this.log = log;
        this.planned = plan.notices();
        // The run may describe a hazard of the plan differently, as when another member leads by then.
        List<String> inPlan = plan.hazards().stream()
                .filter(Hazard::isAcceptedByOption)
                .map(Hazard::name)
                .toList();
        this.accepted = plan.request().accepted().and(Acceptances.of(inPlan));
    }

    /**
     * Shows the new notes, and journals the new hazards that are accepted.
     *
     * @throws Failure if a hazard stops the work that has raised it
     */
    public void admit(Place place, Notices raised) throws Failure {
        List<Hazard> open = new ArrayList<>();
        for (Hazard hazard : raised.mapHazards(accepted::applyTo).hazards()) {
            if (hazard.isAccepted()) {
                record(place, hazard);
            } else if (stops(place, hazard)) {
                open.add(hazard);
            } else {
                show(place, hazard.asNote());
            }
        }
        raised.notes().forEach(note -> show(place, note));
        if (!open.isEmpty()) {
            throw refusal(place, open);
        }
    }

    /** Returns whether the operator has accepted a hazard, and journals that if it is new. */
    public boolean isAccepted(Place place, Hazard raised) throws Failure {
        Hazard hazard = accepted.applyTo(raised);
        if (hazard.isAccepted()) {
            record(place, hazard);
        }
        return hazard.isAccepted();
    }

    /** Whether the operator has accepted a hazard, should it be raised. */
    public boolean isAccepted(Hazard hazard) {
        return accepted.applyTo(hazard).isAccepted();
    }

    /** Shows hazards as notes too, for work that nothing may stop, or that is done. */
    public void show(Place place, Notices raised) {
        raised.mapHazards(Hazard::asNote).notes().forEach(note -> show(place, note));
    }

    /** Shows a note, unless the plan or the run already has. */
    public void show(Place place, Note note) {
        if (!planned.includes(note) && reported.add(List.of(place.host(), note))) {
            boolean ownHost = note.hosts().equals(List.of(place.host()));
            log.report(place, Note.LABEL + (ownHost ? note.text() : note.line()));
        }
    }

    private boolean stops(Place place, Hazard hazard) {
        boolean rollsBack =
                log.ledger().isHandlingFailure(place.host()) && !log.ledger().isUndo();
        if (rollsBack) {
            // A command of an `always` or a hook follows the rollback, which has restored the host by then.
            return hazard.name().equals(ResumeHazards.REPEATED_COMMAND.name());
        }
        return log.scope() == WriteScope.HOSTS || hazard.stopsReading();
    }

    private void record(Place place, Hazard hazard) throws Failure {
        if (planned.includes(hazard) || !reported.add(hazard)) {
            return;
        }
        Event event = new Event.HazardAccepted(log.now(), place, hazard);
        if (log.ledger().isHandlingFailure(place.host())) {
            log.tryEmitDurably(event); // A rollback must not depend on the journal.
        } else {
            log.emitDurably(event);
        }
    }

    private static Failure refusal(Place place, List<Hazard> open) {
        String names = open.stream().map(Hazard::name).distinct().collect(Collectors.joining(", "));
        return Failure.of(Failure.Kind.REFUSED, place.title() + " was stopped by a hazard: " + names)
                .reason(Reason.HAZARD)
                .why(open.stream().map(Hazard::line).collect(Collectors.joining("\n")))
                .help(open.stream().map(Hazard::help).distinct().collect(Collectors.joining("\n")));
    }
}
