package dev.rappel.modules.etcd.certificates;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.modules.tls.CertificateNames;
import dev.rappel.modules.tls.KeyPairCheck;
import dev.rappel.modules.tls.PemReader;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what is wrong with new certificates before any of them is used. */
final class NewCertificateCheck {
    private static final String PEER = "peer-";

    /** The purpose of who answers, and that of who asks (RFC 5280, 4.2.1.12). */
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";

    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    private final List<RenewedMember> members;
    private final Instant now;
    private final List<ClusterProblem> found = new ArrayList<>();

    private NewCertificateCheck(List<RenewedMember> members, Instant now) {
        this.members = members;
        this.now = now;
    }

    static List<ClusterProblem> problems(List<RenewedMember> members, RenewalStep step, Instant now)
            throws Failure {
        NewCertificateCheck check = new NewCertificateCheck(members, now);
        for (RenewedMember member : members) {
            check.member(member);
            if (step == RenewalStep.DROP || step == RenewalStep.REPLACE) {
                check.stays(member);
            }
            if (step == RenewalStep.REPLACE) {
                check.replaceable(member);
            }
        }
        return List.copyOf(check.found);
    }

    /** One that has got no new certificate may still need the old authority. */
    private void stays(RenewedMember member) throws Failure {
        List<X509Certificate> chain = member.certificates("peer-cert-file");
        for (RenewedMember other : members) {
            List<X509Certificate> authorities = other.certificates("peer-trusted-ca-file");
            if (!chain.isEmpty()
                    && !authorities.isEmpty()
                    && !CertificateChainCheck.of(chain, authorities)) {
                add(
                        member,
                        "its certificate for other members is still signed by the old authority",
                        "put a new one into the folder, and run the playbook once to install it");
                return;
            }
        }
    }

    /** Members that restart with the new CA must be able to form a quorum among themselves. */
    private void replaceable(RenewedMember member) throws Failure {
        for (String option : member.now().expiredCaOptions()) {
            if (member.certificates(option).stream().allMatch(MemberTlsFiles::isExpired)) {
                add(
                        member,
                        "the CA in its " + option + " has expired",
                        "put a valid one into the folder, named as "
                                + member.now().file(option).orElseThrow().path());
            }
        }
        long configured =
                listed(member, "initial-cluster").stream()
                        .map(entry -> entry.split("=", 2)[0])
                        .distinct()
                        .count();
        if (members.size() <= configured / 2) {
            add(
                    member,
                    "an expired CA must be replaced on all members at once, and the play has %d of %d"
                            .formatted(members.size(), configured),
                    "run the playbook on all hosts of the cluster");
        }
    }

