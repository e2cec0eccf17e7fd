package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.EtcdClientTls;
import dev.rappel.modules.etcd.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.rpc.EtcdError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The way to the member on a host, as far as it is given, and the rest as the member has it. */
public final class MemberConnector {
    private MemberConnector() {}

    /**
     * The way to the member on this host, which is kept for whoever asks next, because opening one
     * costs more than most questions. A member that was started anew is gone to anew.
     */
    public static EtcdClient open(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        MemberAccess access = connections.of(host);
        if (access.user().isPresent()) {
            return own(host, access); // a token gets old
        }
        Optional<EtcdClient> standing =
                host.connectionCache().find(access, EtcdClient.class).filter(EtcdClient::stands);
        if (standing.isPresent()) {
            return standing.get().lent();
        }
        RunningMemberOptions running = running(host, access);
        if (running.equals(RunningMemberOptions.NONE)) {
            return own(host, access); // nothing would tell that it was started anew
        }
        return host.connectionCache()
                .get(
                        access,
                        running,
                        EtcdClient.class,
                        EtcdClient::works,
                        () ->
                                EtcdClient.open(
                                        host, endpoint(host, access, running), Optional.empty()))
                .lent();
    }

    /** Connects to the member on this host for the caller alone, who closes it. */
    public static EtcdClient own(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        MemberAccess access = connections.of(host);
        Optional<EtcdCredentials> user = access.credentials();
        try {
            return connect(host, access, user);
        } catch (Failure refused) {
            if (user.isEmpty() || !refused.is(EtcdError.NOT_SUPPORTED_FOR_LEARNER)) {
                throw refused;
            }
            return connect(host, access, letInElsewhere(host, connections, user.get(), refused));
        }
    }

    /** Connects from a member's host to another member, with the first one's certificates. */
    static EtcdClient remote(HostAccess via, MemberAccess access, String clientUrl)
            throws Failure, InterruptedException {
        Endpoint.Url url = Endpoint.Url.parse(clientUrl);
        Optional<EtcdClientTls> tls =
                url.tls()
                        ? Optional.of(
                                ClientCertificates.of(via, access, running(via, access)).client())
                        : Optional.empty();
        return EtcdClient.open(
                via,
                new Endpoint(url.host(), url.port(), url.host(), tls, Optional.empty()),
                access.credentials());
    }

    private static EtcdClient connect(
            HostAccess host, MemberAccess access, Optional<EtcdCredentials> user)
            throws Failure, InterruptedException {
        return EtcdClient.open(host, endpoint(host, access, running(host, access)), user);
    }

    /**
     * A learner lets nobody in, but knows whom a member with a vote has let in; empty where
     * authentication is off, and nobody needs it.
     */
    private static Optional<EtcdCredentials> letInElsewhere(
            HostAccess learner,
            MemberAccessByHost connections,
            EtcdCredentials user,
            Failure refused)
            throws Failure, InterruptedException {
        for (HostAccess other : learner.partitionHosts()) {
            try (EtcdClient rpc = connect(other, connections.of(other), Optional.of(user))) {
                return rpc.token()
                        .map(token ->
                                new EtcdCredentials(
                                        user.user(), user.password(), Optional.of(token)));
            } catch (Failure away) {
                // The next one may do.
            }
        }
        throw refused;
    }

    /** The folder of the member's data. */
    public static String dataDir(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return RunningMemberOptions.of(host, connections.of(host).unit()).dataDir();
    }

    /** The options of the running member, where not all settings are given. */
    private static RunningMemberOptions running(HostAccess host, MemberAccess access)
            throws Failure, InterruptedException {
        boolean complete =
                access.endpoint().isPresent()
                        && (!Endpoint.Url.parse(access.endpoint().get()).tls()
                                || (access.cacert().isPresent() && access.cert().isPresent()));
        return complete ? RunningMemberOptions.NONE : RunningMemberOptions.of(host, access.unit());
    }

    private static Endpoint endpoint(
            HostAccess host, MemberAccess access, RunningMemberOptions running)
            throws Failure, InterruptedException {
        Place place =
                access.endpoint().isPresent()
                        ? given(Endpoint.Url.parse(access.endpoint().get()))
                        : asSpoken(host, running, advertised(running));
        Optional<Place> web = web(running, place.name());
        boolean tls = place.url().tls() || (web.isPresent() && web.get().url().tls());
        Optional<ClientCertificates> certificates =
                tls ? Optional.of(ClientCertificates.of(host, access, running)) : Optional.empty();
        return endpoint(
                place,
                running,
                certificates,
                web.map(w -> endpoint(w, running, certificates, Optional.empty())));
    }

