package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.LoadedGuardFile;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reports where {@link EnabledGuards#VARIABLE} leaves an interruption unguarded: the list is empty and the host runs a
 * cluster member, or a named file finds no member. It queries no host that lacks the variable.
 */
record GuardVariableReview(DowntimeFinder downtimes, Parallel parallel) {
    private static final NoteKind NO_MEMBER = new NoteKind("named-guard-finds-no-member");

    /** What the steps of a host interrupt. */
    private record Findings(boolean interrupts, Notices unguarded) {}

    /** @param byHost the steps that change each host, in order */
    Notices notices(Map<String, List<PlannedStep>> byHost) throws Failure, InterruptedException {
        List<String> hosts = byHost.keySet().stream()
                .filter(host ->
                        guards().optedOut().contains(host) || guards().byHost().containsKey(host))
                .toList();
        List<Findings> findings = parallel.map(hosts, host -> examine(host, byHost.getOrDefault(host, List.of())));
        Notices notices = findings.stream().map(Findings::unguarded).reduce(Notices.NONE, Notices::and);
        if (findings.stream().noneMatch(Findings::interrupts)) {
            return notices;
        }
        SortedSet<String> candidates = new TreeSet<>(hosts);
        candidates.addAll(downtimes.plan().hosts());
        for (LoadedGuardFile file : guards().files()) {
            notices = notices.and(ifWithoutMember(file, candidates));
        }
        return notices;
    }

    private Findings examine(String host, List<PlannedStep> steps) throws Failure, InterruptedException {
        Set<List<Disruption.Target>> examined = new HashSet<>();
        List<Hazard> hazards = new ArrayList<>();
        downtimes.forEachAct(steps, step -> step.acts().isEmpty(), (step, act, _) -> {
            List<Disruption.Target> targets = MemberFinder.guardedTargets(act);
            boolean isNew = !targets.isEmpty() && !act.reloadsService() && examined.add(targets);
            if (isNew && guards().optedOut().contains(host)) {
                downtimes.unguardedMembers(step, act).forEach(member -> hazards.add(unguarded(member)));
            }
        });
        return new Findings(!examined.isEmpty(), Notices.of(hazards));
    }

    private static Hazard unguarded(AffectedMember member) {
        return GuardUseHazards.GUARD_OFF
                .of("the play interrupts members of a " + member.service() + " cluster, whose guard is off", true)
                .on(member.host())
                .about(member.service());
    }

    private Notices ifWithoutMember(LoadedGuardFile file, Set<String> candidates) throws InterruptedException {
        List<String> naming = candidates.stream()
                .filter(host -> entry(file, host).isPresent())
                .toList();
        Set<String> services =
                file.guards().stream().map(DeclaredGuard::service).collect(Collectors.toSet());
        boolean isInPlan =
                downtimes.plan().clusters().stream().anyMatch(cluster -> services.contains(cluster.service()));
        if (naming.isEmpty() || services.isEmpty() || isInPlan) {
            return Notices.NONE;
        }
        if (parallel.each(naming, host -> hasMember(host, services)).contains(true)) {
            return Notices.NONE;
        }
        return Notices.of(NO_MEMBER.of(
                "not guarded: the guard %s finds no member on %s; `rappel guards %1$s -i INVENTORY` shows what it sees"
                        .formatted(
                                entry(file, naming.getFirst()).orElseThrow().written(),
                                UnguardedInterruptions.abbreviate(naming))));
    }

    private Optional<EnabledGuards.Entry> entry(LoadedGuardFile file, String host) {
        return guards().entriesOn(host).stream()
                .filter(entry -> entry.file().equals(file))
                .findFirst();
    }

    /** Whether a host runs a member of these services, even one that the play does not interrupt. */
    private boolean hasMember(String host, Set<String> services) throws InterruptedException {
        Play play = downtimes.finder().play();
        RunAs user = downtimes
                .calls()
                .elevatedPrivileges(play, play.names().host(host).orElseThrow());
        try {
            return !downtimes
                    .finder()
                    .allOn(downtimes.access().to(host, user), user, services::contains)
                    .isEmpty();
        } catch (Failure unknown) {
            return false;
        }
    }

    private EnabledGuards guards() {
        return downtimes.finder().play().guards();
    }
}
