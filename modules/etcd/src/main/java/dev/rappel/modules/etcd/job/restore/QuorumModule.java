package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;

/** Reports whether the cluster has lost its quorum. */
public record QuorumModule(MemberDiscovery discovery) implements ReadOnlyModule<QuorumModule.Arguments, Boolean> {
    /** Arguments of {@code etcd.quorum}. */
    public record Arguments(@FlattenedRecord MemberAccess access) implements EtcdArguments {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.quorum", Arguments.class, """
            Checks for a lost quorum, also through members outside the play. A running member that cannot be \
            queried, as without its password, is no evidence of a loss.\
            """, """
            - name: Check the quorum
              etcd.quorum:
              become: true
              run_once: true
              register: quorum
            """)
            .results(Outputs.bool("lost", "Whether every reachable member is stopped, or has no quorum."));

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        MemberAccessByHost connections = MemberAccessByHost.of(call);
        return new ObservationMethod.Direct<>(host -> new Etcd(host, connections)
                        .survey(Scope.PLAY, Wait.BRIEF)
                        .listed()
                        .isEmpty()
                && QuorumEvidence.of(
                                new Etcd(host, connections),
                                discovery,
                                call.excludedHosts().get())
                        .provesLoss());
    }

    @Override
    public Value.MapValue result(Boolean lost, ModuleCall<Arguments> call) {
        return new ResultBuilder().put("lost", lost).fields();
    }
}
