package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.List;
import java.util.Optional;

/**
 * Reports the status of a cluster, whether or not it is healthy.
 *
 * @param discovery finds pending and unsafe restarts
 */
public record StatusModule(MemberDiscovery discovery) implements ReadOnlyModule<StatusArguments, StatusModule.State> {

    /** The observed state, opaque to other classes. */
    public static final class State {
        private final StatusReport status;

        State(StatusReport status) {
            this.status = status;
        }

        private List<StatusWarning> warnings(StatusArguments args) {
            return StatusWarnings.of(status, args.certificateWarning());
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof State state && state.status.equals(status);
        }

        @Override
        public int hashCode() {
            return status.hashCode();
        }
    }

    public static final ModuleSpec<StatusArguments> SPEC =
            ModuleSpec.of("etcd.status", StatusArguments.class, """
        Prints a table of the cluster's members, followed by warnings and their remedies. \
        The table has each member's version, role, database size, use and quota, lag, fsync \
        latency and nearest certificate expiry. Members without a host in the play are queried \
        at their client URLs. The problems are those of `etcd.health`, but this task does not \
        fail: it returns them.\
        """, """
        - name: Cluster status
          etcd.status:
          become: true
          run_once: true
          register: status
        """).results(StatusResult.fields());

    @Override
    public ModuleSpec<StatusArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<StatusArguments> call) {
        MemberAccessByHost connections = MemberAccessByHost.of(call);
        return new ObservationMethod.Direct<>(host -> new State(new StatusCollector(host, connections, discovery)
                .collect(
                        call.args(),
                        ImpactSettings.of(call),
                        call.excludedHosts().get().keySet())));
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<StatusArguments> call) {
        return Optional.of(new Message(new Value.Text(StatusText.of(state.status, state.warnings(call.args()))), 0));
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<StatusArguments> call) {
        return StatusResult.of(state.status, state.warnings(call.args()));
    }

    @Override
    public List<Gauge.Sample> metrics(Value.MapValue result) {
        return StatusMetrics.of(result);
    }
}
