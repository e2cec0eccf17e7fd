package dev.rappel.engine.undo;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.SharedPaths;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.disruption.SafeguardPlanner;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks the hosts and the service guards, during planning, whether an {@code undo} can succeed, and in which order. */
record UndoCheck(List<Play> plays, Inventory inventory, CallResolver calls, Hosts hosts, LearnedValues values) {

    /**
     * @param lines the plan of each host: in the order of {@link Rank}
     * @param interrupting the {@link Reversal#interrupting} changes of each host
     */
    record Result(
            SequencedMap<String, List<Reversal.Line>> lines,
            Map<String, List<Entry>> interrupting,
            List<GuardedCluster> clusters,
            Notices notices) {}

    /** A member that reverting a change takes down. */
    private record Affected(Entry entry, AffectedMember member, boolean leads) {}

    /** The order in which hosts are undone. */
    private enum Rank {
        MEMBER_DOWN,
        /** It may be drained, and no other host must be drained beside it. */
        BETWEEN_HOOKS,
        FOLLOWER,
        LEADER
    }

    /** @param restarted the members that are down or that a killed run was restarting, and that this undo starts */
    private record HostFindings(
            String host,
            List<Reversal.Line> lines,
            List<Entry> interrupting,
            List<Affected> affected,
            List<Disruption.Target> restarted,
            List<Notice> notices,
            List<Safeguard> safeguards) {
        Rank rank(Ledger ledger) {
            if (!restarted.isEmpty()) {
                return Rank.MEMBER_DOWN;
            }
            if (ledger.hasDueHook(host)) {
                return Rank.BETWEEN_HOOKS;
            }
            return affected.stream().anyMatch(Affected::leads) ? Rank.LEADER : Rank.FOLLOWER;
        }
    }

    Result of(SequencedMap<String, List<Entry>> changes, Map<String, List<HostRecord>> records, Parallel parallel)
            throws Failure, InterruptedException {
        List<HostFindings> findings = parallel
                .map(
                        List.copyOf(changes.sequencedKeySet().reversed()),
                        host -> examine(host, changes.getOrDefault(host, List.of()), records))
                .stream()
                .sorted(Comparator.comparing(host -> host.rank(calls.ledger())))
                .toList();
        SequencedMap<String, List<Reversal.Line>> lines = new LinkedHashMap<>();
        SequencedMap<AffectedMember.ClusterKey, List<Affected>> clusters = new LinkedHashMap<>();
        Map<AffectedMember.ClusterKey, Set<String>> warnings = new HashMap<>();
        List<Notice> notices = new ArrayList<>();
        SafeguardPlanner safeguards = new SafeguardPlanner(calls.ledger(), calls::moduleName);
        ReservationOutlook reservations = new ReservationOutlook(hosts, parallel);
        for (HostFindings host : findings) {
            lines.put(host.host(), host.lines());
            notices.addAll(host.notices());
            notices.addAll(safeguards.preview(host.safeguards()).all());
            for (Affected affected : host.affected()) {
                ServiceMember member = affected.member().member();
                clusters.computeIfAbsent(affected.member().cluster(), _ -> new ArrayList<>())
                        .add(affected);
                ServiceMember.Situation situation = new ServiceMember.Situation(
                        ServiceMember.Purpose.PLAN,
                        true,
                        List.of(),
                        findings.stream()
                                .filter(other -> !other.host().equals(host.host()))
                                .flatMap(other -> other.restarted().stream())
                                .filter(member::isStartedBy)
                                .toList());
                HostAccess access = access(affected.entry());
                GuardVerdict verdict = reservations.review(
                        finder(affected.entry()),
                        affected.member().withUnknownAsHazard(member.canSpare(access, situation)),
                        affected.member(),
                        access);
                if (verdict instanceof GuardVerdict.Denied denied
                        && denied.remedy().isEmpty()) {
                    host.lines().add(Reversal.Line.blocked(affected.entry(), denied.why(), denied.help()));
                } else if (verdict instanceof GuardVerdict.Allowed allowed) {
                    warnings.computeIfAbsent(affected.member().cluster(), _ -> new LinkedHashSet<>())
                            .addAll(allowed.notices().noteLines());
                    notices.addAll(
                            allowed.notices().on(affected.member().host()).hazards());
                }
            }
        }
        return new Result(
                lines,
                findings.stream().collect(Collectors.toMap(HostFindings::host, HostFindings::interrupting)),
                clusters.entrySet().stream()
                        .map(cluster -> describe(
                                cluster.getKey(),
                                cluster.getValue(),
                                warnings.getOrDefault(cluster.getKey(), Set.of())))
                        .toList(),
                Notices.of(notices));
    }

