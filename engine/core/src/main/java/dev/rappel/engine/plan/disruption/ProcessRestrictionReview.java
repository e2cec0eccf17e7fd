package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Detachable;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.RestrictionRules;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the commands and interruptions of a play that a {@link ProcessRestriction} affects. */
public record ProcessRestrictionReview(CallResolver calls, Hosts hosts, Parallel parallel) implements PlayReview {
    private static final NoteKind HIDDEN_PROCESSES = new NoteKind("hidden-processes");
    private static final NoteKind JOB_ENDS = new NoteKind("job-ends-with-login");
    private static final NoteKind COMMAND_NOT_PROTECTED = new NoteKind("command-not-protected-from-logind");

    private record Account(String host, RunAs runAs) {}

    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay play) throws InterruptedException {
        Map<Account, List<PlannedStep>> byAccount = play.steps().stream()
                .filter(step -> step.mayChangeHost(calls) && step.knownTarget().isPresent())
                .filter(step -> step.isCommand(calls)
                        || step.acts().stream().anyMatch(Act::disrupts)
                        || RestrictionRules.appliesTo(step.acts()))
                .collect(Collectors.groupingBy(this::account, LinkedHashMap::new, Collectors.toList()));
        List<Account> accounts = List.copyOf(byAccount.keySet());
        Iterator<Set<ProcessRestriction>> restrictions =
                parallel.each(accounts, this::restrictions).iterator();
        List<PlannedStep> hidden = new ArrayList<>();
        List<PlannedStep> background = new ArrayList<>();
        List<PlannedStep> interrupting = new ArrayList<>();
        List<Notice> notices = new ArrayList<>();
        for (List<PlannedStep> steps : byAccount.values()) {
            Set<ProcessRestriction> found = restrictions.next();
            List<PlannedStep> own = new ArrayList<>();
            for (PlannedStep step : steps) {
                Notices hazards = hazards(step, found, play);
                notices.addAll(hazards.all());
                if (hazards.isEmpty()) {
                    own.add(step);
                }
            }
            if (found.contains(ProcessRestriction.HIDDEN)) {
                hidden.addAll(own);
            }
            if (found.contains(ProcessRestriction.KILLED_AT_LOGOUT)) {
                own.stream().filter(this::startsBackgroundJob).forEach(background::add);
                own.stream().filter(this::interruptsInForeground).forEach(interrupting::add);
            }
        }
        if (!hidden.isEmpty()) {
            notices.add(HIDDEN_PROCESSES.of(
                    "/proc hides processes on %s (hidepid), so the guards may miss a member there; run %s as root"
                            .formatted(hostNames(hidden), titles(hidden))));
        }
        if (!background.isEmpty()) {
            notices.add(JOB_ENDS.of(("background jobs will not survive the run on %s, because logind kills them"
                            + " (KillUserProcesses); run %s as root")
                    .formatted(hostNames(background), titles(background))));
        }
        if (!interrupting.isEmpty()) {
            notices.add(COMMAND_NOT_PROTECTED.of(
                    ("a command will not survive a lost connection to %s, because logind kills it"
                                    + " (KillUserProcesses), and may leave its service stopped; run %s as root")
                            .formatted(hostNames(interrupting), titles(interrupting))));
        }
        return plan.withAdded(Notices.of(notices));
    }

    private Notices hazards(PlannedStep step, Set<ProcessRestriction> restrictions, PlannedPlay play)
            throws InterruptedException {
        // The run applies the rules to a task that is known later.
        if (restrictions.isEmpty() || step.call().isEmpty() || !RestrictionRules.appliesTo(step.acts())) {
            return Notices.NONE;
        }
        RunAs user = step.privileges(calls);
        try {
            return RestrictionRules.hazards(
                    new CommandRules(play.finder(), step.task(), step.on(), user),
                    step.acts(),
                    play.access().to(step.on(), user),
                    restrictions);
        } catch (Failure inaccessible) {
            return Notices.NONE; // An earlier task may create the user.
        }
    }

    private Account account(PlannedStep step) {
        return new Account(step.knownTarget().orElseThrow(), step.privileges(calls));
    }

    private Set<ProcessRestriction> restrictions(Account account) throws InterruptedException {
        try {
            return hosts.processRestrictions(account.host(), account.runAs());
        } catch (Failure unreachable) {
            // Earlier tasks may make the host accessible.
            return Set.of();
        }
    }

    private boolean startsBackgroundJob(PlannedStep step) {
        return (calls.module(step.task()) instanceof Detachable module && module.isDetached())
                || step.commandLines().stream().anyMatch(UserCommand::startsBackgroundProcess);
    }

    private boolean interruptsInForeground(PlannedStep step) {
        return step.isCommand(calls)
                && !startsBackgroundJob(step)
                && (step.acts().stream().anyMatch(Act::disrupts)
                        || step.commandLines().stream()
                                .flatMap(command -> command.disruptingCommands().stream())
                                .anyMatch(DisruptingCommand::interrupts));
    }

    private String hostNames(List<PlannedStep> steps) {
        return UnguardedInterruptions.abbreviate(
                steps.stream().map(step -> account(step).host()).distinct().toList());
    }

    private static String titles(List<PlannedStep> steps) {
        return UnguardedInterruptions.abbreviate(
                steps.stream().map(step -> '"' + step.title() + '"').distinct().toList());
    }
}
