package dev.rappel.engine.plan;

import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Notices;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One play of a plan.
 *
 * @param number the zero-based index
 * @param title the play's name, or its host pattern
 * @param policy a one-sentence summary of the host order and batch size
 * @param rolls whether hosts run in successive batches
 * @param hosts the participating hosts, in the expected order
 * @param tasks the tasks, in order
 * @param allowsOutage whether the play has {@code allow_outage}, which turns service guards off
 * @param clusters the clusters whose members the play interrupts
 * @param turns the clusters on whose members its commands take turns
 * @param rewritingMembers the members that hand over before their host is changed, if they lead
 * @param notices its hazards, and its notes apart from those of the clusters
 * @param needed the finished calls that a resumed run cannot skip, because the work after them needs them. They are
 *     not stored: the plan of a resumed run is never saved
 * @param ordered the clusters whose leader goes last although the play is not known to interrupt it. They are not stored,
 *     because a run always has a new plan
 */
public record PlayPlan(
        int number,
        String title,
        String policy,
        boolean rolls,
        List<String> hosts,
        List<TaskPlan> tasks,
        boolean allowsOutage,
        List<GuardedCluster> clusters,
        List<CommandTurns> turns,
        List<RewritingMember> rewritingMembers,
        Notices notices,
        Set<Place> needed,
        List<GuardedCluster> ordered) {

    /** The default parts of a policy. */
    public static final String ALL_AT_ONCE = "all hosts at once, task by task";

    public static final String ON_FAILURE = "; stop at the first failure and roll that host back";

    public PlayPlan {
        hosts = List.copyOf(hosts);
        tasks = List.copyOf(tasks);
        clusters = List.copyOf(clusters);
        turns = List.copyOf(turns);
        rewritingMembers = List.copyOf(rewritingMembers);

        needed = Set.copyOf(needed);
        ordered = List.copyOf(ordered);
    }

    /** Creates a plan without turns or notices of its own. */
    public PlayPlan(
            int number,
            String title,
            String policy,
            boolean rolls,
            List<String> hosts,
            List<TaskPlan> tasks,
            boolean allowsOutage,
            List<GuardedCluster> clusters) {
        this(
                number,
                title,
                policy,
                rolls,
                hosts,
                tasks,
                allowsOutage,
                clusters,
                List.of(),
                List.of(),
                Notices.NONE,
                Set.of(),
                List.of());
    }

    /** Creates a plan for a play that does not interrupt any cluster member. */
    public PlayPlan(int number, String title, String policy, boolean rolls, List<String> hosts, List<TaskPlan> tasks) {
        this(number, title, policy, rolls, hosts, tasks, false, List.of());
    }

    public PlayPlan withTasks(List<TaskPlan> others) {
        return new PlayPlan(
                number,
                title,
                policy,
                rolls,
                hosts,
                others,
                allowsOutage,
                clusters,
                turns,
                rewritingMembers,
                notices,
                needed,
                ordered);
    }

    /** A task that is blocked as a whole has one outcome for all its iterations. */
    public PlannedOutcome outcomeAt(Place place) {
        List<PlannedOutcome> outcomes = tasks.get(place.task()).iterations(place.host());
        return outcomes.get(Math.min(place.iteration(), outcomes.size() - 1));
    }

    /** @param replacements by place, without its title */
    public PlayPlan withOutcomes(Map<Place, ? extends PlannedOutcome> replacements) {
        Set<Integer> affected = replacements.keySet().stream().map(Place::task).collect(Collectors.toSet());
        return withTasks(tasks.stream()
                .map(task -> !affected.contains(task.number())
                        ? task
                        : task.withHostPlans(task.hostPlans().stream()
                                .map(host -> withOutcomes(task, host, replacements))
                                .toList()))
                .toList());
    }

    private TaskPlan.HostPlan withOutcomes(
            TaskPlan task, TaskPlan.HostPlan host, Map<Place, ? extends PlannedOutcome> replacements) {
        return host.withIterations(IntStream.range(0, host.iterations().size())
                .mapToObj(i -> Objects.requireNonNullElse(
                        replacements.get(new Place(number, task.number(), i, host.host(), "")),
                        host.iterations().get(i)))
                .toList());
    }

    public PlayPlan withRewritingMembers(List<RewritingMember> members) {
        return new PlayPlan(
                number,
                title,
                policy,
                rolls,
                hosts,
                tasks,
                allowsOutage,
                clusters,
                turns,
                members,
                notices,
                needed,
                ordered);
    }

    public PlayPlan withTurns(List<CommandTurns> others) {
        return new PlayPlan(
                number,
                title,
                policy,
                rolls,
                hosts,
                tasks,
                allowsOutage,
                clusters,
                others,
                rewritingMembers,
                notices,
                needed,
                ordered);
    }

    public PlayPlan withAdded(Notices additional) {
        return withNotices(notices.and(additional));
    }

    /** Returns the text of each note. */
    public List<String> warnings() {
        return notices.noteLines();
    }

    /** Whether the play allows an outage and has something to do. */
    public boolean risksOutage() {
        return allowsOutage && tasks.stream().flatMap(TaskPlan::outcomes).anyMatch(PlannedOutcome::mayChange);
    }

    PlayPlan withNotices(Notices others) {
        return new PlayPlan(
                number,
                title,
                policy,
                rolls,
                hosts,
                tasks,
                allowsOutage,
                clusters,
                turns,
                rewritingMembers,
                others,
                needed,
                ordered);
    }

    /** @param calls of any play */
    public PlayPlan needing(Set<Place> calls) {
        Set<Place> own = calls.stream().filter(call -> call.play() == number).collect(Collectors.toSet());
        return new PlayPlan(
                number,
                title,
                policy,
                rolls,
                hosts,
                tasks,
                allowsOutage,
                clusters,
                turns,
                rewritingMembers,
                notices,
                own,
                ordered);
    }

    /** Returns the hosts that the play may change if nothing fails. */
    public Set<String> changingHosts() {
        return hosts.stream()
                .filter(host -> tasks.stream().anyMatch(task -> task.mayChange(host)))
                .collect(Collectors.toSet());
    }

    /** Whether a task outside the hooks may change a host if nothing fails. */
    public boolean mayChangeInTurn(String host) {
        return tasks.stream().anyMatch(task -> task.hook().isEmpty() && !task.readOnly() && task.mayChange(host));
    }

    /** Whether a task from this one on is known to interrupt a host. */
    public boolean interruptsFrom(int task, String host) {
        return tasks.subList(task, tasks.size()).stream()
                .filter(later -> later.hook().isEmpty())
                .flatMap(later -> later.on(host).stream())
                .flatMap(TaskPlan.HostPlan::changingActs)
                .anyMatch(ExpectedInterruption::needsHooks);
    }

    /** Whether the plan lets a host run hooks. */
    public boolean runsHooksOn(String host) {
        return tasks.stream()
                .anyMatch(task -> task.hook().isPresent() && task.on(host).isPresent());
    }

    /**
     * Returns the plan of a roll's last host if the task is skipped on all others. Such a task is meant for a role,
     * typically the leader, which another host may have in the run.
     */
    public Optional<TaskPlan.HostPlan> lastHostOnly(TaskPlan task) {
        if (!rolls || hosts.size() < 2) {
            return Optional.empty();
        }
        boolean othersSkipped = task.hostPlans().stream()
                .filter(hostPlan -> !hostPlan.host().equals(hosts.getLast()))
                .flatMap(hostPlan -> hostPlan.iterations().stream())
                .allMatch(PlannedOutcome.Skipped.class::isInstance);
        return task.on(hosts.getLast()).filter(_ -> othersSkipped);
    }

    /**
     * Maps each host that starts a service without interrupting a member to its last task that starts one. These
     * hosts run before the members of {@link #clusters}, which may need them for quorum.
     */
    public Map<String, Integer> startsFirst() {
        Map<String, Integer> lastStart = new HashMap<>();
        if (!clusters.isEmpty()) {
            for (TaskPlan task : tasks) {
                for (TaskPlan.HostPlan hostPlan : task.hostPlans()) {
                    if (hostPlan.iterations().stream().anyMatch(PlayPlan::starts)) {
                        lastStart.put(hostPlan.host(), task.number());
                    }
                }
            }
            clusters.forEach(cluster -> cluster.hosts().forEach(lastStart::remove));
        }
        return lastStart;
    }

    /** Returns the hosts whose members are down, and on which commands must run first. */
    public Set<String> repairedFirst() {
        return turns.stream().flatMap(cluster -> cluster.down().stream()).collect(Collectors.toSet());
    }

    public List<RewritingMember> rewritingMembersOn(String host) {
        return rewritingMembers.stream()
                .filter(member -> member.host().equals(host))
                .toList();
    }

    /** Returns the {@link #rewritingMembers} of a member's cluster, including itself. */
    public List<RewritingMember> rewritingPeers(Interruption.Member member) {
        return rewritingMembers.stream()
                .filter(other -> other.member().mayShareClusterWith(member))
                .toList();
    }

    /** Whether a task may be there to apply the change of an earlier one: it follows that one, or none in particular. */
    public boolean mayRunBecauseOf(int task, int earlier) {
        return task >= earlier && (tasks.get(task).follows().isEmpty() || follows(task, earlier));
    }

    private boolean follows(int task, int earlier) {
        return task == earlier
                || (task > earlier
                        && tasks.get(task).follows().stream()
                                .anyMatch(followed -> followed.play() == number && follows(followed.task(), earlier)));
    }

    /** Whether the play allows or plans an outage. Replacing a service, as a restore does, requires one. */
    public boolean involvesOutage() {
        return allowsOutage || tasks.stream().flatMap(TaskPlan::changingActs).anyMatch(Act::causesOutage);
    }

    private static boolean starts(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Acts planned
                && planned.acts().stream().anyMatch(Act::startsService);
    }
}
