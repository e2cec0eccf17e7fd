package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ElectionWait;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.job.restore.QuorumEvidence;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes and checks the options that move a host's member to the addresses that the inventory gives it. */
public record AddressPlanModule(MemberDiscovery discovery)
        implements ReadOnlyModule<AddressPlanModule.Arguments, AddressPlanModule.State> {

    /** Arguments of {@code etcd.address_plan}. */
    public record Arguments(
            @Doc("The cluster has lost its quorum, and will be restored: only its options are to change.")
            @DefaultFromVariable("etcd_before_restore")
            @DefaultValue("false")
            @ExampleValue("true")
            boolean beforeRestore,

            @FlattenedRecord AddressSettings addresses,
            @FlattenedRecord ClientSettings clients,
            @FlattenedRecord MemberAccess access)
            implements EtcdArguments {}

    /**
     * @param peerUrls what the member list must have; empty if it already does
     * @param restarts whether the member has to be restarted or started
     * @param closed the client and metrics URLs at which it stops listening
     */
    record State(
            SequencedMap<String, String> options,
            String peerUrls,
            boolean restarts,
            boolean isDown,
            List<Endpoint.Url> closed,
            boolean afterRepair,
            Notices notices) {
        State withAfterRepair(boolean waits) {
            return new State(options, peerUrls, restarts, isDown, closed, waits, notices);
        }
    }

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.address_plan", Arguments.class, """
                    Returns the options that move the host's member to `address` and `client_address`. It checks for all \
                    members that the host has the address, the peers reach it, the certificates cover it, and that each API \
                    server or Patroni on their hosts keeps an endpoint. Loopback and wildcard URLs stay.\
                    """, """
                    - name: Plan the move
                      etcd.address_plan:
                      become: true
                      register: move
                    """)
            .results(
                    new DeclaredOutput("options", TlsPlanModule.OPTIONS, "For `etcd.options`."),
                    Outputs.text("peer_urls", "For `etcd.options` and `etcd.start`."),
                    Outputs.bool("restarts", "Whether the member has to be restarted or started."),
                    IsolatedMembers.AFTER_REPAIR,
                    Outputs.bool("down", "Whether it does not serve now, as after its host has lost the old address."));

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            List<Object> question = List.of(
                    AddressPlanModule.class,
                    host.partitionHosts().stream()
                            .map(each -> List.of(each.name(), call.on(each.name())))
                            .toList());
            return Objects.requireNonNull(host.share(question, TlsPlanModule.SURVEY_LIFETIME, () -> survey(host, call))
                    .get(host.name()));
        });
    }

    private Map<String, State> survey(HostAccess host, ModuleCall<Arguments> call)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        ClusterState cluster = ElectionWait.settled(host, () -> SplitCheck.requireUnsplit(etcd));
        List<MemberUrls> members = MemberUrls.ofPlay(etcd, cluster, discovery, LimitedJob.CHANGE_ADDRESS);
        if (cluster.listed().isEmpty()) {
            requireRestore(
                    cluster,
                    members,
                    QuorumEvidence.of(etcd, discovery, call.excludedHosts().get()),
                    call);
        } else if (call.args().beforeRestore()) {
            throw Failure.of(Failure.Kind.REFUSED, "the cluster has a quorum, so it needs no restore")
                    .help("run the playbook without etcd_before_restore");
        }
        List<AddressMove> moves = Parallel.all(
                members, member -> AddressMove.of(member, call.on(member.name()).addresses()));
        UrlFindings findings =
                new AddressCheck(cluster, moves, etcd.connections(), call.args().clients()).findings();
        List<ClusterProblem> problems = new ArrayList<>(findings.problems());
        IsolatedMembers isolated = IsolatedMembers.of(etcd, cluster);
        for (AddressMove move : moves) {
            isolated.unrepaired(move.member(), move.urlsAfter(MemberUrls.LISTEN_PEERS), move.peerUrls())
                    .ifPresent(problems::add);
        }
        if (!problems.isEmpty()) {
            throw ClusterProblem.failure(Failure.Kind.REFUSED, "cannot change the addresses", problems);
        }
        Map<String, State> states = states(cluster, moves, findings.notices(), call);
        Set<String> restarted = states.entrySet().stream()
                .filter(entry -> entry.getValue().restarts())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        states.replaceAll((name, state) -> state.withAfterRepair(isolated.areRepairedBefore(name, restarted)));
        return states;
    }

    private static Map<String, State> states(
            ClusterState cluster, List<AddressMove> moves, Notices notices, ModuleCall<Arguments> call) throws Failure {
        Map<MemberUrls, List<Endpoint.Url>> moved = new HashMap<>();
        for (AddressMove move : moves) {
            if (call.on(move.member().name()).addresses().address().isPresent()) {
                moved.put(move.member(), move.peerUrls());
            }
        }
        Map<String, State> states = new HashMap<>();
        for (AddressMove move : moves) {
            MemberUrls member = move.member();
            SequencedMap<String, String> options = new LinkedHashMap<>(move.options());
            member.setInitialCluster(options, moved);
            String peerUrls = move.changesPeerUrls() ? MemberUrls.written(move.peerUrls()) : "";
            boolean isDown = cluster.on(member.name())
                    .filter(MemberReport.Answered::isHealthy)
                    .isEmpty();
            // A run that was killed may have written the options without restarting the member.
            boolean isPending = (!moved.isEmpty()
                            || call.on(member.name())
                                    .addresses()
                                    .clientAddress()
                                    .isPresent())
                    && (member.member().runsOldConfig() || isDown);
            boolean restarts = !call.args().beforeRestore() && (!options.isEmpty() || !peerUrls.isEmpty() || isPending);
            states.put(
                    member.name(),
                    new State(options, peerUrls, restarts, isDown, move.closedListeners(), false, notices));
        }
        return states;
    }

    /** The member list changes through Raft, so without a quorum only a restore can give it new URLs. */
    private static void requireRestore(
            ClusterState cluster, List<MemberUrls> members, QuorumEvidence evidence, ModuleCall<Arguments> call)
            throws Failure, InterruptedException {
        List<ClusterProblem> findings = ClusterHealthCheck.findings(cluster);
        if (!evidence.provesLoss()) {
            throw ClusterProblem.failure(
                    Failure.Kind.REFUSED,
                    call.args().beforeRestore()
                            ? "etcd_before_restore needs evidence that the quorum is lost"
                            : "cannot read the member list",
                    Stream.concat(
                                    evidence.doubts().stream(),
                                    findings.stream()
                                            .filter(finding -> evidence.doubts().stream()
                                                    .anyMatch(
                                                            doubt -> doubt.who().equals(finding.who()))))
                            .toList());
        } else if (!call.args().beforeRestore()) {
            throw Failure.of(Failure.Kind.REFUSED, "the member list cannot be changed without a quorum")
                    .why(ClusterProblem.seen(findings))
                    .help(quorumHelp(members, evidence));
        }
    }

    private static String quorumHelp(List<MemberUrls> members, QuorumEvidence evidence)
            throws Failure, InterruptedException {
        if (evidence.hasExcludedMembers()) {
            return "include the hosts of all members, without -l";
        }
        return Majority.isReached(
                        Collections.frequency(Parallel.all(members, MemberUrls::hasLostAddress), false), members.size())
                ? "a majority of the members must be serving first"
                : "give the hosts their old addresses back for the move. If those are gone, write the new ones with"
                        + " `etcd-change-address.yml -e etcd_before_restore=true`, then run `etcd-restore.yml -e"
                        + " etcd_snapshot=FILE` with a snapshot, or with `-e etcd_snapshot_from=HOST` for a member's data";
    }

    @Override
    public Notices notices(State state, ModuleCall<Arguments> call) {
        return state.notices();
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<Arguments> call) {
        AddressSettings addresses = call.args().addresses();
        return Optional.of("keeps its address, because it has no " + AddressSettings.VARIABLE)
                .filter(_ -> addresses.address().isEmpty()
                        && addresses.clientAddress().isEmpty())
                .or(() -> Optional.of("clients can no longer connect at " + MemberUrls.written(state.closed())
                                + " afterwards")
                        .filter(_ -> !state.closed().isEmpty()))
                .map(text -> new Message(new Value.Text(text), 0));
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<Arguments> call) {
        return new ResultBuilder()
                .put("options", MemberUrls.asResult(state.options()))
                .put("peer_urls", state.peerUrls())
                .put("restarts", state.restarts())
                .put("after_repair", state.afterRepair())
                .put("down", state.isDown())
                .fields();
    }
}
