package dev.rappel.cli.rehearse;

import dev.rappel.lab.cluster.CertificateTerms;
import dev.rappel.lab.cluster.CrlTerms;
import dev.rappel.lab.cluster.KeyPem;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.member.capture.HostEntry;
import dev.rappel.modules.etcd.member.capture.InspectedMember;
import dev.rappel.modules.etcd.member.capture.KeyMaterial;
import dev.rappel.modules.etcd.member.capture.RevocationList;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.rehearsal.Account;
import dev.rappel.rehearsal.Blob;
import dev.rappel.rehearsal.CapturedFile;
import dev.rappel.rehearsal.CapturedHost;
import dev.rappel.rehearsal.CapturedKeyPair;
import dev.rappel.rehearsal.CapturedMember;
import dev.rappel.rehearsal.CapturedService;
import dev.rappel.rehearsal.CapturedTls;
import dev.rappel.rehearsal.CapturedTls.Encoding;
import dev.rappel.rehearsal.CertificateProfile;
import dev.rappel.rehearsal.FileAttributes;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Converts an inspected member to its description in a bundle. Performs no I/O.
 *
 * @param cluster all members, including this one
 * @param client the certificate that Rappel presents
 */
record MemberDescription(InspectedMember member, List<InspectedMember> cluster, Optional<X509Certificate> client) {
    /** @param contents the content of each of the member's files */
    CapturedMember describe(List<String> groups, Map<String, Object> variables, Function<HostEntry, Blob> contents)
            throws CertificateParsingException {
        Member found = member.discovered();
        ListedMember listed = member.listed();
        Binary binary = Objects.requireNonNull(found.binaries().get("etcd"));
        return new CapturedMember(
                listed.name(),
                MemberStatus.hex(listed.id()),
                listed.learner(),
                listed.peerUrls(),
                listed.clientUrls(),
                new CapturedHost(
                        member.host(),
                        found.host().node(),
                        found.host().arch(),
                        addresses(),
                        names(),
                        groups,
                        variables),
                new CapturedService(
                        Optional.of(found.unit()),
                        account(member.runtime().account()),
                        attributes(binary.path()).path(),
                        binary.version().orElseThrow().written(),
                        attributes(member.dataDirectory()),
                        member.walDirectory().map(this::attributes),
                        member.runtime().memoryBytes(),
                        found.hasPendingRestart()),
                files(contents),
                tls());
    }

    private List<CapturedFile> files(Function<HostEntry, Blob> contents) {
        List<String> stateDirectories = Stream.concat(Stream.of(member.dataDirectory()), member.walDirectory().stream())
                .map(path -> attributes(path).path())
                .toList();
        List<CapturedFile> files = new ArrayList<>();
        member.paths().directories().stream()
                .filter(directory -> !stateDirectories.contains(directory.path()))
                .forEach(directory -> files.add(CapturedFile.directory(attributes(directory))));
        member.files().forEach(file -> files.add(CapturedFile.regular(attributes(file), contents.apply(file))));
        member.paths().links().forEach((path, target) -> files.add(CapturedFile.symlink(path, target)));
        return files;
    }

    /** A client URL that several members advertise belongs to a load balancer, not to this host. */
    private List<String> addresses() {
        Stream<String> advertised = InspectedMember.hostsIn(member.listed().clientUrls()).stream()
                .filter(host -> cluster.stream()
                        .filter(other -> !other.host().equals(member.host()))
                        .noneMatch(
                                other -> InspectedMember.hostsIn(other.listed().clientUrls())
                                        .contains(host)));
        return Stream.concat(member.ownHosts().stream(), advertised)
                .flatMap(this::resolve)
                .filter(MemberDescription::isRoutable)
                .distinct()
                .toList();
    }

    /** Uses every member's answer, because a host often resolves its own name to a loopback address. */
    private Stream<String> resolve(String host) {
        return host.matches("[0-9.]+|.*:.*")
                ? Stream.of(host)
                : cluster.stream().flatMap(other -> other.runtime().addresses().getOrDefault(host, List.of()).stream());
    }

