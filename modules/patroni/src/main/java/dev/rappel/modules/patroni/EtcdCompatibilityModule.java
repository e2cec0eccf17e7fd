package dev.rappel.modules.patroni;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.cluster.clients.ClientCheck;
import dev.rappel.modules.etcd.cluster.clients.DependentClient;
import dev.rappel.modules.etcd.cluster.clients.MemberService;
import dev.rappel.modules.etcd.cluster.clients.Rejection;
import dev.rappel.modules.patroni.cluster.PatroniApi;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.modules.patroni.host.PatroniConfig;
import dev.rappel.modules.patroni.host.PatroniProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Blocks a change of etcd's version that would cut off a Patroni on the host. */
public final class EtcdCompatibilityModule
        implements ReadOnlyModule<EtcdCompatibilityArguments, List<EtcdCompatibilityModule.Client>> {
    private static final long NEWEST_PATCH = 9999;
    private static final Endpoint.Url ANY_ENDPOINT = new Endpoint.Url(false, "localhost", Endpoint.PORT);

    private static final String OVERRIDE = "; if it uses another etcd cluster, set patroni_assume_compatible=true";

    /**
     * How a Patroni uses etcd.
     *
     * @param version Patroni's version; empty if it does not answer or does not matter
     */
    public record Client(String cluster, boolean usesV2, boolean hasUser, Optional<VersionNumber> version) {}

    public static final ModuleSpec<EtcdCompatibilityArguments> SPEC =
            ModuleSpec.of("patroni.supports_etcd", EtcdCompatibilityArguments.class, """
        Checks that a Patroni on the host can use another version of etcd. etcd 3.6 has no v2 API, and with \
        authentication, etcd 3.4.42, 3.5.28, 3.6.9 and later need Patroni 3.3.9, 4.0.8, 4.1.1 or their successors. \
        A host without Patroni passes.\
        """, """
        - name: Check that Patroni can use etcd 3.6
          patroni.supports_etcd:
            from: 3.5.37
            to: 3.6.18
          become: true
        """);

    @Override
    public ModuleSpec<EtcdCompatibilityArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<List<Client>> observe(ModuleCall<EtcdCompatibilityArguments> call) {
        EtcdCompatibilityArguments args = call.args();
        return args.assumeCompatible() || !mayAffectPatroni(args)
                ? new ObservationMethod.Known<>(List.of())
                : new ObservationMethod.Direct<>(host -> clients(host, args));
    }

    private static List<Client> clients(HostAccess host, EtcdCompatibilityArguments args)
            throws Failure, InterruptedException {
        List<Client> clients = new ArrayList<>();
        for (PatroniProcess process : HostInstances.query(host).requireReadable(host.name())) {
            PatroniConfig config = process.config();
            Optional<VersionNumber> version =
                    config.hasEtcdUser() && args.authentication().isPresent()
                            ? patroniVersion(new PatroniApi(host, process, args.settings()))
                            : Optional.empty();
            clients.add(new Client(config.cluster(), config.usesEtcdV2(), config.hasEtcdUser(), version));
        }
        return clients;
    }

    private static Optional<VersionNumber> patroniVersion(PatroniApi api) throws Failure, InterruptedException {
        try {
            return VersionNumber.parse(api.status().patroniVersion());
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.empty();
        }
    }

    @Override
    public Change<List<Client>> diff(List<Client> clients, ModuleCall<EtcdCompatibilityArguments> call) {
        EtcdCompatibilityArguments args = call.args();
        for (Client client : clients) {
            Optional<Rejection> rejection = rejection(client, args);
            if (rejection.isPresent()) {
                return new Change.Blocked<>(
                        "the Patroni cluster " + client.cluster() + " would lose etcd: "
                                + rejection.get().why(),
                        rejection.get().help() + OVERRIDE);
            }
        }
        return new Change.None<>();
    }

    /** Spares the hosts a query if not even the oldest Patroni would notice the change. */
    private static boolean mayAffectPatroni(EtcdCompatibilityArguments args) {
        return Stream.of(true, false)
                .anyMatch(usesV2 -> rejection(new Client("", usesV2, true, Optional.empty()), args)
                        .isPresent());
    }

    private static Optional<Rejection> rejection(Client client, EtcdCompatibilityArguments args) {
        Optional<EtcdCredentials> login = Optional.of(new EtcdCredentials("", new Value.Secret(new Value.Text(""))))
                .filter(_ -> client.hasUser());
        if (!client.usesV2() && (login.isEmpty() || args.authentication().isEmpty())) {
            return Optional.empty();
        }
        DependentClient patroni = new DependentClient(
                client.usesV2() ? DependentClient.Kind.PATRONI_V2 : DependentClient.Kind.PATRONI,
                "",
                List.of(ANY_ENDPOINT),
                DependentClient.Tls.NONE,
                login,
                Optional.empty(),
                client.version()
                        .<DependentClient.Release>map(DependentClient.Release.Known::new)
                        .orElseGet(DependentClient.Release.Unknown::new),
                Optional.empty());
        MemberService member = MemberService.OPEN.with(
                MemberService.Feature.AUTHENTICATION, args.authentication().orElse(false));
        VersionNumber to = args.to().parts().size() < 3
                ? new VersionNumber(
                        List.of(args.to().major(), args.to().minor(), NEWEST_PATCH),
                        "",
                        args.to().written())
                : args.to();
        ClientCheck.Route route = new ClientCheck.Route(
                ANY_ENDPOINT, member.withVersion(Optional.of(args.from())), member.withVersion(Optional.of(to)));
        return new ClientCheck(patroni, List.of(route)).newRejections().stream().findFirst();
    }
}