    /**
     * The address to ask a member at.
     *
     * @param name what its certificate must be for
     */
    record Place(Endpoint.Url url, String name) {}

    private static Endpoint endpoint(
            Place place,
            RunningMemberOptions running,
            Optional<ClientCertificates> certificates,
            Optional<Endpoint> web) {
        Endpoint.Url url = place.url();
        Optional<ClientCertificates> used = certificates.filter(_ -> url.tls());
        String name =
                used.map(c -> c.name(place.name()))
                        .orElseGet(() -> listedName(running, place.name()));
        return new Endpoint(
                url.host(), url.port(), name, used.map(ClientCertificates::client), web);
    }

    /**
     * The name by which a member is asked without TLS: one with a {@code host-whitelist} answers to
     * no other (server/embed/serve.go, accessController; {@code *} stands for all).
     */
    static String listedName(RunningMemberOptions running, String name) {
        List<String> listed =
                running.option("host-whitelist").stream()
                        .flatMap(all -> Arrays.stream(all.split(",", -1)))
                        .map(String::strip)
                        .filter(one -> !one.isEmpty())
                        .toList();
        return listed.isEmpty() || listed.contains("*") || listed.contains(name)
                ? name
                : listed.getFirst();
    }

    /**
     * Whether it wants TLS is the member's own to say, once its configuration file may be wrong.
     */
    private static Place asSpoken(HostAccess host, RunningMemberOptions running, Place place)
            throws InterruptedException {
        if (running.listening().isEmpty()) {
            return place;
        }
        Endpoint.Url url = place.url();
        boolean tls = !EtcdClient.isPlain(host, url.host(), url.port());
        return new Place(new Endpoint.Url(tls, url.host(), url.port()), place.name());
    }

    private static Place given(Endpoint.Url url) {
        return new Place(url, url.host());
    }

    /**
     * The member's certificate is for the address that it advertises; where it does not listen just
     * there, as behind a load balancer, we go to where it listens and still ask for that name.
     */
    static Place advertised(RunningMemberOptions running) throws Failure {
        List<Endpoint.Url> listened = listened(running);
        List<Endpoint.Url> advertised = urls(running, "advertise-client-urls");
        Endpoint.Url name = advertised.isEmpty() ? listened.getFirst() : advertised.getFirst();
        Endpoint.Url url =
                listened.stream()
                        .filter(u -> u.host().equals(name.host()) && u.port() == name.port())
                        .findFirst()
                        .or(() -> listened.stream().filter(u -> isAny(u.host())).findFirst())
                        .map(MemberConnector::near)
                        .orElseGet(listened::getFirst);
        return new Place(url, isAny(name.host()) ? url.host() : name.host());
    }

    private static List<Endpoint.Url> listened(RunningMemberOptions running) throws Failure {
        List<Endpoint.Url> written = urls(running, "listen-client-urls");
        if (running.listening().isEmpty()) {
            return written;
        }
        List<Endpoint.Url> others = new ArrayList<>();
        for (String option : List.of("listen-peer-urls", "listen-metrics-urls")) {
            if (running.option(option).isPresent()) {
                others.addAll(urls(running, option));
            }
        }
        return ListeningSocket.forClients(running.listening(), written, others);
    }

    /** A member that is told where to speak HTTP speaks nothing but gRPC at its other addresses. */
    static Optional<Place> web(RunningMemberOptions running, String name) throws Failure {
        String option = "listen-client-http-urls";
        return running.option(option).isEmpty()
                ? Optional.empty()
                : Optional.of(new Place(near(urls(running, option).getFirst()), name));
    }

    /** An address to go to, where it listens on all. */
    private static Endpoint.Url near(Endpoint.Url url) {
        return isAny(url.host()) ? new Endpoint.Url(url.tls(), "127.0.0.1", url.port()) : url;
    }

    private static boolean isAny(String host) {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    private static List<Endpoint.Url> urls(RunningMemberOptions running, String option)
            throws Failure {
        List<Endpoint.Url> urls = new ArrayList<>();
        String written = running.option(option).orElse("http://localhost:" + Endpoint.PORT);
        for (String url : Arrays.asList(written.split(",", -1))) {
            if (url.strip().startsWith("http")) {
                urls.add(Endpoint.Url.parse(url));
            }
        }
        if (urls.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "the member listens on no address")
                    .why(option + " is " + written)
                    .help("set etcd_endpoint");
        }
        return urls;
    }
}
