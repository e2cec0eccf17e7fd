package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.change.options.KeepsStartConditions;
import dev.rappel.modules.etcd.job.tuning.PeerTrafficPriorityArguments.State;
import dev.rappel.modules.etcd.member.discovery.FileRevert;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Prioritizes etcd's peer traffic over its client traffic. */
public final class PeerTrafficPriorityModule
        implements Remover<PeerTrafficPriorityArguments, PeerTrafficPriorityState> {
    public static final ModuleSpec<PeerTrafficPriorityArguments> SPEC =
            ModuleSpec.of("etcd.traffic", PeerTrafficPriorityArguments.class, """
                Prioritizes peer traffic over client traffic, so that members stay connected while clients \
                saturate the link. `tc` configures the interface that routes to the peers, for IPv4 and IPv6, \
                and the unit `etcd-traffic.service` reapplies this after a boot. Replaces the kernel's \
                default qdisc; refuses an interface whose qdisc was set by another tool.\
                """, """
                - name: Prioritize peer traffic
                  etcd.traffic:
                  become: true
                """);

    @Override
    public ModuleSpec<PeerTrafficPriorityArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<PeerTrafficPriorityState> observe(ModuleCall<PeerTrafficPriorityArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            if (call.args().state() == State.ABSENT) {
                return inspect(host, List.of(), new TreeSet<>(), new TreeSet<>());
            }
            List<String> names = new ArrayList<>();
            SortedSet<Integer> peers = new TreeSet<>();
            SortedSet<Integer> clients = new TreeSet<>();
            MemberAccessByHost connections = MemberAccessByHost.of(call);
            try (EtcdClient rpc = new Etcd(host, connections).voter()) {
                for (ListedMember member : rpc.members()) {
                    for (String url : member.peerUrls()) {
                        Endpoint.Url peer = Endpoint.Url.parse(url);
                        names.add(peer.host());
                        peers.add(peer.port());
                    }
                    for (String url : member.clientUrls()) {
                        clients.add(Endpoint.Url.parse(url).port());
                    }
                }
            }
            return inspect(host, names, peers, clients);
        });
    }

    private static PeerTrafficPriorityState inspect(
            HostAccess host, List<String> names, SortedSet<Integer> peers, SortedSet<Integer> clients)
            throws Failure, InterruptedException {
        List<String> parameters = new ArrayList<>(List.of(PeerTrafficPriorityUnit.NAME));
        parameters.addAll(names);
        ScriptResult reply = host.run(ScriptFactory.reading(
                ScriptFactory.text(SafetyQuery.class, "need.sh")
                        + ScriptFactory.text(PeerTrafficPriorityModule.class, "traffic.sh"),
                parameters.toArray(String[]::new)));
        return PeerTrafficPriorityState.parse(reply, peers, clients);
    }

    @Override
    public PeerTrafficPriorityState predict(
            PeerTrafficPriorityState observed, ModuleCall<PeerTrafficPriorityArguments> call, List<Act> earlier) {
        return observed.after(earlier);
    }

    @Override
    public List<String> removals(ModuleCall<PeerTrafficPriorityArguments> call) {
        return call.args().state() == State.ABSENT ? List.of(PeerTrafficPriorityUnit.NAME) : List.of();
    }

    @Override
    public Change<PeerTrafficPriorityState> diff(
            PeerTrafficPriorityState state, ModuleCall<PeerTrafficPriorityArguments> call) {
        String wanted = call.args().state() == State.ABSENT ? "" : state.wanted();
        if (!wanted.isEmpty()) {
            Optional<Change<PeerTrafficPriorityState>> refusal = state.refusal();
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        if (wanted.equals(state.installed()) && (wanted.isEmpty() || state.inForce())) {
            return new Change.None<>();
        }
        Act.Kind kind =
                state.installed().isEmpty() ? Act.Kind.CREATE : wanted.isEmpty() ? Act.Kind.REMOVE : Act.Kind.CHANGE;
        return new Change.Some<>(
                List.of(Act.quiet(
                                kind,
                                PeerTrafficPriorityUnit.NAME,
                                wanted.isEmpty()
                                        ? "stop prioritizing peer traffic"
                                        : state.description()
                                                + (kind == Act.Kind.CREATE ? "; new, 0644, root:root" : ""),
                                install(wanted))
                        .withEffects(List.of(new KeepsStartConditions()))),
                state.with(wanted),
                Set.of());
    }

    private static Step install(String text) {
        return ScriptFactory.step(
                ScriptFactory.text(PeerTrafficPriorityModule.class, "traffic-unit.sh"),
                PeerTrafficPriorityUnit.NAME,
                text);
    }

    @Override
    public Undo undo(
            PeerTrafficPriorityState before,
            ModuleCall<PeerTrafficPriorityArguments> call,
            Change.Some<PeerTrafficPriorityState> change) {
        FileRevert revert = FileRevert.ofGenerated(
                "/etc/systemd/system/" + PeerTrafficPriorityUnit.NAME,
                before.installed(),
                change.promised().installed());
        return new Undo.Steps(List.of(revert.preserving(install(before.installed())), revert.inspection()));
    }

    @Override
    public Value.MapValue result(PeerTrafficPriorityState state, ModuleCall<PeerTrafficPriorityArguments> call) {
        return ModuleCall.nothing();
    }
}
