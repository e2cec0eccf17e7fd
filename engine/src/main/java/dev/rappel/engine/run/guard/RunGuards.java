package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What protects services across the plays of a run: their guards, the members found so far, and the locks. Thread-safe. */
public final class RunGuards {
    private final RunLog log;
    private final RunControl control;
    private final TaskInputs inputs;
    private final RunHosts runHosts;
    private final HostAliases machines;
    private final ClusterReservations reservations;
    private final DisruptionMutex mutex = new DisruptionMutex();
    private final DelegatedTaskLocks delegateLocks = new DelegatedTaskLocks();
    private final SurveyedMembers surveys = new SurveyedMembers();
    private final ChangeHandles handles = new ChangeHandles();
    private final ConfigRewrites rewrites = new ConfigRewrites();
    private final Map<Integer, PlayGuards> byPlay = new ConcurrentHashMap<>();
    private volatile List<Play> plays = List.of();

    public RunGuards(
            RunLog log,
            RunControl control,
            TaskInputs inputs,
            RunHosts runHosts,
            HostAliases machines,
            ClusterReservations reservations) {
        this.log = log;
        this.control = control;
        this.inputs = inputs;
        this.runHosts = runHosts;
        this.machines = machines;
        this.reservations = reservations;
    }

    public void setPlays(List<Play> all) {
        plays = List.copyOf(all);
    }

    public PlayGuards create(
            Play play, PlayPlan plan, PlannedInterruptions planned, HostPartitions partitions, boolean serial) {
        return new PlayGuards(log, control, inputs, runHosts, mutex, play, plan, planned, partitions, serial);
    }

    public void use(PlayGuards current) {
        byPlay.put(current.plan().number(), current);
    }

    /** Returns the guards of a play that may not be the current one. */
    public PlayGuards of(int number) {
        return byPlay.computeIfAbsent(number, _ -> {
            Play play = plays.get(number);
            PlayPlan plan = log.state().plan().plays().get(number);
            return create(
                    play,
                    plan,
                    new PlannedInterruptions(play, plan, inputs.calls().modules()),
                    HostPartitions.of(play, inputs.inventory(), inputs.values()),
                    log.ledger().isUndo()
                            || play.strategy().isSerial(play.hosts().size()));
        });
    }

    public RecordedChange change(Entry entry) {
        return new RecordedChange(inputs, this, entry);
    }

    public HostAliases machines() {
        return machines;
    }

    public ClusterReservations reservations() {
        return reservations;
    }

    public DisruptionMutex mutex() {
        return mutex;
    }

    public DelegatedTaskLocks delegateLocks() {
        return delegateLocks;
    }

    SurveyedMembers surveys() {
        return surveys;
    }

    public ChangeHandles handles() {
        return handles;
    }

    public ConfigRewrites rewrites() {
        return rewrites;
    }
}
