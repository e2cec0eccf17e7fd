package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes back what was begun for a host: the steps of the last change first, and once those of all
 * changes are done, what has to follow, the last change first again: what ran before runs again.
 * Only then the host is looked at, to check whether it is as it was: nobody shall wait for a
 * service because of a look, and some looks need the service.
 *
 * <p>It ends at the first step that cannot be done, because what comes after may rest on it: a
 * service must not be started on half of its old files.
 */
final class Rollback {
    private static final int LAST_LINES = 12;

    private final RunContext context;
    private final HostPartitions parts;
    private final RollbackGuard services = new RollbackGuard();
    private Optional<Failure> unwritten = Optional.empty();
    private Optional<Answered> fresh = Optional.empty();

    Rollback(RunContext context, HostPartitions parts) {
        this.context = context;
        this.parts = parts;
    }

    /**
     * Rolls a host back.
     *
     * @param partly whether earlier changes stay
     * @return why it could not be rolled back; empty when it is as it was
     */
    Optional<Failure> undo(String host, List<StartedChange> begun, boolean partly) {
        TimeSource.Stopwatch watch = context.time().stopwatch();
        int acts = begun.stream().mapToInt(b -> b.acts().size()).sum();
        keep(new Event.UndoStarted(context.now(), host, acts));
        Optional<Failure> stuck;
        try {
            stuck = alone(begun).map(f -> context.settings().secrets().mask(f));
        } catch (Failure failure) {
            stuck = Optional.of(context.settings().secrets().mask(failure));
        } catch (InterruptedException | RuntimeException unforeseen) {
            stuck =
                    Optional.of(
                            Failure.of(Failure.Kind.STUCK, "the rollback was interrupted")
                                    .why(String.valueOf(unforeseen))
                                    .cause(unforeseen));
        }
        unwritten.ifPresent(why -> tell(begun.getLast(), why));
        List<String> left =
                begun.stream()
                        .filter(b -> b.hasFailedItself() && b.undo() instanceof Undo.Impossible)
                        .map(b -> b.place().title())
                        .distinct()
                        .toList();
        context.tell(
                new Event.UndoEnded(context.now(), host, stuck, left, partly, watch.elapsed()));
        return stuck;
    }

    /** Rolls back alone where a guard was needed to interrupt the host. */
    private Optional<Failure> alone(List<StartedChange> begun)
            throws Failure, InterruptedException {
        Optional<StartedChange> guarded =
                begun.stream().filter(StartedChange::isGuarded).findFirst();
        if (guarded.isEmpty()) {
            return all(begun);
        }
        String on = guarded.get().on();
        try (DisruptionMutex.Held part =
                context.disruptionLocks()
                        .take(parts.together(on), on, what -> says(guarded.get(), what))) {
            part.sparesAnother();
            boolean well = false;
            try {
                // Before anything is taken back: else it would be left half-way.
                fresh = Optional.of(ask(guarded.get(), 1));
                Optional<Failure> stuck = all(begun);
                well = stuck.isEmpty();
                return stuck;
            } finally {
                if (!well) {
                    part.markStuck();
                }
            }
        }
    }

    /**
     * Asks whether a host may be interrupted once more. What serves may be needed, whatever has
     * failed after it: others may have gone away since it was interrupted.
     *
     * @throws Failure of kind STUCK when it must not
     */
    private Answered ask(StartedChange guarded, int tries) throws Failure, InterruptedException {
        TaskHostAccess host = host(guarded);
        GuardVerdictExpiry answer = GuardVerdictExpiry.from(host, tries, steps(guarded));
        if (guarded.guardBack(host) instanceof GuardVerdict.Denied denied) {
            throw RollbackGuard.refusal(guarded, denied);
        }
        return new Answered(guarded, answer);
    }

    /** A guard's yes to taking a change back. */
    private record Answered(StartedChange guarded, GuardVerdictExpiry answer) {}

    private static List<Step> steps(StartedChange one) {
        return one.undo() instanceof Undo.Steps(var steps, var _, var _) ? steps : List.of();
    }

    private Optional<Failure> all(List<StartedChange> begun) throws Failure, InterruptedException {
        try (services) {
            services.checkAll(begun);
            steps(begun);
            List<Failure> wrong = then(begun);
            if (wrong.isEmpty()) {
                services.awaitMembers();
            }
            wrong.addAll(new RollbackVerification(begun, wrong.isEmpty()).all());
            return together(wrong);
        }
    }

    /** A journal that cannot be written, as on a full disk, must not forbid the way back. */
    private void keep(Event event) {
        Optional<Failure> failure = context.log().keepIfPossible(event);
        unwritten = unwritten.or(() -> failure);
    }

    private void tell(StartedChange last, Failure why) {
        context.tell(
                new Event.Message(
                        context.now(),
                        last.place(),
                        "this rollback is not in the journal: " + why.getMessage(),
                        0));
    }

    private void says(StartedChange one, String what) {
        context.tell(new Event.Progress(context.now(), one.place(), what));
    }

    private void steps(List<StartedChange> begun) throws Failure, InterruptedException {
        for (int i = begun.size() - 1; i >= 0; i--) {
            StartedChange one = begun.get(i);
            try {
                if (one.isGuarded()) {
                    interrupt(one);
                } else {
                    take(one, steps(one), services.covers(one) && !one.isFollowed());
                }
            } catch (Failure failure) {
                throw failure.kind() == Failure.Kind.UNREACHABLE
                        ? failure
                        : failure.help((failure.help() + "\n" + left(begun, i)).strip());
            }
        }
    }

