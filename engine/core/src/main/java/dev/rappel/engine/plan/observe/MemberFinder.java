package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.InitialServices;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.resolve.BoundVariables;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queries every service guard for the members that a disruption in a play takes down. */
public final class MemberFinder {
    private final CallResolver calls;
    private final Play play;
    private final LearnedValues values;
    private final Supplier<Ledger> ledger;

    /** @param ledger supplies what the job has done so far */
    public MemberFinder(CallResolver calls, Play play, LearnedValues values, Supplier<Ledger> ledger) {
        this.calls = calls;
        this.play = play;
        this.values = values;
        this.ledger = ledger;
    }

    public MemberFinder(CallResolver calls, Play play, LearnedValues values) {
        this(calls, play, values, calls::ledger);
    }

    public Play play() {
        return play;
    }

    boolean mayRunOn(String host) {
        return calls.mayRunOn(host);
    }

    /** Whether a claim belongs to a run that this one continues. */
    boolean continues(HostClaim.Owner owner) {
        return owner.belongsTo(calls.ledger().origin());
    }

    /**
     * Returns the cluster members that an act takes down, or an empty list if the play allows an outage.
     *
     * @throws Failure if the act would destroy a member's data
     */
    public List<AffectedMember> affectedBy(Act act, HostAccess host, Task task, CallResolution.Ready<?, ?> ready)
            throws Failure, InterruptedException {
        return affectedBy(act, host, ready.privileges(), settings(task, ready));
    }

    public List<AffectedMember> affectedBy(Act act, HostAccess host, RunAs privileges, GuardSettings settings)
            throws Failure, InterruptedException {
        return disruptedBy(act, host, privileges, settings).guarded();
    }

    /** Like {@link #affectedBy}, with the members that are down. */
    public DisruptedMembers disruptedBy(Act act, HostAccess host, RunAs privileges, GuardSettings settings)
            throws Failure, InterruptedException {
        return disruptedBy(targetsOf(act), act.reloadsService(), !host.isPlanning(), host, privileges, settings);
    }

    /** Whether an act would take down members, none of which serves now. */
    public boolean isRepair(Act act, HostAccess host, RunAs privileges, GuardSettings settings)
            throws Failure, InterruptedException {
        DisruptedMembers found = search(guardsOn(host.name()), targetsOf(act), privileges, settings)
                .findNow(host);
        return found.serving().isEmpty() && !found.down().isEmpty();
    }

    /** Returns the guards that have a server among the targets. */
    List<ServiceGuard> guardsWithServer(
            List<Disruption.Target> targets, HostAccess host, RunAs privileges, GuardSettings settings)
            throws Failure, InterruptedException {
        return search(guardsOn(host.name()), targets, privileges, settings).guardsWithServer(host);
    }

