package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.format.tls.CommonName;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.job.certificates.LocalCertificateDirectory;
import dev.rappel.modules.tls.CertificateNames;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashSet;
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
        Set<String> peerNames = new HashSet<>();
        // A single member's own name would lock out those that join later.
        Set<String> unsuitable = new HashSet<>(hosts);
        for (String host : hosts) {
            NewMemberSettings settings = settingsByHost.apply(host);
            LocalCertificateDirectory directory = new LocalCertificateDirectory(Optional.of(settings.certificates()));
            Optional<Path> peerFile = directory.find(host, TlsSide.PEER.certificateName());
            if (!settings.tls() || peerFile.isEmpty()) {
                return Optional.empty();
            }
            X509Certificate peer = TlsFile.supplied(peerFile.get()).chain().getFirst();
            peerNames.add(CommonName.of(peer.getSubjectX500Principal()));
            if (hosts.size() == 1) {
                unsuitable.addAll(CertificateNames.of(peer).names());
            }
            Optional<Path> client = directory.find(host, "client.pem");
            if (client.isPresent()) {
                unsuitable.add(CommonName.of(
                        TlsFile.supplied(client.get()).chain().getFirst().getSubjectX500Principal()));
            }
        }
        // Since 3.5.15, a comma separates several names.
        return peerNames.stream()
                .filter(name -> peerNames.size() == 1 && !unsuitable.contains(name) && name.matches("[^,\\n]+"))
                .findFirst();
    }
}
