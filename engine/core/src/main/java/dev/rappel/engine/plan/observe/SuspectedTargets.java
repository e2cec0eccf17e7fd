package dev.rappel.engine.plan.observe;

import dev.rappel.engine.command.ProcessSelector;
import dev.rappel.engine.command.SuspectedInterruption;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the members whose processes a {@link SuspectedInterruption} hits, and states that as the targets which the guards
 * know. A process stands for its unit or its pod. Any other stands for the whole host, if it looks like a member's.
 */
public record SuspectedTargets(MemberFinder finder, HostAccess host, RunAs privileges, GuardSettings settings) {
    private static final Disruption.Target WHOLE_HOST = new Disruption.WholeHost();

    private record Selected(String supervisor, String name) {
        static Selected parse(String line) {
            String[] fields = line.split(" ", 4);
            return new Selected(fields[2], fields[3]);
        }

        Optional<Disruption.Target> target() {
            if (supervisor.endsWith(".service")) {
                return Optional.of(new Disruption.Unit(supervisor));
            }
            return supervisor.equals("pod") ? Optional.of(new Disruption.Container(name)) : Optional.empty();
        }

        /** Whether it has the name of a server, perhaps with a version: {@code consul-v1.20}, but not {@code consulctl}. */
        boolean isNamed(String word) {
            return name.toLowerCase(Locale.ROOT).matches(Pattern.quote(word) + "([-_.]?v?\\d.*)?");
        }
    }

    /** Returns the act with a {@link Disruption} for each suspicion that holds. Queries nothing if it has none. */
    public Act addTo(Act act) throws Failure, InterruptedException {
        Set<Effect> effects = new LinkedHashSet<>();
        boolean onlyReloads = !act.disrupts();
        for (SuspectedInterruption suspicion :
                act.effects(SuspectedInterruption.class).toList()) {
            for (Disruption.Target target : targets(suspicion, MemberFinder.guardedTargets(act))) {
                effects.add(new Disruption(target, Disruption.Extent.UNKNOWN));
                onlyReloads &= suspicion.reload();
                if (suspicion.detached()) {
                    effects.add(new Disruption.Detached());
                }
            }
        }
        if (onlyReloads && !effects.isEmpty()) {
            effects.add(new Disruption.Reload());
        }
        return act.withAddedEffects(List.copyOf(effects));
    }

    /** @param known what the act interrupts in any case */
    private List<Disruption.Target> targets(SuspectedInterruption suspicion, List<Disruption.Target> known)
            throws Failure, InterruptedException {
        ProcessSelector selector = suspicion.processes();
        if (selector.kind() == ProcessSelector.Kind.ANY) {
            return withMembers(List.of(WHOLE_HOST));
        }
        if (selector.kind() == ProcessSelector.Kind.UNIT) {
            return withMembers(List.of(new Disruption.Unit(selector.arguments().getFirst())));
        }
        ScriptResult reply = host.run(suspicion.query());
        boolean isBlind = !reply.ok() || reply.out().lines().anyMatch("blind"::equals);
        List<Selected> selected = reply.out()
                .lines()
                .filter(line -> line.startsWith("process "))
                .map(Selected::parse)
                .toList();
        List<Disruption.Target> targets = withMembers(selected.stream()
                .flatMap(process -> process.target().stream())
                .distinct()
                .toList());
        List<Selected> unsupervised =
                selected.stream().filter(process -> process.target().isEmpty()).toList();
        if (unsupervised.isEmpty() && !isBlind) {
            return targets;
        }

        List<Disruption.Target> all = new ArrayList<>(known);
        all.addAll(targets);
        List<String> covered =
                guardsWithServer(all).stream().map(ServiceGuard::service).toList();
        for (ServiceGuard guard : guardsWithServer(List.of(WHOLE_HOST))) {
            if (covered.contains(guard.service())) {
                continue;
            }
            List<String> names = MemberFinder.namesOf(guard);
            boolean hitsByName =
                    unsupervised.stream().anyMatch(process -> names.stream().anyMatch(process::isNamed));
            // Where the host does not show the processes, only the text is left.
            boolean mayBeMeant =
                    isBlind && (!selector.namesProgram() || names.stream().anyMatch(selector::mentions));
            if (hitsByName || mayBeMeant || sharesSupervisor(guard, unsupervised)) {
                return List.of(WHOLE_HOST);
            }
        }
        return targets;
    }

    /** A guard file knows no process by name, and names a server outside a unit after its kind of supervisor. */
    private boolean sharesSupervisor(ServiceGuard guard, List<Selected> processes)
            throws Failure, InterruptedException {
        if (!(guard instanceof DeclaredGuard) || processes.isEmpty()) {
            return false;
        }
        List<String> supervisors = processes.stream().map(Selected::supervisor).toList();
        return new MemberSearch(List.of(guard), List.of(WHOLE_HOST), privileges, settings)
                .findNow(host).guarded().stream()
                        .anyMatch(member -> supervisors.contains(member.member().unit()));
    }

    /** The others are left out, so that a killed job does not count as a restart of cron or sshd. */
    private List<Disruption.Target> withMembers(List<Disruption.Target> candidates)
            throws Failure, InterruptedException {
        List<Disruption.Target> targets = new ArrayList<>();
        for (Disruption.Target target : candidates) {
            if (!guardsWithServer(List.of(target)).isEmpty()) {
                targets.add(target);
            }
        }
        return targets;
    }

    private List<ServiceGuard> guardsWithServer(List<Disruption.Target> targets) throws Failure, InterruptedException {
        return finder.guardsWithServer(targets, host, privileges, settings);
    }
}
