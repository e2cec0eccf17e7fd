package dev.rappel.modules.etcd.job.certificates;

import static dev.rappel.modules.tls.CertificateChainCheck.CLIENT_AUTH;
import static dev.rappel.modules.tls.CertificateChainCheck.SERVER_AUTH;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.format.tls.KeyType;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.Validity;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.modules.tls.CertificateNames;
import dev.rappel.modules.tls.KeyPairCheck;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates new certificates before any of them is installed. */
final class NewCertificateCheck {
    private static final String PEER = "peer-";

    private final List<RenewedMember> members;
    private final Instant now;
    private final List<ClusterProblem> found = new ArrayList<>();

    private NewCertificateCheck(List<RenewedMember> members, Instant now) {
        this.members = members;
        this.now = now;
    }

    static List<ClusterProblem> problems(List<RenewedMember> members, RenewalStep step, Instant now) throws Failure {
        NewCertificateCheck check = new NewCertificateCheck(members, now);
        for (RenewedMember member : members) {
            check.member(member);
            check.found.addAll(KubernetesAccessCheck.problems(member, step));
            if (step == RenewalStep.DROP || step == RenewalStep.REPLACE) {
                check.checkTrustedAfterDrop(member);
            }
            if (step == RenewalStep.REPLACE) {
                check.checkReplaceable(member);
            }
        }
        return List.copyOf(check.found);
    }

    /** Checks that the member's peer certificate is still trusted without the old CA. */
    private void checkTrustedAfterDrop(RenewedMember member) throws Failure {
        List<X509Certificate> chain = member.certificates("peer-cert-file");
        for (RenewedMember other : members) {
            List<X509Certificate> caCertificates = other.certificates("peer-trusted-ca-file");
            if (!chain.isEmpty() && !caCertificates.isEmpty() && !CertificateChainCheck.of(chain, caCertificates)) {
                add(
                        member,
                        "its peer certificate is still signed by the old CA",
                        "add a new peer certificate to the directory, and run the playbook once to install it");
                return;
            }
        }
    }

    /**
     * Checks that an expired CA can be replaced. The members that restart with the new CA must be able to form a
     * quorum among themselves.
     */
    private void checkReplaceable(RenewedMember member) throws Failure {
        for (String option : member.current().expiredCaOptions()) {
            if (member.certificates(option).stream().allMatch(ca -> Validity.hasExpired(ca, now))) {
                add(
                        member,
                        "the CA in its " + option + " has expired",
                        "add a valid CA certificate to the directory, with the same name as "
                                + member.current().file(option).orElseThrow().path());
            }
        }
        int configured = InitialCluster.peerUrls(
                        member.current().option("initial-cluster").orElse(""))
                .size();
        if (!Majority.isReached(members.size(), configured)) {
            add(
                    member,
                    "an expired CA must be replaced on all members at once, but the play includes only %d of %d"
                            .formatted(members.size(), configured),
                    "run the playbook on all hosts of the cluster");
        }
    }