    /** Undoes a change that its module's guard had to allow. */
    private void interrupt(StartedChange one) throws Failure, InterruptedException {
        Optional<Answered> first = fresh.filter(f -> f.guarded().equals(one));
        whileAllowed(
                one,
                steps(one),
                tries ->
                        tries == 1 && first.isPresent()
                                ? first.get().answer()
                                : ask(one, tries).answer());
    }

    /** Takes steps, after asking the service guards if the steps interrupt a member. */
    private void take(StartedChange one, List<Step> steps, boolean interrupts)
            throws Failure, InterruptedException {
        if (!interrupts) {
            for (Step step : steps) {
                take(one, step, Optional.empty());
            }
            return;
        }
        whileAllowed(
                one,
                steps,
                tries -> {
                    GuardVerdictExpiry answer = GuardVerdictExpiry.from(host(one), tries, steps);
                    services.check(one);
                    return answer;
                });
    }

    /** Asks a guard; {@code tries} counts from 1. */
    @FunctionalInterface
    private interface Permission {
        GuardVerdictExpiry ask(int tries) throws Failure, InterruptedException;
    }

    /** Takes steps under a fresh verdict, and asks again if it has expired. */
    private void whileAllowed(StartedChange one, List<Step> steps, Permission permission)
            throws Failure, InterruptedException {
        for (int tries = 1; ; tries++) {
            GuardVerdictExpiry answer = permission.ask(tries);
            try {
                for (Step step : steps) {
                    take(one, step, Optional.of(answer));
                }
                return;
            } catch (Failure failure) {
                if (!answer.isOld()) {
                    throw failure;
                }
                if (tries == GuardVerdictExpiry.TRIES) {
                    throw answer.tooSlow("rolling back " + one.on());
                }
                says(one, answer.again());
            }
        }
    }

    /** The work that is left to do by hand once a change could not be rolled back. */
    private static String left(List<StartedChange> begun, int stuck) {
        StringBuilder help = new StringBuilder("look at ");
        help.append(begun.get(stuck).on()).append(" yourself; not rolled back:");
        begun.subList(0, stuck + 1).reversed().forEach(b -> help.append("\n  ").append(b.line()));
        if (begun.stream().anyMatch(StartedChange::isFollowed)) {
            help.append(
                    "\nthe services that ran before were not started again: they may need these"
                            + " changes");
        }
        return help.toString();
    }

    /** One service that does not come up again must not keep the others from it. */
    private List<Failure> then(List<StartedChange> begun) throws Failure, InterruptedException {
        List<Failure> failed = new ArrayList<>();
        for (StartedChange one : begun.reversed()) {
            if (one.undo() instanceof Undo.Steps(var _, var then, var _)) {
                try {
                    take(one, then, services.covers(one) && !one.isGuarded());
                } catch (Failure failure) {
                    if (failure.kind() == Failure.Kind.UNREACHABLE) {
                        throw failure;
                    }
                    failed.add(failure);
                }
            }
        }
        return failed;
    }

    /** The first one leads, with the others behind it. */
    private static Optional<Failure> together(List<Failure> wrong) {
        if (wrong.size() < 2) {
            return wrong.stream().findFirst();
        }
        Failure first = wrong.getFirst();
        List<String> why = new ArrayList<>();
        why.add(first.why());
        wrong.stream().skip(1).map(Failure::getMessage).forEach(why::add);
        return Optional.of(
                first.why(String.join("; ", why.stream().filter(w -> !w.isEmpty()).toList()))
                        .evidence(wrong.stream().flatMap(f -> f.evidence().stream()).toList()));
    }

    /** Takes a step; steps bear being taken twice, so a lost connection is worth another try. */
    private void take(StartedChange one, Step step, Optional<GuardVerdictExpiry> answer)
            throws Failure, InterruptedException {
        keep(new Event.UndoStepStarted(context.now(), one.place(), step));
        // One that cannot be reached has been tried for long enough.
        TaskHostAccess host = host(one);
        try (HostAliases.Hold _ = context.machines().take(one.on())) {
            take(allowed(host, answer), one, step);
        } catch (Failure lost) {
            if (lost.kind() != Failure.Kind.UNREACHABLE) {
                throw lost;
            }
            take(allowed(host(one), answer), one, step);
        }
    }

    private static HostAccess allowed(TaskHostAccess host, Optional<GuardVerdictExpiry> answer) {
        return answer.map(host::allowed).orElse(host);
    }

    private TaskHostAccess host(StartedChange one) throws Failure, InterruptedException {
        return TaskHostAccess.hosts(context, parts, one.place(), one.on(), one.rights());
    }

    /** Does one step of the way back. */
    static void take(HostAccess host, StartedChange one, Step step)
            throws Failure, InterruptedException {
        ScriptResult reply = StepRunner.run(host, step);
        if (!reply.ok()) {
            List<String> lines = Stream.concat(reply.out().lines(), reply.err().lines()).toList();
            throw Failure.of(
                            Failure.Kind.STUCK,
                            "rolling back \"" + one.place().title() + "\" failed")
                    .why(one.whyNotBack(reply))
                    .evidence(lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        }
    }
}
