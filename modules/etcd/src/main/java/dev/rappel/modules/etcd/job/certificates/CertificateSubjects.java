package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.tls.KeyType;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.modules.tls.CertificateNames;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Finds the certificates that the hosts of a play need, and the names under which their members expect them. */
final class CertificateSubjects {

    private static final List<String> URL_OPTIONS =
            List.of("advertise-client-urls", "initial-advertise-peer-urls", "listen-client-urls", "listen-peer-urls");

    /**
     * @param addresses those that it has, and those that the inventory gives it
     * @param peerAddresses those among them at which peers connect
     * @param required those among them that are advertised, or that the operator has asked for
     * @param options those for a new cluster
     */
    private record Subject(
            HostAccess host,
            MemberTlsFiles tls,
            List<String> addresses,
            List<String> peerAddresses,
            List<String> required,
            Map<String, String> options) {}

    private final List<Subject> subjects;
    private final Path folder;

    private CertificateSubjects(List<Subject> subjects, Path folder) {
        this.subjects = subjects;
        this.folder = folder;
    }

    static CertificateSubjects of(HostAccess host, ModuleCall<IssueArguments> call, MemberDiscovery discovery)
            throws Failure, InterruptedException {
        return new CertificateSubjects(
                Parallel.all(host.partitionHosts(), each -> subject(each, call.on(each.name()), discovery)),
                call.args().folder());
    }

    private static Subject subject(HostAccess host, IssueArguments args, MemberDiscovery discovery)
            throws Failure, InterruptedException {
        Member member = discovery.on(host, args.unit());
        LimitedJob.ISSUE_CERTIFICATES.requireSupported(member);
        List<String> peer = new ArrayList<>(routableHosts(member, "initial-advertise-peer-urls"));
        peer.addAll(routableHosts(member, "listen-peer-urls"));
        List<String> required = new ArrayList<>(routableHosts(member, "initial-advertise-peer-urls"));
        required.addAll(routableHosts(member, "advertise-client-urls"));
        if (peer.isEmpty() || args.addresses().address().isPresent()) {
            peer.add(args.addresses().ofNewMember(host));
            required.add(peer.getLast());
        }
        List<String> all = new ArrayList<>(peer);
        for (String option : URL_OPTIONS) {
            all.addAll(routableHosts(member, option));
        }
        args.addresses().clientAddress().ifPresent(required::add);
        required.addAll(args.names().orElse(List.of()));
        all.addAll(required);
        return new Subject(
                host,
                MemberTlsFiles.on(host, discovery, args.unit()),
                all,
                peer,
                required,
                args.options().orElse(Map.of()));
    }

    private static Set<String> routableHosts(Member member, String option) throws Failure {
        return Endpoint.Url.routableHosts(Endpoint.Url.allIn(
                member.option(option).filter(ConfigSetting::isLiteral).orElse("")));
    }

    /** Returns the hosts whose member uses TLS, and would not accept a certificate of this CA or be replaced by one. */
    List<String> distrusting(Optional<SigningCa> ca) throws Failure {
        List<String> hosts = new ArrayList<>();
        for (Subject subject : subjects) {
            for (TlsSide side : TlsSide.values()) {
                if (!trusts(subject.tls(), side, ca)) {
                    hosts.add(subject.host().name());
                    break;
                }
            }
        }
        return hosts;
    }

    /** Without a CA file, a member's own certificate shows which CA its clients trust. */
    private static boolean trusts(MemberTlsFiles tls, TlsSide side, Optional<SigningCa> ca) throws Failure {
        Optional<HostFile> trusted = tls.file(side.option("trusted-ca-file"));
        Optional<HostFile> own = tls.file(side.option("cert-file"));
        if (ca.isEmpty() || (trusted.isEmpty() && own.isEmpty())) {
            return trusted.isEmpty() && own.isEmpty();
        }
        if (trusted.isPresent()) {
            return CertificateChainCheck.of(
                    ca.get().chain(), trusted.get().parsed().cas());
        }
        return own.get().leaf().stream()
                .allMatch(leaf -> leaf.getIssuerX500Principal()
                        .equals(ca.get().certificate().getSubjectX500Principal()));
    }

    /** Returns the names without which the certificates would be useless. */
    List<String> requiredNames() {
        return subjects.stream().flatMap(subject -> subject.required().stream()).toList();
    }

    /** Whether a member has a certificate from another CA, or still trusts one, as during a rotation. */
    boolean usesOtherCa(SigningCa ca) throws Failure {
        for (Subject subject : subjects) {
            for (String option : MemberTlsFiles.CA_OPTIONS) {
                Optional<HostFile> file = subject.tls().file(option);
                if (file.isPresent()
                        && !ca.chain().containsAll(file.get().parsed().cas())) {
                    return true;
                }
            }
        }
        return !distrusting(Optional.of(ca)).isEmpty();
    }

    /** Returns the files that must hold the CA's certificate: one for all hosts, and one for each other name in use. */
    List<Path> caFiles() {
        SequencedSet<Path> files = new LinkedHashSet<>(List.of(folder.resolve(MemberCertificate.CA)));
        for (Subject subject : subjects) {
            MemberTlsFiles.CA_OPTIONS.stream()
                    .flatMap(option -> subject.tls().option(option).stream())
                    .forEach(path -> files.add(folder.resolve(fileName(path))));
        }
        return List.copyOf(files);
    }

