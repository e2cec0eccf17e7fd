package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Detachable;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Warns about the commands and interruptions of a play that a {@link ProcessRestriction} affects. */
public record ProcessRestrictionReview(CallResolver calls, Hosts hosts, Parallel parallel) {
    private record Account(String host, RunAs runAs) {}

    public List<String> warnings(List<PlannedStep> steps) throws InterruptedException {
        Map<Account, List<PlannedStep>> byAccount = steps.stream()
                .filter(step -> step.mayChangeHost(calls) && step.knownTarget().isPresent())
                .filter(step -> step.isCommand(calls) || step.acts().stream().anyMatch(Act::disrupts))
                .collect(Collectors.groupingBy(this::account, LinkedHashMap::new, Collectors.toList()));
        List<Account> accounts = List.copyOf(byAccount.keySet());
        Iterator<Set<ProcessRestriction>> restrictions =
                parallel.each(accounts, this::restrictions).iterator();
        List<PlannedStep> hidden = new ArrayList<>();
        List<PlannedStep> background = new ArrayList<>();
        List<PlannedStep> interrupting = new ArrayList<>();
        byAccount.values().forEach(own -> {
            Set<ProcessRestriction> found = restrictions.next();
            if (found.contains(ProcessRestriction.HIDDEN)) {
                hidden.addAll(own);
            }
            if (found.contains(ProcessRestriction.KILLED_AT_LOGOUT)) {
                own.stream().filter(this::startsBackgroundJob).forEach(background::add);
                own.stream().filter(this::interruptsInForeground).forEach(interrupting::add);
            }
        });
        List<String> warnings = new ArrayList<>();
        if (!hidden.isEmpty()) {
            warnings.add("/proc hides processes on %s (hidepid), so the guards may miss a member there; run %s as root"
                    .formatted(hostNames(hidden), titles(hidden)));
        }
        if (!background.isEmpty()) {
            warnings.add(("background jobs will not survive the run on %s, because logind kills them"
                            + " (KillUserProcesses); run %s as root")
                    .formatted(hostNames(background), titles(background)));
        }
        if (!interrupting.isEmpty()) {
            warnings.add(("a command will not survive a lost connection to %s, because logind kills it"
                            + " (KillUserProcesses), and may leave its service stopped; run %s as root")
                    .formatted(hostNames(interrupting), titles(interrupting)));
        }
        return warnings;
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