    private static boolean isRoutable(String literal) {
        InetAddress address = InetAddress.ofLiteral(literal.replaceFirst("%.*", ""));
        return !address.isLoopbackAddress() && !address.isAnyLocalAddress() && !address.isLinkLocalAddress();
    }

    private Map<String, List<String>> names() {
        Map<String, List<String>> names = new TreeMap<>();
        member.runtime().addresses().forEach((name, addresses) -> {
            if (!name.equals("localhost")) {
                names.put(
                        name,
                        addresses.stream()
                                .filter(address -> !address.contains("%"))
                                .toList());
            }
        });
        return names;
    }

    private CapturedTls tls() throws CertificateParsingException {
        KeyMaterial material = member.keyMaterial();
        List<CapturedKeyPair> pairs = new ArrayList<>();
        for (KeyMaterial.KeyPairPaths pair : material.keyPairs()) {
            pairs.add(new CapturedKeyPair(
                    pair.role(),
                    attributes(pair.certificate()),
                    attributes(pair.key()),
                    CertificateProfile.of(
                            member.paths().certificate(pair.certificate()).orElseThrow())));
        }
        Function<String, Optional<String>> jwt =
                name -> Optional.ofNullable(material.jwt().get(name));
        return new CapturedTls(
                pairs,
                material.caFiles().stream().map(this::caFile).distinct().toList(),
                material.revocationLists().stream()
                        .map(this::crlFile)
                        .distinct()
                        .toList(),
                jwt.apply("sign-method")
                        .map(method -> new CapturedTls.JwtKey(
                                method,
                                jwt.apply("priv-key").map(this::attributes),
                                jwt.apply("pub-key").map(this::attributes))));
    }

    private CapturedTls.CaFile caFile(String path) {
        HostEntry file = member.paths().find(path).orElseThrow();
        List<X509Certificate> cas = member.paths().certificates(path);
        Optional<CertificateTerms> terms = cas.stream()
                .map(CertificateTerms::of)
                .max(Comparator.comparing((CertificateTerms ca) -> ca.isValidAt(Instant.now()))
                        .thenComparing(CertificateTerms::notAfter));
        Encoding otherwise = file.kind() == HostEntry.Kind.OPAQUE ? Encoding.DER : Encoding.INVALID;
        return new CapturedTls.CaFile(
                attributes(file),
                terms.isPresent() ? Encoding.PEM : otherwise,
                terms,
                cas.stream().map(KeyPem::pem).toList());
    }

    private CapturedTls.CrlFile crlFile(String path) {
        Optional<RevocationList> list =
                Optional.ofNullable(member.revocationLists().get(path));
        return new CapturedTls.CrlFile(
                attributes(path),
                list.map(found -> found.isDer() ? Encoding.DER : Encoding.PEM).orElse(Encoding.INVALID),
                list.map(found -> CrlTerms.of(found.content(), copiedSerials())));
    }

    /** Returns the serial numbers of the certificates that the twin has copies of. */
    private List<BigInteger> copiedSerials() {
        Stream<X509Certificate> ofMembers = cluster.stream()
                .flatMap(other -> other.keyMaterial().keyPairs().stream()
                        .flatMap(pair -> other.paths().certificate(pair.certificate()).stream()));
        return Stream.concat(ofMembers, client.stream())
                .map(X509Certificate::getSerialNumber)
                .toList();
    }

    private FileAttributes attributes(String path) {
        return attributes(member.paths().find(path).orElseThrow());
    }

    private static FileAttributes attributes(HostEntry entry) {
        return new FileAttributes(entry.path(), entry.mode(), account(entry.owner()));
    }

    private static Account account(HostEntry.Owner owner) {
        return new Account(owner.user(), owner.uid(), owner.group(), owner.gid());
    }
}
