package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.job.certificates.LocalCertificateDirectory;
import dev.rappel.modules.etcd.job.certificates.PeerCommonName;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What all members of a new cluster share.
 *
 * @param members the value of {@code initial-cluster}
 * @param peerName the common name that only the peer certificates have, if there is one
 */
record NewCluster(String members, NewRelease release, Optional<String> peerName) {
    static NewCluster of(String members, NewRelease release, Function<String, NewMemberSettings> settingsByHost)
            throws Failure {
        return new NewCluster(
                members, release, peerName(InitialCluster.peerUrls(members).keySet(), settingsByHost));
    }

    private static Optional<String> peerName(Set<String> hosts, Function<String, NewMemberSettings> settingsByHost)
            throws Failure {
        Map<String, X509Certificate> peers = new HashMap<>();
        List<X509Certificate> clients = new ArrayList<>();
        for (String host : hosts) {
            NewMemberSettings settings = settingsByHost.apply(host);
            LocalCertificateDirectory directory = new LocalCertificateDirectory(Optional.of(settings.certificates()));
            Optional<Path> peerFile = directory.find(host, TlsSide.PEER.certificateName());
            if (!settings.tls() || peerFile.isEmpty()) {
                return Optional.empty();
            }
            peers.put(host, TlsFile.supplied(peerFile.get()).chain().getFirst());
            Optional<Path> client = directory.find(host, "client.pem");
            if (client.isPresent()) {
                clients.add(TlsFile.supplied(client.get()).chain().getFirst());
            }
        }
        return PeerCommonName.of(peers, clients);
    }
}
