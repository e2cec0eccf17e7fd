package dev.rappel.engine.run.approval;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What a run has seen on each host, apart from its own changes, that bears on approval. Thread-safe. */
public final class Approvals {
    /**
     * A failure, after which a host's tasks find a state that no plan has predicted.
     *
     * @param unapproved whether the task failed because its change was not in the plan
     */
    record FailedTask(Place place, boolean unapproved) {}

    private record PlayOnHost(int play, String host) {}

    private record FileOnHost(String path, String host) {}

    private final Map<PlayOnHost, Baseline> baselines = new ConcurrentHashMap<>();
    private final Map<String, FailedTask> failures = new ConcurrentHashMap<>();
    private final Set<FileOnHost> rewritten = ConcurrentHashMap.newKeySet();
    private final RunLog log;
    private final RunControl control;
    private final TaskInputs inputs;
    private final RunHosts runHosts;
    private final HostAliases machines;

    public Approvals(RunLog log, RunControl control, TaskInputs inputs, RunHosts runHosts, HostAliases machines) {
        this.log = log;
        this.control = control;
        this.inputs = inputs;
        this.runHosts = runHosts;
        this.machines = machines;
    }

    public HostPrecheck precheck(Play play, PlayPlan plan, HostPartitions partitions, Host host) {
        return new HostPrecheck(log, control, inputs, runHosts, machines, this, play, plan, partitions, host);
    }

    /** Returns the latest baseline of a host in a play. */
    Optional<Baseline> baseline(int play, String host) {
        return Optional.ofNullable(baselines.get(new PlayOnHost(play, host)));
    }

    void recordBaseline(int play, String host, Baseline baseline) {
        baselines.put(new PlayOnHost(play, host), baseline);
    }

    void recordRewritten(String host, String path) {
        rewritten.add(new FileOnHost(path, host));
    }

    /** Whether the act edits a file that a handover of this run has rewritten, so that no plan could show its content. */
    boolean editsRewrittenFile(String host, Act act) {
        return isEdit(act) && rewritten.contains(new FileOnHost(act.subject(), host));
    }

    /** Whether the act changes the content or the attributes of something that exists. */
    static boolean isEdit(Act act) {
        return act.kind() == Act.Kind.CHANGE && !act.disrupts() && !act.startsService();
    }

    Optional<FailedTask> lastFailure(String host) {
        return Optional.ofNullable(failures.get(host));
    }

    public void recordFailure(Place place, Failure failure) {
        failures.put(place.host(), new FailedTask(place, failure.is(ApprovalRefusal.Reason.NOT_IN_PLAN)));
    }
}
