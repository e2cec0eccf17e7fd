package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ElectionWait;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes and checks the steps that give a host's member TLS. */
public record TlsPlanModule(MemberDiscovery discovery)
        implements ReadOnlyModule<TlsPlanModule.Arguments, TlsPlanModule.State>,
                LocalFileReader<TlsPlanModule.Arguments, TlsPlanModule.State> {
    /** The hosts of a play share one survey of the cluster. */
    static final Duration SURVEY_LIFETIME = Duration.ofSeconds(30);

    static final ValueType OPTIONS = new ValueType.MapType(ValueType.Simple.TEXT);

    /** Arguments of {@code etcd.tls_plan}. */
    public record Arguments(
            @Doc("The directory that `etcd.issue_certificates` has written.")
            @DefaultFromVariable("etcd_certificates")
            @DefaultValue("certificates")
            @ExampleValue("certificates/prod")
            Path certificates,

            @Doc("Also close plain HTTP, and require client certificates.")
            @DefaultFromVariable("etcd_require_tls")
            @DefaultValue("false")
            @ExampleValue("true")
            boolean requireTls,

            @FlattenedRecord ClientSettings clients,

            @FlattenedRecord MemberAccess access)
            implements EtcdArguments {}

    /**
     * @param offers whether the first roll has anything left to do on this host
     * @param closes whether the last roll has
     * @param closing what clients lose if plain HTTP is about to be closed
     */
    record State(
            TlsSteps steps,
            boolean offers,
            boolean afterRepair,
            boolean closes,
            String endpoints,
            Optional<String> closing,
            Notices notices) {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.tls_plan", Arguments.class, """
                    Returns the files and options that give the host's member TLS, in three rolls. It checks the certificates \
                    of all members, and before plain HTTP is closed, that no API server or Patroni on their hosts would be \
                    locked out. A listener that has TLS keeps it.\
                    """, """
                    - name: Plan the conversion
                      etcd.tls_plan:
                      become: true
                      register: tls
                    """)
            .results(
                    new DeclaredOutput("files", OPTIONS, "For `etcd.add_certificates`."),
                    Outputs.bool("offers", "Whether the first roll has work on this host."),
                    new DeclaredOutput(
                            "offer",
                            OPTIONS,
                            "Its options: the member can dial peers over TLS, and offers TLS to clients."),
                    Outputs.bool("encrypts", "Whether the second roll has work on this host."),
                    new DeclaredOutput(
                            "encrypt_peers", OPTIONS, "Its options: the member listens for peers on HTTPS only."),
                    Outputs.text("peer_urls", "Its `peer_urls`."),
                    IsolatedMembers.AFTER_REPAIR,
                    Outputs.bool("closes", "Whether the third roll has work on this host."),
                    new DeclaredOutput("require_tls", OPTIONS, "Its options: clients need TLS and a certificate."),
                    Outputs.text(
                            "endpoints",
                            "The members' HTTPS client URLs, if any of them still serves plain HTTP afterwards."));

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<Arguments> call) {
        return Optional.of(call.args().certificates());
    }

    @Override
    public boolean readsGeneratedFiles() {
        return false;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            List<Object> question = List.of(
                    TlsPlanModule.class,
                    host.partitionHosts().stream()
                            .map(each -> List.of(each.name(), call.on(each.name())))
                            .toList());
            return Objects.requireNonNull(host.share(question, SURVEY_LIFETIME, () -> survey(host, call))
                    .get(host.name()));
        });
    }

    private Map<String, State> survey(HostAccess host, ModuleCall<Arguments> call)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        ClusterState cluster = ElectionWait.settled(host, () -> SplitCheck.requireUnsplit(etcd));
        List<MemberUrls> members = MemberUrls.ofPlay(etcd, cluster, discovery, LimitedJob.ENABLE_TLS);
        boolean closes =
                members.stream().allMatch(member -> call.on(member.name()).requireTls());
        List<ClusterProblem> problems =
                new ArrayList<>(cluster.listed().isEmpty() ? ClusterHealthCheck.findings(cluster) : List.of());
        IsolatedMembers isolated = IsolatedMembers.of(etcd, cluster);
        for (MemberUrls member : members) {
            TlsCheck.ofSetup(member, closes).ifPresent(problems::add);
            isolated.unrepaired(
                            member,
                            member.urls(MemberUrls.LISTEN_PEERS).stream()
                                    .map(Endpoint.Url::withTls)
                                    .toList(),
                            TlsSteps.securedPeerUrls(member))
                    .ifPresent(problems::add);
        }
        refuse(problems);
        SequencedMap<MemberUrls, TlsSteps> steps = new LinkedHashMap<>();
        for (MemberUrls member : members) {
            steps.put(
                    member, TlsSteps.of(member, members, call.on(member.name()).certificates(), closes));
        }
        UrlFindings findings = new TlsCheck(
                        cluster, steps, closes, etcd.connections(), call.args().clients())
                .findings();
        refuse(findings.problems());
        String endpoints = closes ? "" : endpointsToMoveTo(members);
        Set<String> encrypting = steps.entrySet().stream()
                .filter(entry -> entry.getValue().encrypts())
                .map(entry -> entry.getKey().name())
                .collect(Collectors.toSet());
        Map<String, State> states = new HashMap<>();
        for (Map.Entry<MemberUrls, TlsSteps> entry : steps.entrySet()) {
            MemberUrls member = entry.getKey();
            // A start and the first roll precede any repair.
            boolean afterRepair = member.member().process().isPresent()
                    && entry.getValue().offer().isEmpty()
                    && isolated.areRepairedBefore(member.name(), encrypting);
            states.put(
                    member.name(), state(member, entry.getValue(), afterRepair, closes, endpoints, findings.notices()));
        }
        return states;
    }

    private static void refuse(List<ClusterProblem> problems) throws Failure {
        if (!problems.isEmpty()) {
            throw ClusterProblem.failure(Failure.Kind.REFUSED, "cannot enable TLS", problems);
        }
    }

    private static State state(
            MemberUrls member, TlsSteps steps, boolean afterRepair, boolean closes, String endpoints, Notices ofClients)
            throws Failure, InterruptedException {
        // A run that was killed may have written a roll's options without restarting the member.
        boolean isPending =
                member.member().runsOldConfig() || member.member().process().isEmpty();
        boolean awaitsPeerUrl = !steps.peerUrls().isEmpty()
                && member.urls(MemberUrls.LISTEN_PEERS).stream().anyMatch(Endpoint.Url::tls);
        boolean isClosing = closes && (isPending || !steps.requireTls().isEmpty());
        return new State(
                steps,
                !steps.offer().isEmpty() || (isPending && !awaitsPeerUrl && !afterRepair && !closes),
                afterRepair,
                isClosing,
                endpoints,
                isClosing ? Optional.of(ClosingNotice.of(member)) : Optional.empty(),
                ofClients.and(isClosing ? ClosingNotice.uncoveredNames(member) : steps.peerTrust(member)));
    }

    private static String endpointsToMoveTo(List<MemberUrls> members) throws Failure {
        List<Endpoint.Url> urls = new ArrayList<>();
        for (MemberUrls member : members) {
            urls.addAll(member.urls(MemberUrls.ADVERTISE_CLIENTS));
        }
        return urls.stream().allMatch(Endpoint.Url::tls)
                ? ""
                : MemberUrls.written(
                        urls.stream().map(Endpoint.Url::withTls).distinct().toList());
    }

    @Override
    public Notices notices(State state, ModuleCall<Arguments> call) {
        return state.notices();
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<Arguments> call) {
        return state.closing().map(text -> new Message(new Value.Text(text), 0));
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<Arguments> call) {
        TlsSteps steps = state.steps();
        return new ResultBuilder()
                .put("files", MemberUrls.asResult(steps.files()))
                .put("offers", state.offers())
                .put("offer", MemberUrls.asResult(steps.offer()))
                .put("encrypts", steps.encrypts())
                .put("after_repair", state.afterRepair())
                .put("encrypt_peers", MemberUrls.asResult(steps.encryptPeers()))
                .put("peer_urls", steps.peerUrls())
                .put("closes", state.closes())
                .put("require_tls", MemberUrls.asResult(steps.requireTls()))
                .put("endpoints", state.endpoints())
                .fields();
    }
}