    private void member(RenewedMember member) throws Failure {
        List<String> missing = member.current().missing();
        if (!missing.isEmpty()) {
            add(
                    member,
                    "missing on the host: " + String.join(", ", missing),
                    "a renewal only replaces files: copy these from the directory to the host, readable by etcd's user");
        } else if (member.current().files().isEmpty()) {
            add(member, "etcd is not configured with certificates", "configure TLS for etcd first");
        } else if (member.newFiles().isEmpty()) {
            String names = member.current().files().values().stream()
                    .map(HostFile::path)
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", "));
            add(
                    member,
                    "no new files were found",
                    "place the new files in a subdirectory named after the host, with the same names as on the host: "
                            + names);
        }
        for (String prefix : Stream.concat(
                        MemberTlsFiles.KEY_PAIR_PREFIXES.stream(), KubernetesClients.PREFIXES.stream())
                .toList()) {
            Optional<TlsFile> cert = member.newFiles(prefix + "cert-file");
            Optional<TlsFile> key = member.newFiles(prefix + "key-file");
            if (cert.isPresent() || key.isPresent()) {
                checkPair(member, prefix, cert.or(() -> key).orElseThrow().name(), key);
            }
        }
    }

    /**
     * Validates one certificate and key pair.
     *
     * @param prefix the prefix of their option names
     * @param name the new file, for messages
     */
    private void checkPair(RenewedMember member, String prefix, String name, Optional<TlsFile> key) throws Failure {
        List<X509Certificate> chain = member.certificates(prefix + "cert-file");
        if (chain.isEmpty()) {
            return; // a key without a certificate is unused
        }
        X509Certificate leaf = chain.getFirst();
        if (!keyMatches(member, prefix, key, leaf)) {
            add(
                    member,
                    name + " and " + key.map(TlsFile::name).orElse("the host's current key") + " do not match",
                    "provide a certificate together with its key");
        }
        checkFile(member, prefix);
        Optional<String> violation = MemberCertificate.constraintViolation(
                chain, member.caCertificates((prefix.startsWith(PEER) ? PEER : "") + "trusted-ca-file"));
        if (violation.isPresent()) {
            add(
                    member,
                    name + " " + violation.get(),
                    "issue it without those names, as etcd-issue-certificates.yml does");
            return;
        }
        if (prefix.isEmpty() || prefix.equals(PEER)) {
            checkKeyUsage(member, name, chain, prefix, SERVER_AUTH, "servers");
            checkNames(member, name, leaf, prefix);
        }
        if (prefix.endsWith("client-")
                || (prefix.equals(PEER)
                        && member.current().file("peer-client-cert-file").isEmpty())) {
            checkKeyUsage(member, name, chain, prefix, CLIENT_AUTH, "clients");
        }
        if (prefix.startsWith(PEER)) {
            checkTrusted(member, name, chain);
            checkAllowedNames(member, name, leaf);
        }
    }

    /**
     * Whether the key matches the certificate. Without a new key, the new certificate must have the
     * same public key as the current one.
     */
    private static boolean keyMatches(RenewedMember member, String prefix, Optional<TlsFile> key, X509Certificate leaf)
            throws Failure {
        return key.isPresent()
                ? KeyPairCheck.of(key.get().privateKey(), leaf.getPublicKey())
                : currentCertificate(member, prefix)
                        .filter(old -> old.getPublicKey().equals(leaf.getPublicKey()))
                        .isPresent();
    }

    private static Optional<X509Certificate> currentCertificate(RenewedMember member, String prefix) {
        return member.current().leaf(prefix + "cert-file");
    }

    private void checkFile(RenewedMember member, String prefix) {
        String option = prefix + "cert-file";
        // The clients of Kubernetes are Go programs too, but have no options in etcd.
        boolean isMembers = MemberTlsFiles.KEY_PAIR_PREFIXES.contains(prefix);
        String judgedAs = isMembers ? option : TlsRole.DIALS_CLIENTS.certificateOption();
        Optional<String> suites = member.current().option("cipher-suites");
        // A member whose present key does not fit the suites evidently gets by with TLS 1.3.
        boolean needsSuites = currentCertificate(member, prefix)
                .flatMap(old -> KeyType.mismatch(old, suites))
                .isEmpty();
        Map<String, TlsFile> files = new HashMap<>(member.newFiles());
        files.keySet().removeIf(HostFile::isKey);
        files.put(
                judgedAs,
                member.newFiles(option)
                        .orElseGet(() ->
                                member.current().file(option).orElseThrow().parsed()));
        for (TlsFault fault : member.current().withFiles(files).faults(now, suites.filter(_ -> needsSuites))) {
            if (fault.option().equals(judgedAs) && fault.kind() != TlsFault.Kind.PARTLY_SKIPPED) {
                add(member, fault.what(), fault.help());
            }
        }
    }

    private void checkKeyUsage(
            RenewedMember member, String name, List<X509Certificate> chain, String prefix, String usage, String role)
            throws Failure {
        List<X509Certificate> caCertificates =
                member.caCertificates((prefix.startsWith(PEER) ? PEER : "") + "trusted-ca-file");
        if (!CertificateChainCheck.permits(chain.getFirst(), usage)) {
            add(
                    member,
                    name + " is not valid for " + role,
                    "issue a certificate that is valid for both TLS servers and clients: members act as both");
        } else if (CertificateChainCheck.of(chain, caCertificates)
                && !CertificateChainCheck.of(chain, caCertificates, usage)) {
            add(
                    member,
                    name + " is not valid for " + role
                            + ": the extended key usage of a CA in its chain does not allow it",
                    "issue the certificate from a CA that permits serverAuth and clientAuth");
        }
    }

    /**
     * Checks that the new certificate is valid for the member's advertised names. Names that the current certificate
     * does not cover are skipped, because clients may connect under other names.
     */
    private void checkNames(RenewedMember member, String name, X509Certificate leaf, String prefix) throws Failure {
        String option = prefix.isEmpty() ? "advertise-client-urls" : "initial-advertise-peer-urls";
        Optional<CertificateNames> before = currentCertificate(member, prefix).map(CertificateNames::of);
        for (String url : member.current().option(option).orElse("").split(",", -1)) {
            if (!url.startsWith("http")) {
                continue;
            }
            // While TLS is being enabled, clients use it at an address that is still advertised with plain HTTP.
            String host = Endpoint.Url.parse(url.strip()).host();
            if (before.map(names -> names.has(host)).orElse(url.startsWith("https"))
                    && !CertificateNames.of(leaf).has(host)) {
                add(
                        member,
                        name + " is not valid for " + host + ", the member's address",
                        "issue a certificate with that address as a subjectAltName");
            }
        }
    }

    private void checkTrusted(RenewedMember member, String name, List<X509Certificate> chain) throws Failure {
        for (RenewedMember other : members) {
            List<X509Certificate> caCertificates = other.caCertificates("peer-trusted-ca-file");
            if (!caCertificates.isEmpty() && !CertificateChainCheck.of(chain, caCertificates)) {
                add(
                        member,
                        name
                                + " is signed by a CA that "
                                + other.current().host()
                                + " does not trust: "
                                + chain.getFirst().getIssuerX500Principal().getName(),
                        "if the CA is new, add its certificate to the directory, with the same name as "
                                + other.current()
                                        .file("peer-trusted-ca-file")
                                        .map(HostFile::path)
                                        .orElse("peer-trusted-ca-file"));
                return;
            }
        }
    }

    /**
     * Checks that the certificate's name is accepted by every peer that restricts the allowed names
     * (client/pkg/transport/listener.go, AllowedCNs).
     */
    private void checkAllowedNames(RenewedMember member, String name, X509Certificate leaf) {
        for (RenewedMember other : members) {
            List<String> common = listed(other, "peer-cert-allowed-cn");
            List<String> hosts = listed(other, "peer-cert-allowed-hostname");

            if (!MemberCertificate.isAllowedPeer(leaf, other.current()::option)) {
                add(
                        member,
                        "%s is issued to %s, but %s accepts only %s"
                                .formatted(
                                        name,
                                        leaf.getSubjectX500Principal().getName(),
                                        other.current().host(),
                                        String.join(", ", common.isEmpty() ? hosts : common)),
                        "issue a certificate with an accepted name");
                return;
            }
        }
    }

    private static List<String> listed(RenewedMember member, String option) {
        return CommaSeparated.split(member.current().option(option).stream().toList());
    }

    private void add(RenewedMember member, String seen, String help) {
        found.add(new ClusterProblem(member.current().host(), seen, help));
    }
}
