package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.job.certificates.CaNotes;
import dev.rappel.modules.etcd.job.certificates.LocalCertificateDirectory;
import dev.rappel.modules.etcd.job.certificates.MemberCertificate;
import dev.rappel.modules.etcd.job.certificates.PeerCommonName;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The changes that give one member TLS. Each roll of restarts takes one set of options. They only ever add TLS to a
 * listener, so a half-converted member is completed and never weakened.
 *
 * @param files the local files to install, by their paths on the host
 * @param offer the options with which it can dial peers over TLS, and offers it to clients beside plain HTTP
 * @param encryptPeers those with which it listens for peers on HTTPS only
 * @param peerUrls what the member list must have afterwards; empty if it already does
 * @param requireTls those that close plain HTTP, and require client certificates
 */
record TlsSteps(
        SequencedMap<String, String> files,
        SequencedMap<String, String> offer,
        SequencedMap<String, String> encryptPeers,
        String peerUrls,
        SequencedMap<String, String> requireTls) {
    private static final NoteKind CLIENT_AS_PEER = new NoteKind("etcd-tls-clients-as-peers");

    private static final List<String> CLIENT_OPTIONS =
            List.of(MemberUrls.LISTEN_CLIENTS, MemberUrls.LISTEN_HTTP, MemberUrls.ADVERTISE_CLIENTS);

    /** @param closes whether this run closes plain HTTP */
    static TlsSteps of(MemberUrls member, List<MemberUrls> all, Path folder, boolean closes)
            throws Failure, InterruptedException {
        List<Endpoint.Url> secured = securedPeerUrls(member);
        TlsSteps steps = new TlsSteps(
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                secured.equals(member.peerUrls()) ? "" : MemberUrls.written(secured),
                new LinkedHashMap<>());
        LocalCertificateDirectory local = new LocalCertificateDirectory(Optional.of(folder));
        steps.addOffer(member, local);
        steps.addPeerListener(member, all);
        if (!steps.encryptPeers.isEmpty() && !restrictsPeers(member) && haveIssuedName(all, local)) {
            steps.encryptPeers.put(PeerCommonName.OPTION, PeerCommonName.ISSUED);
        }
        if (closes) {
            steps.addClosing(member, local);
        }
        return steps;
    }

    private static boolean restrictsPeers(MemberUrls member) {
        return member.has(PeerCommonName.OPTION) || member.has("peer-cert-allowed-hostname");
    }

    /** Whether all peer certificates are Rappel's. Another shared name may be an accident that the next renewal ends. */
    private static boolean haveIssuedName(List<MemberUrls> all, LocalCertificateDirectory local)
            throws Failure, InterruptedException {
        Map<String, X509Certificate> peers = new HashMap<>();
        for (MemberUrls member : all) {
            Optional<TlsFile> file = member.pem("peer-cert-file");
            Optional<Path> supplied = local.find(member.name(), TlsSide.PEER.certificateName());
            if (member.has("peer-client-cert-file") || (file.isEmpty() && supplied.isEmpty())) {
                return false;
            }
            TlsFile certificate = file.isPresent() ? file.get() : TlsFile.supplied(supplied.get());
            peers.put(member.name(), certificate.chain().getFirst());
        }
        return PeerCommonName.of(peers, List.of()).equals(Optional.of(PeerCommonName.ISSUED));
    }

    static List<Endpoint.Url> securedPeerUrls(MemberUrls member) throws Failure {
        return member.peerUrls().stream().map(Endpoint.Url::withTls).distinct().toList();
    }

    /** Whether its clients can move to TLS: it advertises that, or has it wherever other hosts can connect. */
    static boolean offersTls(MemberUrls member) throws Failure {
        List<Endpoint.Url> listeners = member.urls(MemberUrls.LISTEN_CLIENTS);
        return listeners.stream().anyMatch(Endpoint.Url::tls)
                && (member.urls(MemberUrls.ADVERTISE_CLIENTS).stream().anyMatch(Endpoint.Url::tls)
                        || listeners.stream()
                                .filter(url -> !url.host().matches("localhost|127\\..*|::1"))
                                .map(Endpoint.Url::withTls)
                                .allMatch(listeners::contains));
    }

    private void addOffer(MemberUrls member, LocalCertificateDirectory local) throws Failure, InterruptedException {
        for (TlsSide side : TlsSide.values()) {
            if (!member.has(side.option("cert-file"))) {
                offer.put(
                        side.option("cert-file"),
                        install(member, local, side.certificateName(), side.certificateName()));
                offer.put(side.option("key-file"), install(member, local, side.keyName(), side.keyName()));
            }
        }
        if (!member.has("peer-trusted-ca-file")) {
            offer.put("peer-trusted-ca-file", installCa(member, local, "peer-ca.pem"));
        }
        // HTTPS is not advertised yet: clients that read the member list would dial it without the CA.
        for (String option :
                offersTls(member) ? List.<String>of() : List.of(MemberUrls.LISTEN_CLIENTS, MemberUrls.LISTEN_HTTP)) {
            // etcd tells the two schemes apart on one port.
            List<Endpoint.Url> urls = member.urls(option);
            String added = MemberUrls.written(urls.stream()
                    .map(Endpoint.Url::withTls)
                    .filter(url -> !urls.contains(url))
                    .toList());
            if (!added.isEmpty()) {
                offer.put(option, member.value(option) + "," + added);
            }
        }
    }

    private void addPeerListener(MemberUrls member, List<MemberUrls> all) throws Failure {
        if (peerUrls.isEmpty() && member.urls(MemberUrls.LISTEN_PEERS).stream().allMatch(Endpoint.Url::tls)) {
            return;
        }
        member.set(
                encryptPeers,
                MemberUrls.LISTEN_PEERS,
                member.rewritten(MemberUrls.LISTEN_PEERS, url -> List.of(url.withTls())));
        member.set(encryptPeers, MemberUrls.ADVERTISE_PEERS, MemberUrls.written(securedPeerUrls(member)));
        member.set(encryptPeers, "peer-client-cert-auth", "true");
        Map<MemberUrls, List<Endpoint.Url>> urls = new HashMap<>();
        for (MemberUrls other : all) {
            urls.put(other, securedPeerUrls(other));
        }
        member.setInitialCluster(encryptPeers, urls);
    }

    private void addClosing(MemberUrls member, LocalCertificateDirectory local) throws Failure, InterruptedException {
        for (String option : CLIENT_OPTIONS) {
            if (!member.urls(option).stream().allMatch(Endpoint.Url::tls)) {
                requireTls.put(option, member.rewritten(option, url -> List.of(url.withTls())));
            }
        }
        if (!member.has("trusted-ca-file")) {
            requireTls.put("trusted-ca-file", installCa(member, local, "client-ca.pem"));
        }
        member.set(requireTls, "client-cert-auth", "true");
    }

    /** The usual name may be taken by the CA of the other side. */
    private String installCa(MemberUrls member, LocalCertificateDirectory local, String otherName)
            throws Failure, InterruptedException {
        TlsFile wanted = TlsFile.supplied(local.require(member.name(), MemberCertificate.CA));
        boolean isTaken = member.pemAt(MemberCertificate.DIRECTORY + MemberCertificate.CA)
                .filter(present -> !present.text().equals(wanted.text()))
                .isPresent();
        return install(member, local, MemberCertificate.CA, isTaken ? otherName : MemberCertificate.CA);
    }

    private String install(MemberUrls member, LocalCertificateDirectory local, String localName, String name)
            throws Failure {
        String path = MemberCertificate.DIRECTORY + name;
        files.put(path, local.require(member.name(), localName).toString());
        return path;
    }

    /** Reads the file that an option will name after all steps. */
    Optional<TlsFile> pem(MemberUrls member, String option) throws Failure, InterruptedException {
        String local = files.get(offer.getOrDefault(option, requireTls.getOrDefault(option, "")));
        return local == null ? member.pem(option) : Optional.of(TlsFile.supplied(LocalPaths.of(local)));
    }

    /** Reads the files that the member will have after all steps. */
    MemberTls tls(MemberUrls member) throws Failure, InterruptedException {
        return MemberTls.read(option -> pem(member, option));
    }

    List<X509Certificate> cas(MemberUrls member, String option) throws Failure, InterruptedException {
        Optional<TlsFile> file = pem(member, option);
        return file.isEmpty() ? List.of() : file.get().cas();
    }

    /** Returns whom else the member will accept as a peer. Before these steps, that is anybody. */
    Notices peerTrust(MemberUrls member) throws Failure, InterruptedException {
        String local = files.get(offer.getOrDefault("peer-trusted-ca-file", ""));
        Optional<TlsFile> certificate = local == null ? Optional.empty() : pem(member, "peer-cert-file");
        if (local == null || certificate.isEmpty()) {
            return Notices.NONE;
        }
        List<Note> notes = new ArrayList<>();
        CaNotes.ofTrustedRoot(
                        LocalPaths.of(local),
                        cas(member, "peer-trusted-ca-file"),
                        certificate.get().chain())
                .ifPresent(notes::add);
        if (!restrictsPeers(member) && !encryptPeers.containsKey(PeerCommonName.OPTION)) {
            notes.add(CLIENT_AS_PEER.of(
                    "any client certificate of this CA is also accepted as a peer's; to prevent that, set "
                            + PeerCommonName.OPTION + " with etcd-tune.yml"));
        }
        return Notices.of(notes);
    }

    boolean encrypts() {
        return !encryptPeers.isEmpty() || !peerUrls.isEmpty();
    }

    boolean isEmpty() {
        return offer.isEmpty() && !encrypts() && requireTls.isEmpty();
    }
}
