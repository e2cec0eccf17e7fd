package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stops a member that has bootstrapped a cluster of its own, while the real cluster still lists it. */
public record StrayMemberModule(MemberDiscovery discovery)
        implements ResultlessModule<RemovalArguments, StrayMemberModule.State> {
    /**
     * @param stray the host's member, if it is a stray and is to be removed
     */
    public record State(Optional<Member> stray) {
        private static final State NONE = new State(Optional.empty());
    }

    public static final ModuleSpec<RemovalArguments> SPEC =
            ModuleSpec.of("etcd.stray_member", RemovalArguments.class, """
                Stops and disables the named member if it runs a single-member cluster of its own while the other \
                members have a quorum and still list its address. That happens when a member whose `initial-cluster` \
                names only itself loses its data. `etcd.lost_member` can then remove it.\
                """, """
                - name: Stop the member if it has formed its own cluster
                  etcd.stray_member:
                    member: etcd1
                  become: true
                """);

    @Override
    public ModuleSpec<RemovalArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RemovalArguments> call) {
        return call.args().names().isEmpty()
                ? new ObservationMethod.Known<>(State.NONE)
                : new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    private State inspect(HostAccess host, ModuleCall<RemovalArguments> call) throws Failure, InterruptedException {
        ListedMember entry = ClusterQuery.strayMembers(Etcd.of(host, call)).get(host.name());
        return entry != null && call.args().names().stream().anyMatch(name -> MembersToRemove.isCalled(entry, name))
                ? new State(Optional.of(discovery.on(host, call.args().access().unit())))
                : State.NONE;
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RemovalArguments> call) {
        if (state.stray.isEmpty()) {
            return new Change.None<>();
        }
        Member member = state.stray.get();
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (refusal.isPresent()) {
            return refusal.get().blocked();
        }
        Act stop = Act.quiet(
                Act.Kind.CHANGE,
                member.unit(),
                "stopped and disabled: it runs a cluster of its own, whose writes the other members do not have",
                member.supervisor().disable(member, MemberTimeouts.of(member, Optional.empty())));
        return new Change.Some<>(List.of(stop), State.NONE, Set.of());
    }

    @Override
    public Undo undo(State before, ModuleCall<RemovalArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("it would serve its clients the wrong data again");
    }
}