    ReversalPlanner planner() {
        return new ReversalPlanner(
                (on, user) -> HostAccessWithPeers.alone(hosts.to(on, user), hosts, user),
                this::call,
                entry -> finder(entry).mayRewriteConfig(entry),
                (entry, reverted) -> finder(entry)
                        .restartsAfterRevert(
                                entry.intent().checkpoint().orElseThrow(), reverted, access(entry), settings(entry)),
                calls.secrets());
    }

    private HostFindings examine(String host, List<Entry> entries, Map<String, List<HostRecord>> records)
            throws Failure, InterruptedException {
        Reversal reversal = planner()
                .undo(
                        entries,
                        SharedPaths.records(host, entries, other -> records.getOrDefault(other, List.of())),
                        calls.ledger().undoOptions());
        List<Reversal.Line> lines = new ArrayList<>(reversal.lines());
        RollbackScope scope = reversal.scope();
        List<Entry> pending =
                scope.reverted().stream().filter(Entry::isInEffect).toList();
        List<Notice> notices = new ArrayList<>(pointsOfNoReturn(host, entries, pending));
        for (Entry entry : scope.checkpointsFor(pending)) {
            switch (finder(entry)
                    .canRevertTo(entry.intent().checkpoint().orElseThrow(), access(entry), settings(entry))) {
                case GuardVerdict.Denied denied -> lines.add(Reversal.Line.blocked(entry, denied.why(), denied.help()));
                case GuardVerdict.Allowed allowed ->
                    notices.addAll(allowed.notices().on(entry.on()).all());
            }
        }
        List<Affected> affected = new ArrayList<>();
        List<Safeguard> safeguards = new ArrayList<>();
        for (Entry entry : pending) {
            HostAccess access = access(entry);
            Optional<CallResolution.Ready<?, ?>> call =
                    entry.state() == Entry.State.DONE ? call(entry) : Optional.empty();
            if (call.isPresent()) {
                refusal(call.get(), entry, access)
                        .ifPresent(denied -> lines.add(Reversal.Line.blocked(entry, denied.why(), denied.help())));
            }
            Optional<UpcomingStart> start = new ReversalStarts(reversal).beforeRestore(entry);
            if (start.isPresent()) {
                StartReview review = finder(entry).reviewStart(start.get(), access, settings(entry));
                review.denial()
                        .ifPresent(denied -> lines.add(Reversal.Line.blocked(entry, denied.why(), denied.help())));
                notices.addAll(review.notices().on(entry.on()).all());
                safeguards.addAll(review.safeguards());
            }
            for (AffectedMember member : finder(entry).affectedByUndo(entry, access, settings(entry))) {
                affected.add(new Affected(entry, member, member.member().isLeader(access)));
                if (entry.interruptions().stream()
                        .anyMatch(recorded -> isReplaced(recorded.member(), member.identity()))) {
                    lines.add(Reversal.Line.blocked(
                            entry,
                            "the member now belongs to another " + member.service() + " cluster",
                            "check that the inventory lists the hosts that the run changed"));
                }
            }
        }
        // A member that is shutting down or catching up is found, but does not serve.
        Set<Long> ids = pending.stream().map(Entry::id).collect(Collectors.toSet());
        List<Interruption.Member> restarting = calls.ledger().restartingMembers(entry -> ids.contains(entry.id()));
        List<Disruption.Target> restarted = pending.stream()
                .flatMap(entry -> entry.interruptions().stream())
                .filter(Interruption::ranBefore)
                .map(Interruption::member)
                .filter(member -> restarting.contains(member)
                        || affected.stream()
                                .noneMatch(found -> found.member().identity().isSame(member)))
                .<Disruption.Target>map(member -> new Disruption.Unit(member.unit()))
                .distinct()
                .toList();
        return new HostFindings(host, lines, reversal.interrupting(), affected, restarted, notices, safeguards);
    }

