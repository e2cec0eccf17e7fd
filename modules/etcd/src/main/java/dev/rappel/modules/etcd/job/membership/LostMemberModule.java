package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Removes a lost member from the cluster. */
public final class LostMemberModule implements ResultlessModule<RemovalArguments, LostMemberSearch> {
    public static final ModuleSpec<RemovalArguments> SPEC =
            ModuleSpec.of("etcd.lost_member", RemovalArguments.class, """
                Removes the named member from the member list if it is not serving, for example because its \
                host is gone. A serving member is kept: `etcd.leave` removes it once the quorum does not need \
                it. A voter still connected to its peers is not considered lost, even if its host is unreachable. If no \
                member is named, all members must be serving. Under a CORRUPT alarm, or if revisions differ, a \
                majority of the voters must agree by hash.\
                """, """
                - name: Remove the member of the lost host
                  etcd.lost_member:
                    member: etcd2
                  run_once: true
                  become: true
                """);

    private static final LostMemberSearch NONE = new LostMemberSearch.None(Optional.empty());

    @Override
    public ModuleSpec<RemovalArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<LostMemberSearch> observe(ModuleCall<RemovalArguments> call) {
        // Don't search again: another member may be lost too, and is removed in a separate run.
        return call.done().isPresent()
                ? new ObservationMethod.Known<>(NONE)
                : new ObservationMethod.Direct<>(host -> search(host, call));
    }

    private static LostMemberSearch search(HostAccess host, ModuleCall<RemovalArguments> call)
            throws Failure, InterruptedException {
        ClusterState cluster = SplitCheck.requireUnsplit(Etcd.of(host, call));
        LostMemberSearch search = LostMemberSearch.in(MembersToRemove.find(
                call.args().names(),
                cluster,
                LearnerHosts.find(host, cluster, name -> call.on(name).address())));
        if (search instanceof LostMemberSearch.Named named
                && !new DataComparator(Etcd.of(host, call))
                        .signsOfDivergence(cluster)
                        .isEmpty()) {
            search = new LostMemberSearch.Disputed(named);
        }
        return PeerContact.findHeard(
                        Etcd.of(host, call),
                        cluster,
                        search.suspects(),
                        call.args().timeout())
                .<LostMemberSearch>map(LostMemberSearch.Heard::new)
                .orElse(search);
    }

    @Override
    public Change<LostMemberSearch> diff(LostMemberSearch state, ModuleCall<RemovalArguments> call) {
        return switch (state) {
            case LostMemberSearch.None _ -> new Change.None<>();
            case LostMemberSearch.Disputed(LostMemberSearch.Named named) -> afterCheck(diff(named, call));
            case LostMemberSearch.Heard(ListedMember member) -> {
                Failure refusal = PeerContact.notLost(member);
                yield new Change.Blocked<>(refusal.what(), refusal.help());
            }
            case LostMemberSearch.Unnamed(ListedMember member, String selector) ->
                new Change.Blocked<>(
                        "member %s is not serving on any host of this play"
                                .formatted(MembersToRemove.names(List.of(member))),
                        "start it, or add its host to the play; if it is permanently lost, pass -e etcd_remove="
                                + selector);
            case LostMemberSearch.Named(var lost, int others, int healthy, int needed)
            when healthy < needed ->
                new Change.Blocked<>(
                        "%d of the other %d voters are serving, but %d are needed to remove %s"
                                .formatted(healthy, others, needed, MembersToRemove.names(lost)),
                        ClusterProblem.SEE_DIAGNOSIS);
            case LostMemberSearch.Named(var lost, int others, int healthy, int _) ->
                new Change.Some<>(
                        lost.stream()
                                .map(m -> Act.quiet(
                                                Act.Kind.REMOVE,
                                                "member " + MembersToRemove.names(List.of(m)),
                                                "not serving on any host of this play; %d of %d other voters are serving"
                                                        .formatted(healthy, others))
                                        .withEffects(List.of(new PlannedMemberRemoval(m.id()))))
                                .toList(),
                        NONE,
                        Set.of());
        };
    }

    private static Change<LostMemberSearch> afterCheck(Change<LostMemberSearch> removal) {
        if (!(removal instanceof Change.Some<LostMemberSearch> some)) {
            return removal;
        }
        List<Act> acts = new ArrayList<>(some.acts());
        acts.addFirst(DataComparator.decisiveCheck("a majority of the voters agree"));
        return new Change.Some<>(acts, some.promised(), some.unknown());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<RemovalArguments> call, Act act)
            throws Failure, InterruptedException {
        if (act.kind() == Act.Kind.CHECK) {
            DivergenceRules.requireMajority(new DataComparator(Etcd.of(host, call))
                    .hashes(HashSettings.of(call, call.args().hash().hashTimeout())));
        } else {
            new MembershipChange(Etcd.of(host, call))
                    .remove(PlannedMemberRemoval.of(act).member());
        }
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(LostMemberSearch before, ModuleCall<RemovalArguments> call, Change.Some<LostMemberSearch> change) {
        return new Undo.Impossible("a removed member can only rejoin as a new member");
    }

    @Override
    public Optional<Message> message(LostMemberSearch state, ModuleCall<RemovalArguments> call) {
        return state instanceof LostMemberSearch.None(Optional<String> note)
                ? note.map(text -> new Message(new Value.Text(text), 0))
                : Optional.empty();
    }
}
