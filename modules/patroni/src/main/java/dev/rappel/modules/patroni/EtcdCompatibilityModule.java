package dev.rappel.modules.patroni;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.patroni.cluster.PatroniApi;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.modules.patroni.host.PatroniConfig;
import dev.rappel.modules.patroni.host.PatroniProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Blocks a change of etcd's version that would cut off a Patroni on the host. */
public final class EtcdCompatibilityModule
        implements ReadOnlyModule<EtcdCompatibilityArguments, List<EtcdCompatibilityModule.Client>> {
    private static final VersionNumber ETCD_WITHOUT_V2 = version("3.6");

    /** The first patch of each minor version that requires a token to list members and to keep a lease alive. */
    private static final List<VersionNumber> STRICTER_PATCHES =
            List.of(version("3.4.42"), version("3.5.28"), version("3.6.9"));

    /** The first patch of each minor version of Patroni that sends that token. */
    private static final List<VersionNumber> PATRONI_WITH_TOKENS =
            List.of(version("3.3.9"), version("4.0.8"), version("4.1.1"));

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
            from: 3.5.36
            to: 3.6.17
          become: true
        """);

    private static VersionNumber version(String text) {
        return VersionNumber.parse(text).orElseThrow();
    }

    @Override
    public ModuleSpec<EtcdCompatibilityArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<List<Client>> observe(ModuleCall<EtcdCompatibilityArguments> call) {
        EtcdCompatibilityArguments args = call.args();
        return args.assumeCompatible() || !(dropsV2(args) || tightensAuthentication(args))
                ? new ObservationMethod.Known<>(List.of())
                : new ObservationMethod.Direct<>(host -> clients(host, args));
    }

    private static List<Client> clients(HostAccess host, EtcdCompatibilityArguments args)
            throws Failure, InterruptedException {
        List<Client> clients = new ArrayList<>();
        for (PatroniProcess process : HostInstances.query(host).requireReadable(host.name())) {
            PatroniConfig config = process.config();
            Optional<VersionNumber> version = config.hasEtcdUser() && tightensAuthentication(args)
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
            if (client.usesV2() && dropsV2(args)) {
                return new Change.Blocked<>(
                        "the Patroni cluster " + client.cluster() + " uses etcd's v2 API, which etcd 3.6 has removed",
                        "pause the cluster, change `etcd:` to `etcd3:` in each member's configuration, restart Patroni, and resume"
                                + OVERRIDE);
            }
            if (client.hasUser()
                    && tightensAuthentication(args)
                    && client.version()
                            .filter(version -> includes(version, PATRONI_WITH_TOKENS))
                            .isEmpty()) {
                return new Change.Blocked<>(
                        client.version()
                                        .map(version -> "Patroni " + version + " cannot")
                                        .orElse("Patroni does not answer, and may be unable to")
                                + " authenticate with etcd " + args.to() + ", so the cluster " + client.cluster()
                                + " would lose its primary",
                        "first upgrade Patroni to a release with the fix: "
                                + PATRONI_WITH_TOKENS.stream()
                                        .map(VersionNumber::written)
                                        .collect(Collectors.joining(", "))
                                + " or their successors" + OVERRIDE);
            }
        }
        return new Change.None<>();
    }

    private static boolean dropsV2(EtcdCompatibilityArguments args) {
        return args.from().compareTo(ETCD_WITHOUT_V2) < 0 && args.to().compareTo(ETCD_WITHOUT_V2) >= 0;
    }

    private static boolean tightensAuthentication(EtcdCompatibilityArguments args) {
        return args.authentication()
                && !includes(args.from(), STRICTER_PATCHES)
                && (args.to().parts().size() < 3 || includes(args.to(), STRICTER_PATCHES));
    }

    /** Whether a release includes a change that first appeared in these patches, the last of which is the newest. */
    private static boolean includes(VersionNumber release, List<VersionNumber> patches) {
        return release.compareTo(patches.getLast()) >= 0
                || patches.stream()
                        .anyMatch(first -> first.major() == release.major()
                                && first.minor() == release.minor()
                                && release.compareTo(first) >= 0);
    }
}