    /**
     * Returns a hazard for each play in which the undo reverts an edit that a rollback would keep.
     *
     * @param pending the changes as they are to be reverted
     */
    private static List<Hazard> pointsOfNoReturn(String host, List<Entry> entries, List<Entry> pending) {
        Set<Long> reverted = pending.stream()
                .filter(entry -> !entry.undoSteps().isEmpty() && !entry.controlsService())
                .map(Entry::id)
                .collect(Collectors.toSet());
        Map<Integer, List<Entry>> byPlay = entries.stream()
                // A command that only restarts a service has migrated nothing.
                .map(entry -> entry.onlyControlsServices() ? entry.without(Entry.Mark.AFTER_SERVING) : entry)
                .collect(Collectors.groupingBy(entry -> entry.place().play(), TreeMap::new, Collectors.toList()));
        List<Hazard> hazards = new ArrayList<>();
        for (List<Entry> play : byPlay.values()) {
            RollbackScope scope = RollbackScope.of(play, true);
            if (scope.pointOfNoReturn().isPresent()
                    && scope.kept().stream().map(Entry::id).anyMatch(reverted::contains)) {
                String title = scope.pointOfNoReturn().get().place().title();
                hazards.add(ResumeHazards.POINT_OF_NO_RETURN
                        .of("\"" + title + "\" has run while the new version was serving, and cannot be undone;"
                                + " the old version may not read the data that it has left")
                        .about(title)
                        .on(host));
            }
        }
        return hazards;
    }

    private <A extends Record, S> Optional<GuardVerdict.Denied> refusal(
            CallResolution.Ready<A, S> call, Entry entry, HostAccess access) throws Failure, InterruptedException {
        List<Act> acts = entry.acts().stream()
                .filter(act ->
                        Subjects.of(act).stream().noneMatch(calls.ledger().undoOptions()::skips))
                .toList();
        return acts.isEmpty() ? Optional.empty() : call.module().refusalToUndo(access, call.call(), acts);
    }

    private static boolean isReplaced(Interruption.Member recorded, Interruption.Member now) {
        return recorded.isSame(now)
                && recorded.clusterId().isPresent()
                && now.clusterId().isPresent()
                && !recorded.clusterId().equals(now.clusterId());
    }

    private static GuardedCluster describe(
            AffectedMember.ClusterKey key, List<Affected> members, Set<String> warnings) {
        Optional<AffectedMember> leader =
                members.stream().filter(Affected::leads).map(Affected::member).findFirst();
        return new GuardedCluster(
                key.service(),
                key.id(),
                members.stream()
                        .map(affected -> affected.member().host())
                        .distinct()
                        .toList(),
                leader.map(AffectedMember::host),
                leader.map(member -> member.member().handover()),
                List.copyOf(warnings));
    }

    private HostAccess access(Entry entry) throws Failure, InterruptedException {
        return planner().access().to(entry);
    }

    private Optional<CallResolution.Ready<?, ?>> call(Entry entry) {
        String host = entry.place().host();
        return calls.callOf(entry, play(entry), inventory.host(host).orElseThrow(), values.bindings(host));
    }

    private MemberFinder finder(Entry entry) {
        return new MemberFinder(calls, play(entry), values);
    }

    private GuardSettings settings(Entry entry) {
        return finder(entry).settings(entry, call(entry));
    }

    private Play play(Entry entry) {
        return plays.get(entry.place().play());
    }
}
