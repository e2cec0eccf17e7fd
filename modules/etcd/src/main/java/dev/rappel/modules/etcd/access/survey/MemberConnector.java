package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdClientTls;
import dev.rappel.modules.etcd.access.rpc.Login;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects to the member on a host, taking any settings that were not given from the member's
 * configuration.
 */
public final class MemberConnector {
    /** The kernel accepts a connection however busy the member is. This allows for two lost SYN packets. */
    private static final Duration REMOTE_CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private MemberConnector() {}

    /**
     * Returns a client for the member on this host. The connection is cached, because opening one
     * costs more than most requests, and is replaced when the member restarts.
     */
    static EtcdClient open(Etcd etcd) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        MemberAccess access = etcd.access();

        Optional<EtcdClient> cached = unbroken(host, access);
        if (cached.isPresent()) {
            return cached.get().borrow();
        }
        RunningMemberOptions running = forConnecting(host, access);
        if (running.equals(RunningMemberOptions.NONE)) {
            return openUncached(etcd); // not cached: a restart would go undetected
        }
        return host.connectionCache()
                .get(
                        access,
                        running,
                        EtcdClient.class,
                        EtcdClient::isReady,
                        () -> EtcdClient.open(host, endpoint(host, access, running), login(etcd, running)))
                .borrow();
    }

    /** Returns the script with which connecting to a member begins. */
    public static Script firstQuery(MemberAccess access) {
        return RunningMemberOptions.query(access.unit());
    }

    /** Opens an uncached connection to the member on this host. The caller must close it. */
    public static EtcdClient openUncached(Etcd etcd) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        MemberAccess access = etcd.access();
        RunningMemberOptions running = forConnecting(host, access);
        return EtcdClient.open(host, endpoint(host, access, running), login(etcd, running));
    }

    /** Connects from one member's host to another member, using the first member's certificates. */
    static EtcdClient remote(HostAccess via, MemberAccess access, String clientUrl)
            throws Failure, InterruptedException {
        Endpoint.Url url = Endpoint.Url.parse(clientUrl);
        Optional<EtcdClientTls> tls = url.tls()
                ? Optional.of(ClientCertificates.of(via, access, forConnecting(via, access))
                        .client())
                : Optional.empty();
        Endpoint endpoint = new Endpoint(url.host(), url.port(), url.host(), tls, Optional.empty());
        HostAccess dialer = new ForwardingHost(via) {
            @Override
            public ByteChannel connect(String address, int port, Duration deadline)
                    throws Failure, InterruptedException {
                return super.connect(address, port, Collections.min(List.of(deadline, REMOTE_CONNECT_TIMEOUT)));
            }
        };
        return EtcdClient.open(dialer, endpoint, MemberLogins.atUrl(via, access, url));
    }

    private static Optional<Login> login(Etcd etcd, RunningMemberOptions running) throws Failure, InterruptedException {
        return MemberLogins.onHost(etcd, running.process());
    }

    /** Connects with a login of the caller's own. */
    static EtcdClient connect(HostAccess host, MemberAccess access, Login login) throws Failure, InterruptedException {
        return EtcdClient.open(host, endpoint(host, access, forConnecting(host, access)), Optional.of(login));
    }

    /** Returns the controls of a member that has been connected to, without a query. For any other, they are its unit's. */
    public static MemberControls controls(Etcd etcd) throws Failure, InterruptedException {
        return RunningMemberOptions.controls(etcd.host(), etcd.access().unit());
    }

    /** Returns the member's data directory. */
    public static String dataDir(Etcd etcd) throws Failure, InterruptedException {
        return running(etcd).dataDir();
    }

    /** Returns the options that the member runs with, by flag name. */
    public static Map<String, String> runningOptions(Etcd etcd) throws Failure, InterruptedException {
        return running(etcd).options();
    }

    public static String walDir(Etcd etcd) throws Failure, InterruptedException {
        return running(etcd).walDir();
    }

    /** Reads the running member's options, unless all connection settings were given. */
    private static RunningMemberOptions forConnecting(HostAccess host, MemberAccess access)
            throws Failure, InterruptedException {
        boolean complete = access.endpoint().isPresent()
                && (!Endpoint.Url.parse(access.endpoint().get()).tls()
                        || (access.cacert().isPresent() && access.cert().isPresent()));
        return complete
                ? RunningMemberOptions.NONE
                : RunningMemberOptions.of(host, access.unit(), running -> ClientCertificates.files(access, running));
    }

    private static Endpoint endpoint(HostAccess host, MemberAccess access, RunningMemberOptions running)
            throws Failure, InterruptedException {
        Target place = access.endpoint().isPresent()
                ? given(Endpoint.Url.parse(access.endpoint().get()))
                : detectTls(host, running, advertised(running));
        Optional<Target> web = web(running, place.name());
        boolean tls = place.url().tls() || (web.isPresent() && web.get().url().tls());
        Optional<ClientCertificates> certificates =
                tls ? Optional.of(ClientCertificates.of(host, access, running)) : Optional.empty();
        return endpoint(
                place, running, certificates, web.map(w -> endpoint(w, running, certificates, Optional.empty())));
    }

    /**
     * The address at which to reach a member.
     *
     * @param name the name that its certificate must be valid for
     */
    record Target(Endpoint.Url url, String name) {}

    private static Endpoint endpoint(
            Target place,
            RunningMemberOptions running,
            Optional<ClientCertificates> certificates,
            Optional<Endpoint> web) {
        Endpoint.Url url = place.url();
        Optional<ClientCertificates> used = certificates.filter(_ -> url.tls());
        String name = used.map(c -> c.name(place.name())).orElseGet(() -> listedName(running, place.name()));
        return new Endpoint(url.host(), url.port(), name, used.map(ClientCertificates::client), web);
    }

    /**
     * Returns the Host header value for plaintext requests. A member with a {@code host-whitelist} rejects unlisted
     * names, unless the list is {@code *} (server/embed/serve.go, accessController).
     */
    static String listedName(RunningMemberOptions running, String name) {
        List<String> listed =
                CommaSeparated.split(running.option("host-whitelist").stream().toList());
        return listed.isEmpty() || listed.contains("*") || listed.contains(name) ? name : listed.getFirst();
    }

    /** Probes the member for TLS if its configuration file has changed since it started. */
    private static Target detectTls(HostAccess host, RunningMemberOptions running, Target place)
            throws InterruptedException {
        if (running.listening().isEmpty()) {
            return place;
        }
        Endpoint.Url url = place.url();
        boolean tls = !EtcdClient.isPlain(host, url.host(), url.port());
        return new Target(new Endpoint.Url(tls, url.host(), url.port()), place.name());
    }

    private static Target given(Endpoint.Url url) {
        return new Target(url, url.host());
    }

    /**
     * Returns a listen address to connect to, with the advertised name to verify. The two differ
     * behind a load balancer, for example.
     */
    static Target advertised(RunningMemberOptions running) throws Failure {
        List<Endpoint.Url> listenUrls = listenUrls(running);
        List<Endpoint.Url> advertised = urls(running, "advertise-client-urls");
        Endpoint.Url name = advertised.isEmpty() ? listenUrls.getFirst() : advertised.getFirst();
        Endpoint.Url url = listenUrls.stream()
                .filter(u -> u.host().equals(name.host()) && u.port() == name.port())
                .findFirst()
                .or(() -> listenUrls.stream().filter(u -> isWildcard(u.host())).findFirst())
                .map(MemberConnector::loopbackIfWildcard)
                .orElseGet(listenUrls::getFirst);
        return new Target(running.fromHost(url), isWildcard(name.host()) ? url.host() : name.host());
    }

    private static List<Endpoint.Url> listenUrls(RunningMemberOptions running) throws Failure {
        List<Endpoint.Url> configured = urls(running, "listen-client-urls");
        if (running.listening().isEmpty()) {
            return configured;
        }
        List<Endpoint.Url> others = new ArrayList<>();
        for (String option : List.of("listen-peer-urls", "listen-metrics-urls")) {
            if (running.option(option).isPresent()) {
                others.addAll(urls(running, option));
            }
        }
        return ListeningSocket.forClients(running.listening(), configured, others);
    }

    /**
     * Returns the separate HTTP address, if any. A member that has one serves only gRPC on its
     * other client addresses.
     */
    static Optional<Target> web(RunningMemberOptions running, String name) throws Failure {
        String option = "listen-client-http-urls";
        return running.option(option).isEmpty()
                ? Optional.empty()
                : Optional.of(new Target(
                        running.fromHost(
                                loopbackIfWildcard(urls(running, option).getFirst())),
                        name));
    }

    /** Replaces a wildcard address with the loopback address. */
    private static Endpoint.Url loopbackIfWildcard(Endpoint.Url url) {
        return isWildcard(url.host()) ? new Endpoint.Url(url.tls(), "127.0.0.1", url.port()) : url;
    }

    private static boolean isWildcard(String host) {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    private static List<Endpoint.Url> urls(RunningMemberOptions running, String option) throws Failure {
        List<Endpoint.Url> urls = new ArrayList<>();
        String configured = running.option(option).orElse("http://localhost:" + Endpoint.PORT);
        for (String url : Arrays.asList(configured.split(",", -1))) {
            if (url.strip().startsWith("http")) {
                urls.add(Endpoint.Url.parse(url));
            }
        }
        if (urls.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "the member has no HTTP or HTTPS listen address")
                    .why(option + " is " + configured)
                    .help("set etcd_endpoint");
        }
        return urls;
    }

    /** Returns the member's options. They cannot change while its process keeps a connection open. */
    static RunningMemberOptions running(Etcd etcd) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        MemberAccess access = etcd.access();
        // An endpoint that the operator has set may be a proxy, which outlives the process.
        boolean isSameProcess =
                access.endpoint().isEmpty() && unbroken(host, access).isPresent();
        Optional<RunningMemberOptions> known =
                isSameProcess ? RunningMemberOptions.latest(host, access.unit()) : Optional.empty();
        return known.isPresent() ? known.get() : RunningMemberOptions.of(host, access.unit());
    }

    private static Optional<EtcdClient> unbroken(HostAccess host, MemberAccess access)
            throws Failure, InterruptedException {
        return host.connectionCache().find(access, EtcdClient.class).filter(EtcdClient::isOriginalConnection);
    }
}