    List<WantedCertificate> wanted() throws Failure, InterruptedException {
        return Parallel.all(subjects, this::wanted).stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<WantedCertificate> wanted(Subject subject) throws Failure, InterruptedException {
        Map<String, String> paths = paths(subject);
        SequencedSet<String> names = new LinkedHashSet<>(subject.addresses());
        names.addAll(AddressSettings.sourcesTowards(
                subject.host(),
                subjects.stream()
                        .filter(other -> !other.equals(subject))
                        .flatMap(other -> other.peerAddresses().stream())
                        .distinct()
                        .toList()));
        Stream.of(subject.host().name(), subject.tls().member().host().node(), "localhost", "127.0.0.1")
                .filter(name -> name.matches(IssueArguments.DNS_NAME))
                .forEach(names::add);
        names.add("::1");
        SequencedMap<Path, WantedCertificate> byKey = new LinkedHashMap<>();
        for (String prefix : MemberTlsFiles.KEY_PAIR_PREFIXES) {
            String certificate = paths.get(prefix + "cert-file");
            String key = paths.get(prefix + "key-file");
            if (certificate == null || key == null) {
                continue;
            }
            Path keyFile = localFile(subject, key, paths.values());
            SequencedSet<Path> files = new LinkedHashSet<>(List.of(localFile(subject, certificate, paths.values())));
            SequencedSet<String> own = new LinkedHashSet<>(names);
            Optional<X509Certificate> present = subject.tls().leaf(prefix + "cert-file");
            boolean isPeer = prefix.startsWith("peer-");
            List<String> allowed = isPeer ? allowedPeerNames() : List.of();
            X500Principal name = newSubject(allowed.stream()
                    .findFirst()
                    .orElse(
                            isPeer && !byKey.containsKey(keyFile)
                                    ? PeerCommonName.ISSUED
                                    : subject.host().name()));
            // Clients may use any name of the present certificate, and its subject may be a user's name.
            if (present.isPresent()) {
                own.addAll(CertificateNames.of(present.get()).names());
                X500Principal old = present.get().getSubjectX500Principal();
                boolean usable = !old.getName().isEmpty() && WantedCertificate.isAllowed(old, allowed);
                name = usable ? old : name;
            }
            own.remove("0:0:0:0:0:0:0:1"); // how Java reads ::1
            WantedCertificate sharing = byKey.get(keyFile);
            if (sharing != null) {
                files.addAll(sharing.files());
                own.addAll(sharing.names());
            }
            KeyType keyType = model(subject)
                    .tls()
                    .leaf(prefix + "cert-file")
                    .map(KeyType::of)
                    .orElse(KeyType.ECDSA);
            Optional<String> suites = option(subject, "cipher-suites");
            byKey.put(
                    keyFile,
                    new WantedCertificate(
                            List.copyOf(files),
                            keyFile,
                            name,
                            List.copyOf(own),
                            keyType.suitedTo(suites),
                            suites,
                            allowed));
        }
        return List.copyOf(byKey.values());
    }

    private List<String> allowedPeerNames() {
        return CommaSeparated.split(subjects.stream()
                .flatMap(subject -> option(subject, "peer-cert-allowed-cn").stream())
                .toList());
    }

    /** Returns an option that the host's member has or will get. */
    private Optional<String> option(Subject subject, String name) {
        return Optional.ofNullable(subject.options().get(name))
                .or(() -> model(subject).tls().option(name));
    }

    /** Returns the host itself, or for a joining host the member whose setup it gets. */
    private Subject model(Subject subject) {
        return subject.tls().member().isDeployed()
                ? subject
                : subjects.stream()
                        .filter(other -> !other.tls().files().isEmpty())
                        .findFirst()
                        .orElse(subject);
    }

    private static X500Principal newSubject(String commonName) {
        return new X500Principal("CN=" + commonName.replaceAll("[^\\w .:@-]", "\\\\$0"));
    }

    /** Returns the paths of a host's certificates and keys by option. A joining host gets those of a member. */
    private Map<String, String> paths(Subject subject) {
        Subject model = model(subject);
        Map<String, String> paths = new HashMap<>();
        for (TlsSide side : TlsSide.values()) {
            paths.put(side.option("cert-file"), MemberCertificate.DIRECTORY + side.certificateName());
            paths.put(side.option("key-file"), MemberCertificate.DIRECTORY + side.keyName());
        }
        for (String prefix : MemberTlsFiles.KEY_PAIR_PREFIXES) {
            for (String option : List.of(prefix + "cert-file", prefix + "key-file")) {
                model.tls()
                        .option(option)
                        .map(path ->
                                path.replace(model.host().name(), subject.host().name()))
                        .ifPresent(path -> paths.put(option, path));
            }
        }
        return paths;
    }

    /** Files that have one name in two directories are stored under their whole paths. */
    private Path localFile(Subject subject, String path, Collection<String> all) {
        boolean ambiguous = all.stream()
                .anyMatch(other -> !other.equals(path) && fileName(other).equals(fileName(path)));
        Path whole = Path.of("/").resolve(path).normalize();
        return folder.resolve(subject.host().name())
                .resolve(ambiguous ? whole.toString().substring(1) : fileName(path));
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
