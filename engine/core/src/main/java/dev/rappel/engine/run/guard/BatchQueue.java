package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Tracks which hosts of a batch are waiting to interrupt a member or to hand over, and which may. Thread-safe. */
public final class BatchQueue {
    private final RunLog log;
    private final Guards guards;
    private final PlayPlan plan;
    private final List<String> hosts;
    private final CommandTurnOrder turns;

    private final Map<String, List<AffectedMember>> waiting = new ConcurrentHashMap<>();
    private volatile Set<String> admitted = Set.of();

    /** The leaders' hosts that wait for the rest of the batch before their first change, and those that have. */
    private final Set<String> heldBack = ConcurrentHashMap.newKeySet();

    private final Set<String> released = ConcurrentHashMap.newKeySet();

    /** The members that have handed over, or were found to follow. */
    private final Set<Interruption.Member> followers = ConcurrentHashMap.newKeySet();

    public BatchQueue(RunLog log, Guards guards, PlayPlan plan, List<String> hosts) {
        this.log = log;
        this.guards = guards;
        this.plan = plan;
        this.hosts = List.copyOf(hosts);
        this.turns = new CommandTurnOrder(plan.turns());
        if (hosts.size() == 1) {
            released.addAll(hosts);
        }
    }

    public int play() {
        return plan.number();
    }

    public List<String> hosts() {
        return hosts;
    }

    /** Begins a task with commands. Returns the order in which its hosts must be started. */
    public List<String> beginTurns(List<String> due) {
        return turns.begin(due);
    }

    /** Lets the hosts behind this one take their turns. */
    public void passTurn(String host) {
        turns.pass(host);
    }

    /** See {@link CommandTurnOrder#await}. */
    void awaitTurn(String host, Consumer<String> waitingFor) throws InterruptedException {
        turns.await(host, waitingFor);
    }

    /** Returns true if a host may interrupt these members now. Otherwise, queues the host and returns false. */
    boolean admits(String host, List<AffectedMember> members) {
        if (members.isEmpty() || admitted.contains(host)) {
            return true;
        }
        waiting.put(host, List.copyOf(members));
        return false;
    }

    /** Allows these hosts to interrupt their members, and revokes that permission from all other hosts. */
    public void admit(List<String> wave) {
        admitted = Set.copyOf(wave);
    }

    /** Selects queued hosts with at most one member of each cluster, followers first. */
    public List<String> nextWave(List<String> queued, boolean keepsOrder) throws InterruptedException {
        Map<String, Handover> leaders =
                guards.leaders(play(), keepsOrder || queued.size() == 1 ? List.of() : queued, this::requestedBy);
        List<String> wave = new ArrayList<>();
        List<AffectedMember> taken = new ArrayList<>();
        for (String host :
                queued.stream().sorted(HostOrder.byRole(Set.of(), leaders)).toList()) {
            if (requestedBy(host).stream().noneMatch(member -> taken.stream().anyMatch(member::mayShareClusterWith))) {
                wave.add(host);
                taken.addAll(requestedBy(host));
            }
        }
        return wave;
    }

    private List<AffectedMember> requestedBy(String host) {
        return waiting.getOrDefault(host, List.of());
    }