    /** Returns the names of a guard's service and of its processes, in lower case. */
    static List<String> namesOf(ServiceGuard guard) {
        return Stream.concat(Stream.of(guard.service()), guard.processWords().stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    private static List<Disruption.Target> targetsOf(Act act) {
        List<Disruption.Target> targets = new ArrayList<>(guardedTargets(act));
        if (act.reboots() && targets.contains(new Disruption.WholeHost())) {
            targets.add(Disruption.NESTED_SYSTEMS);
        }
        return targets;
    }

    /** Returns the cluster members that reverting a change takes down. */
    public List<AffectedMember> affectedByUndo(Entry entry, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        return disruptedByUndo(entry, host, settings).guarded();
    }

    public DisruptedMembers disruptedByUndo(Entry entry, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        List<Disruption.Target> targets = new ArrayList<>(entry.undoTargets());
        if (!entry.restartSteps().isEmpty()) {
            targets.addAll(guardedTargets(impliedByStart(entry, host)));
        }
        return disruptedBy(
                targets.stream().distinct().toList(),
                entry.onlyReloads(),
                false,
                host,
                entry.invocation().user(),
                settings);
    }

    /** See {@link ImpliedDisruptions#ofStartingUnits}. */
    public Act impliedByStart(Entry change, HostAccess host) throws Failure, InterruptedException {
        return ImpliedDisruptions.ofStartingUnits(change, guardsOn(host.name()), host);
    }

    public List<ServiceGuard> guardsOn(String host) {
        return calls.guards(play, host);
    }

    /** Returns the services that are guarded on a host, and may rewrite their configuration when their leader changes. */
    public Set<String> rewritingServices(String host) {
        return guardsOn(host).stream()
                .filter(ServiceGuard::mayRewriteConfig)
                .map(ServiceGuard::service)
                .collect(Collectors.toSet());
    }

    /** Whether the host of a change may run such a service. A guard that merely detects one must have found it there. */
    public boolean mayRewriteConfig(Entry change) {
        boolean isNamed = Stream.<ServiceGuard>concat(
                        calls.modules().guards().stream(), play.guards().on(change.on()).stream())
                .anyMatch(ServiceGuard::mayRewriteConfig);
        return isNamed
                || change.interruptions().stream()
                        .anyMatch(interruption -> rewritingServices(change.on())
                                .contains(interruption.member().service()));
    }

    /** Returns the members that an act takes down on a host that has turned the bundled guards off. */
    public List<AffectedMember> unguardedBy(Act act, HostAccess host, RunAs privileges, GuardSettings settings)
            throws Failure, InterruptedException {
        List<ServiceGuard> guards =
                List.copyOf(calls.modules().detectingGuards(play.guards().on(host.name())));
        return find(guards, targetsOf(act), host, privileges, settings);
    }

    /** Returns the services that may be guarded on any host of the play. */
    public List<String> services() {
        return Stream.of(
                        calls.modules().guards(),
                        play.guards().all(),
                        calls.modules().detectingGuards(List.of()))
                .<ServiceGuard>flatMap(List::stream)
                .map(ServiceGuard::service)
                .distinct()
                .toList();
    }

    /** Returns the guard that has found a member. */
    public Optional<ServiceGuard> guardOf(AffectedMember member) {
        return guardsOn(member.host()).stream()
                .filter(guard -> guard.service().equals(member.service()))
                .findFirst();
    }

    /** Returns the members of a member's cluster on a host, which need not have that guard enabled itself. */
    List<AffectedMember> peersOn(HostAccess host, AffectedMember member) throws Failure, InterruptedException {
        return find(
                        guardOf(member).stream().toList(),
                        List.of(new Disruption.WholeHost()),
                        host,
                        member.privileges(),
                        settings())
                .stream()
                .filter(other -> other.cluster().equals(member.cluster()))
                .toList();
    }

    /** Returns the serving members of a service on a host, which need not have that guard enabled itself. */
    List<AffectedMember> servingPeersOn(HostAccess host, DownMember member) throws Failure, InterruptedException {
        List<ServiceGuard> guards = guardsOn(member.host()).stream()
                .filter(guard -> guard.service().equals(member.service()))
                .toList();
        return search(guards, List.of(new Disruption.WholeHost()), member.privileges(), settings())
                .findNow(host)
                .serving();
    }

    /** Returns the settings that a task's variables give. */
    public GuardSettings settings(Task task) {
        return new Settings(task.scope(), _ -> Optional.empty());
    }

    /** Returns the settings for a task's call. */
    public GuardSettings settings(Task task, CallResolution.Ready<?, ?> ready) {
        return new Settings(
                task.scope(), task.scope(), name -> Optional.of(ready.call().on(name)), Optional.of(task));
    }

    /** Returns the settings for a recorded change, whose task or call may no longer be in the playbook. */
    public GuardSettings settings(Entry entry, Optional<CallResolution.Ready<?, ?>> ready) {
        int task = entry.place().task();
        return task == Place.REMOVED
                ? settings()
                : new Settings(
                        play.tasks().get(task).scope(),
                        name -> ready.map(known -> known.call().on(name)));
    }

    private DisruptedMembers disruptedBy(
            List<Disruption.Target> targets,
            boolean reload,
            boolean waits,
            HostAccess host,
            RunAs privileges,
            GuardSettings settings)
            throws Failure, InterruptedException {
        if (!targets.isEmpty()) {
            for (ServiceGuard guard : guardsOn(host.name())) {
                guard.requireDataSurvives(host, targets, settings);
            }
        }
        List<ServiceGuard> guards = guardsOn(host.name()).stream()
                .filter(guard -> !(reload && guard.survivesReload()))
                .toList();
        return search(guards, targets, privileges, settings).find(host, waits);
    }

    /** Finds a member that an earlier run has interrupted; empty if it is down and its guard cannot wait for it. */
    public Optional<AffectedMember> findRecorded(Interruption interruption, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        Interruption.Member member = interruption.member();
        List<ServiceGuard> guards = guardsOn(host.name()).stream()
                .filter(guard -> guard.service().equals(member.service()))
                .toList();
        for (ServiceGuard guard : guards) {
            Optional<ServiceMember> found = guard.findMember(host, member.unit(), member.clusterId(), settings);
            if (found.isPresent()) {
                return Optional.of(
                        new AffectedMember(member.service(), found.get(), member.host(), interruption.user()));
            }
        }
        return find(guards, List.of(new Disruption.WholeHost()), host, interruption.user(), settings).stream()
                .filter(found -> found.identity().isSame(member))
                .findFirst();
    }

    /** Returns what each guard needs to judge a later rollback to the host's present state, by service. */
    public Value.MapValue checkpoint(HostAccess host, GuardSettings settings) throws Failure, InterruptedException {
        SequencedMap<String, Value> byService = new LinkedHashMap<>();
        for (ServiceGuard guard : guardsOn(host.name())) {
            try {
                guard.checkpoint(host, settings).ifPresent(value -> byService.put(guard.service(), value));
            } catch (Failure unknown) {
                // A host whose service cannot be examined must still be repairable. One that has crashed may be back
                // for the change, whose rollback then needs the checkpoint.
                if (unknown.kind() == Failure.Kind.UNREACHABLE) {
                    throw unknown;
                }
            }
        }
        return new Value.MapValue(byService);
    }

    /** Returns the first guard's denial to return to a {@link #checkpoint}, or else the notices of all. */
    public GuardVerdict canRevertTo(Value.MapValue checkpoint, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        Notices notices = Notices.NONE;
        for (ServiceGuard guard : guardsOn(host.name())) {
            if (checkpoint.fields().get(guard.service()) instanceof Value.MapValue own) {
                GuardVerdict verdict = guard.canRevertTo(host, own, settings);
                if (!(verdict instanceof GuardVerdict.Allowed allowed)) {
                    return verdict;
                }
                notices = notices.and(allowed.notices());
            }
        }
        return new GuardVerdict.Allowed(ModuleCall.nothing(), false, notices);
    }

    /** See {@link ServiceGuard#restartsAfterRevert}. Returns the restarts by service. */
    public Map<String, List<MemberRestart>> restartsAfterRevert(
            Value.MapValue checkpoint, MemberRestart.Reverted reverted, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        Map<String, List<MemberRestart>> restarts = new LinkedHashMap<>();
        for (ServiceGuard guard : guardsOn(host.name())) {
            if (checkpoint.fields().get(guard.service()) instanceof Value.MapValue own) {
                restarts.put(guard.service(), guard.restartsAfterRevert(host, own, reverted, settings));
            }
        }
        return restarts;
    }

    /** Asks all guards of a host about a start. */
    public StartReview reviewStart(UpcomingStart start, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        StartReview review = StartReview.NONE;
        for (ServiceGuard guard : guardsOn(host.name())) {
            review = review.and(guard.reviewStart(host, start, settings));
        }
        return unlessRehearsed(review);
    }

    /** Whether any guard of a host must {@linkplain #reviewActs review} one of these acts. */
    public boolean affectsLaterStarts(String host, List<Act> acts) {
        return guardsOn(host).stream().anyMatch(guard -> acts.stream().anyMatch(guard::affectsLaterStarts));
    }

    /** See {@link ServiceGuard#reviewAct}. */
    public StartReview reviewActs(List<Act> acts, List<PendingChange> before, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        StartReview review = StartReview.NONE;
        for (ServiceGuard guard : guardsOn(host.name())) {
            for (Act act : acts) {
                if (guard.affectsLaterStarts(act)) {
                    review = review.and(guard.reviewAct(host, act, before, settings));
                }
            }
        }
        return unlessRehearsed(review);
    }

    /** The backup of a copy protects nothing, and could be mistaken for production's. */
    private StartReview unlessRehearsed(StartReview review) {
        return calls.isConfined() ? review.withSafeguards(List.of()) : review;
    }

    /** See {@link ServiceGuard#verifyStart}. */
    public List<String> verifyStart(List<Act> acts, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        List<String> warnings = new ArrayList<>();
        for (ServiceGuard guard : guardsOn(host.name())) {
            warnings.addAll(guard.verifyStart(host, acts, settings));
        }
        return warnings;
    }

    /** All members of the selected services on a host, for ordering hosts before their tasks are evaluated. */
    public List<AffectedMember> allOn(HostAccess host, RunAs privileges, Predicate<String> services)
            throws Failure, InterruptedException {
        return find(
                guardsOn(host.name()).stream()
                        .filter(guard -> services.test(guard.service()))
                        .toList(),
                List.of(new Disruption.WholeHost()),
                host,
                privileges,
                settings());
    }

    /** Returns the settings that the play's variables give, outside any task. */
    public GuardSettings settings() {
        return new Settings(play.names().playScope(), play.names().scopeWith(List.of()), _ -> Optional.empty());
    }

    /** Refuses an act that interrupts these members at a time that the guards cannot control. */
    public static void requireAttached(Act act, DisruptedMembers members, HostAccess host)
            throws Failure, InterruptedException {
        if (!act.effects().contains(new Disruption.Detached())) {
            return;
        }
        for (AffectedMember member : members.serving()) {
            boolean hasPeers = member.member()
                    .cluster(host)
                    .map(ServiceCluster::needsReservation)
                    .orElse(true);
            if (hasPeers) {
                throw Failure.of(
                                Failure.Kind.REFUSED,
                                "the command interrupts " + member.service() + " in the background")
                        .why("nothing shows when, so the next member could go down before this one is back")
                        .help(CommandRules.helpFor(
                                act, "run it in the foreground, without `poll: 0`, `&`, `at` or a timer"));
            }
        }
    }

    /** The disruptions of an act that service guards must allow. */
    public static List<Disruption> guardedDisruptions(Act act) {
        return act.effects(Disruption.class)
                .filter(disruption -> disruption.extent() != Disruption.Extent.OUTAGE)
                .toList();
    }

    /** The targets of {@link #guardedDisruptions}. */
    public static List<Disruption.Target> guardedTargets(Act act) {
        return guardedDisruptions(act).stream().map(Disruption::target).toList();
    }

    private List<AffectedMember> find(
            List<ServiceGuard> guards,
            List<Disruption.Target> targets,
            HostAccess host,
            RunAs privileges,
            GuardSettings settings)
            throws Failure, InterruptedException {
        return search(guards, targets, privileges, settings).find(host, false).guarded();
    }

    private MemberSearch search(
            List<ServiceGuard> guards, List<Disruption.Target> targets, RunAs privileges, GuardSettings settings) {
        return new MemberSearch(guards, play.allowOutage() ? List.of() : targets, privileges, settings);
    }

    private final class Settings implements GuardSettings {
        private final TaskScope scope;

        /** Outside a task it also has the values that Ansible's {@code set_fact} has set. */
        private final TaskScope recordScope;

        private final Function<String, Optional<Record>> arguments;
        private final Optional<Task> task;

        Settings(TaskScope scope, Function<String, Optional<Record>> arguments) {
            this(scope, scope, arguments);
        }

        Settings(TaskScope scope, TaskScope recordScope, Function<String, Optional<Record>> arguments) {
            this(scope, recordScope, arguments, Optional.empty());
        }

        Settings(
                TaskScope scope,
                TaskScope recordScope,
                Function<String, Optional<Record>> arguments,
                Optional<Task> task) {
            this.task = task;
            this.recordScope = recordScope;
            this.scope = scope;
            this.arguments = arguments;
        }

        @Override
        public Optional<Record> taskArguments(String host) {
            return arguments.apply(host);
        }

        @Override
        public boolean usesModule(String module) {
            return calls.tasks().anyMatch(each -> each.module().name().equals(module));
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Two tasks may be written alike.
        public List<WrittenTask> laterTasks() {
            if (task.isEmpty()) {
                return List.of();
            }
            return calls.tasks()
                    .dropWhile(each -> each != task.get())
                    .skip(1)
                    .filter(later -> !calls.isReadOnly(later))
                    .map(later -> new WrittenTask(
                            later.module().name(),
                            List.copyOf(later.argumentSources().values())))
                    .toList();
        }

        @Override
        public Optional<Value> variable(String name, String host, boolean secret) throws Failure {
            NameBindings names = bindings(scope, host);
            if (names.find(name) instanceof NameBindings.Unknown
                    && !play.hosts().contains(host)) {
                // The play's templates are compiled against the variables of its own hosts.
                names = bindings(
                        play.names().with(play.names().host(host).orElseThrow()).playScope(), host);
            }
            return switch (names.find(name)) {
                case NameBindings.Absent _ -> Optional.empty();
                case NameBindings.Known(Value value) -> {
                    if (secret) {
                        SecretTexts.maskAll(value, calls.secrets()::add);
                    }
                    yield Optional.of(value);
                }
                case NameBindings.Unknown _ ->
                    throw Failure.of(Failure.Kind.INVALID, "cannot evaluate `" + name + "` for " + host)
                            .why(names.error(name)
                                    .map(Diagnostic::title)
                                    .orElse("it depends on a fact or a result that is not known at this point"))
                            .help("give it a value that the inventory alone determines");
            };
        }

        @Override
        public List<List<String>> likelyPeers(String host, Set<String> names) {
            return LikelyPeers.of(MemberFinder.this, host, names).stream()
                    .map(stage ->
                            stage.stream().filter(peer -> !peer.equals(host)).toList())
                    .filter(stage -> !stage.isEmpty())
                    .toList();
        }

        @Override
        public boolean wasStoppedAtFirst(String host, String unit) {
            Ledger job = ledger.get();
            return InitialServices.wasStopped(job.entries(), job.records(), host, unit);
        }

        private NameBindings bindings(TaskScope in, String host) {
            return in.bindings(play.names().host(host).orElseThrow(), values.bindings(host), calls.secrets());
        }

        @Override
        public <R extends Record> R fromVariables(Class<R> type, String host) throws Failure {
            return BoundVariables.of(bindings(recordScope, host), calls.secrets(), play.span(), host)
                    .read(type);
        }
    }
}