    private void member(RenewedMember member) throws Failure {
        if (member.now().files().isEmpty()) {
            add(
                    member,
                    "its etcd has no certificates",
                    "give it a configuration with certificates first");
        } else if (member.given().isEmpty()) {
            String names =
                    member.now().files().values().stream()
                            .map(HostFile::path)
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", "));
            add(
                    member,
                    "there are no new files for it",
                    "put them into a folder named for the host, each named as on the host: "
                            + names);
        }
        for (String whom : MemberTlsFiles.PAIRS) {
            Optional<PemReader> cert = member.given(whom + "cert-file");
            Optional<PemReader> key = member.given(whom + "key-file");
            if (cert.isPresent() || key.isPresent()) {
                pair(member, whom, cert.or(() -> key).orElseThrow().name(), key);
            }
        }
    }

    /**
     * @param whom the beginning of the options that name the two
     * @param name the new file, for messages
     */
    private void pair(RenewedMember member, String whom, String name, Optional<PemReader> key)
            throws Failure {
        List<X509Certificate> chain = member.certificates(whom + "cert-file");
        if (chain.isEmpty()) {
            return; // a key alone, which nothing uses
        }
        X509Certificate shown = chain.getFirst();
        if (!fits(member, whom, key, shown)) {
            add(
                    member,
                    name
                            + " and "
                            + key.map(PemReader::name).orElse("the host's present key")
                            + " do not belong together",
                    "put a certificate and its own key there");
        }
        dates(member, name, shown);
        if (whom.isEmpty() || whom.equals(PEER)) {
            purpose(member, name, chain, whom, SERVER, "servers");
            names(member, name, shown, whom);
        }
        if (whom.endsWith("client-")
                || (whom.equals(PEER) && member.now().file("peer-client-cert-file").isEmpty())) {
            purpose(member, name, chain, whom, CLIENT, "clients");
        }
        if (whom.startsWith(PEER)) {
            trusted(member, name, chain);
            allowed(member, name, shown);
        }
    }

    /**
     * Whether key and certificate belong together. Without a new key the present one stays, which
     * belongs to the present certificate.
     */
    private static boolean fits(
            RenewedMember member, String whom, Optional<PemReader> key, X509Certificate shown)
            throws Failure {
        return key.isPresent()
                ? KeyPairCheck.of(key.get().privateKey(), shown.getPublicKey())
                : present(member, whom).getPublicKey().equals(shown.getPublicKey());
    }

    private static X509Certificate present(RenewedMember member, String whom) throws Failure {
        return member.now().file(whom + "cert-file").orElseThrow().certificates().getFirst();
    }

    private void dates(RenewedMember member, String name, X509Certificate shown) {
        Instant end = shown.getNotAfter().toInstant();
        Instant begin = shown.getNotBefore().toInstant();
        if (end.isBefore(now)) {
            add(member, name + " expired on " + end, "make a new one");
        } else if (begin.isAfter(now)) {
            add(
                    member,
                    name + " is not valid before " + begin,
                    "wait until then, or check the clocks");
        }
    }

    private void purpose(
            RenewedMember member,
            String name,
            List<X509Certificate> chain,
            String prefix,
            String usage,
            String role)
            throws Failure {
        List<X509Certificate> authorities =
                member.authorities((prefix.startsWith(PEER) ? PEER : "") + "trusted-ca-file");
        if (!CertificateChainCheck.permits(chain.getFirst(), usage)) {
            add(
                    member,
                    name + " is not valid for " + role,
                    "make one that is valid for TLS servers and clients: members are both");
        } else if (CertificateChainCheck.of(chain, authorities)
                && !CertificateChainCheck.of(chain, authorities, usage)) {
            add(
                    member,
                    name
                            + " is not valid for "
                            + role
                            + ": the extended key usage of a CA in its chain excludes them",
                    "issue it from a CA that permits serverAuth and clientAuth");
        }
    }

    /** Only names that the present certificate has: clients may go by others than it advertises. */
    private void names(RenewedMember member, String name, X509Certificate shown, String whom)
            throws Failure {
        String option = whom.isEmpty() ? "advertise-client-urls" : "initial-advertise-peer-urls";
        CertificateNames before = CertificateNames.of(present(member, whom));
        for (String url : member.now().option(option).orElse("").split(",", -1)) {
            if (!url.startsWith("https")) {
                continue;
            }
            String host = Endpoint.Url.parse(url.strip()).host();
            if (before.has(host) && !CertificateNames.of(shown).has(host)) {
                add(
                        member,
                        name + " is not for " + host + ", the address of the member",
                        "make one with that subjectAltName");
            }
        }
    }

    private void trusted(RenewedMember member, String name, List<X509Certificate> chain)
            throws Failure {
        for (RenewedMember other : members) {
            List<X509Certificate> authorities = other.authorities("peer-trusted-ca-file");
            if (!authorities.isEmpty() && !CertificateChainCheck.of(chain, authorities)) {
                add(
                        member,
                        name
                                + " is signed by an authority that "
                                + other.now().host()
                                + " does not trust: "
                                + chain.getFirst().getIssuerX500Principal().getName(),
                        "if the authority is new, put its certificate there too, named as"
                                + " "
                                + other.now()
                                        .file("peer-trusted-ca-file")
                                        .map(HostFile::path)
                                        .orElse("peer-trusted-ca-file"));
                return;
            }
        }
    }

    /** A member may let in only certain names (client/pkg/transport/listener.go, AllowedCNs). */
    private void allowed(RenewedMember member, String name, X509Certificate shown) {
        for (RenewedMember other : members) {
            List<String> common = listed(other, "peer-cert-allowed-cn");
            List<String> hosts = listed(other, "peer-cert-allowed-hostname");
            String subject = shown.getSubjectX500Principal().getName().replace("\\", "");
            if ((!common.isEmpty() && common.stream().noneMatch(n -> subject.contains("CN=" + n)))
                    || (!hosts.isEmpty()
                            && hosts.stream().noneMatch(CertificateNames.of(shown)::has))) {
                add(
                        member,
                        "%s is for %s, and %s lets in only %s"
                                .formatted(
                                        name,
                                        shown.getSubjectX500Principal().getName(),
                                        other.now().host(),
                                        String.join(", ", common.isEmpty() ? hosts : common)),
                        "make one with that name");
                return;
            }
        }
    }

    private static List<String> listed(RenewedMember member, String option) {
        return Stream.of(member.now().option(option).orElse("").split(",", -1))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    private void add(RenewedMember member, String seen, String help) {
        found.add(new ClusterProblem(member.now().host(), seen, help));
    }
}