    /**
     * Returns what a call waits for if a {@link RewritingMember} of its host leads and has to hand over
     * first. The host is held back for that, unless it has left another member down and must go on to start it.
     *
     * @param acts those that the call needs; empty before it is observed
     */
    public Optional<Wait> handoverWait(Attempt<?, ?> attempt, List<Act> acts) throws Failure, InterruptedException {
        Place place = attempt.place();
        String host = place.host();
        // Other hosts need the result of a run_once task, so it cannot wait.
        if (plan.rewritingMembers().isEmpty()
                || !attempt.on().equals(host)
                || attempt.task().runOnce()
                || log.ledger().isHandlingFailure(host)) {
            return Optional.empty();
        }
        boolean waits = !released.contains(host) && log.ledger().awaited(host).isEmpty();
        List<AffectedMember> leaders = new ArrayList<>();
        for (RewritingMember planned : plan.rewritingMembersOn(host)) {
            if (!followers.contains(planned.member()) && isDue(planned, attempt, acts, waits)) {
                Optional<AffectedMember> member = guards.find(place, planned);
                boolean leads = member.isPresent() && guards.leads(play(), member.get());
                member.filter(_ -> leads).ifPresent(leaders::add);
                if (!leads || !waits) {
                    followers.add(planned.member());
                }
            }
        }
        if (leaders.isEmpty()) {
            return Optional.empty();
        } else if (waits) {
            heldBack.add(host);
            waiting.put(host, leaders);
            return Optional.of(new Wait.HeldBack());
        }
        return Optional.of(new Wait.ForHandover(
                leaders.stream().map(leader -> handover(attempt, leader)).toList()));
    }

    /**
     * If the interruption is certain, the handover precedes the host's first change, and every task that may be the
     * reason for it: its edit may still be waiting for a restart. Otherwise it precedes only an actual change by such a
     * task, so that a run with nothing to interrupt moves no leadership.
     */
    private boolean isDue(RewritingMember planned, Attempt<?, ?> attempt, List<Act> acts, boolean waits) {
        CallResolution.Ready<?, ?> call = attempt.ready();
        boolean isReason = planned.mayBeInterruptedFor(plan, attempt.place().task());
        if (attempt.place().task() > planned.tasks().getLast()) {
            return false;
        } else if (acts.isEmpty()) {
            return planned.certain()
                    && call.mayChangeHost()
                    && !attempt.neverReportsChange()
                    && (isReason || call.changedEarlier());
        } else if (acts.stream().noneMatch(act -> act.kind().changes())) {
            return false;
        } else if (!call.changesAnything(acts) || acts.stream().anyMatch(Act::disrupts)) {
            return planned.certain() || isReason;
        }
        // Whether a command changes anything is known only afterwards, so the other members' hosts decide.
        return !attempt.neverReportsChange()
                && (planned.certain() || (isReason && (waits || hasInterruptedPeer(planned))));
    }

    private boolean hasInterruptedPeer(RewritingMember planned) {
        return log.ledger().all().stream()
                .filter(entry -> entry.place().play() == play())
                .flatMap(entry -> entry.interruptions().stream())
                .anyMatch(other -> !other.undeclared() && other.member().mayShareClusterWith(planned.member()));
    }

    private static Request.ForAct handover(Attempt<?, ?> attempt, AffectedMember leader) {
        return new Request.ForAct(
                attempt,
                0,
                RewritingMember.restartOf(leader.member().unit()),
                DisruptedMembers.of(List.of(leader)),
                false);
    }

    /**
     * Returns whether a call must be deferred until its host has run the {@code before} hook. If the plan shows an
     * interruption, the hook precedes the host's first change. Otherwise it precedes the interruption itself.
     */
    public boolean needsHook(Attempt<?, ?> attempt, List<Act> acts) {
        Place place = attempt.place();
        String host = place.host();
        return plan.runsHooksOn(host)
                && attempt.task().hook().isEmpty()
                && !log.ledger().isHandlingFailure(host)
                && log.ledger()
                        .openHooks(play(), host)
                        .filter(open -> open.stage() == OpenHooks.Stage.BEFORE_FINISHED)
                        .isEmpty()
                && (acts.stream().anyMatch(ExpectedInterruption::needsHooks)
                        || (acts.stream().anyMatch(act -> act.kind().changes())
                                && plan.interruptsFrom(place.task(), host)));
    }

    public boolean isHeldBack(String host) {
        return heldBack.contains(host);
    }

    /** Lets these hosts hand over and continue. They are never held back again. */
    public void release(List<String> leaders) {
        leaders.forEach(heldBack::remove);
        released.addAll(leaders);
    }
}
