package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.Validity;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The certificate, key and CA files in a member's configuration.
 *
 * @param files the files that exist, by option name
 * @param replacedCas the CAs that the process loaded, by option name, for files that Rappel has
 *     replaced since
 * @param kubernetes the clients on the host whose files are among {@code files}
 */
record MemberTlsFiles(
        String host,
        Member member,
        SequencedMap<String, HostFile> files,
        Map<String, TlsFile> replacedCas,
        KubernetesClients kubernetes) {
    /** The options that name CA files, which etcd reads only at startup. */
    static final List<String> CA_OPTIONS = List.of("trusted-ca-file", "peer-trusted-ca-file");

    /**
     * The name prefixes of the {@code cert-file} and {@code key-file} options. A member can have separate key pairs
     * for serving clients, serving peers, and its outgoing client and peer connections.
     */
    static final List<String> KEY_PAIR_PREFIXES = List.of("", "peer-", "client-", "peer-client-");

    MemberTlsFiles {
        files = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(files));
        replacedCas = Map.copyOf(replacedCas);
    }

    static MemberTlsFiles on(HostAccess host, MemberDiscovery discovery, String unit)
            throws Failure, InterruptedException {
        Member member = discovery.on(host, unit);
        LimitedJob.RENEW_CERTIFICATES.requireSupported(member);
        Map<String, String> paths = new LinkedHashMap<>();
        KEY_PAIR_PREFIXES.forEach(
                prefix -> path(member, prefix + "cert-file").ifPresent(p -> paths.put(prefix + "cert-file", p)));
        CA_OPTIONS.forEach(name -> path(member, name).ifPresent(p -> paths.put(name, p)));
        KEY_PAIR_PREFIXES.forEach(
                prefix -> path(member, prefix + "key-file").ifPresent(p -> paths.put(prefix + "key-file", p)));
        KubernetesClients kubernetes = KubernetesClients.on(host);
        paths.putAll(kubernetes.paths(path(member, "trusted-ca-file")));
        SequencedMap<String, HostFile> files = HostFile.readAll(host, paths);
        if (!apiServerUsesMember(files)) {
            files.keySet()
                    .removeIf(option -> option.equals(KubernetesClients.API_SERVER_CA)
                            || option.startsWith(KubernetesClients.API_SERVER));
            kubernetes = KubernetesClients.NONE;
        }
        MemberTlsFiles onDisk = new MemberTlsFiles(host.name(), member, files, Map.of(), kubernetes);
        return onDisk.waitsForRestart()
                ? new MemberTlsFiles(host.name(), member, files, onDisk.readReplacedCas(host), kubernetes)
                : onDisk;
    }

    /** Whether the host's API server trusts this member, rather than another etcd on the host. */
    private static boolean apiServerUsesMember(Map<String, HostFile> files) throws Failure {
        HostFile ca = files.get(KubernetesClients.API_SERVER_CA);
        HostFile serving = files.get("cert-file");
        return ca != null
                && serving != null
                && (ca.equals(files.get("trusted-ca-file"))
                        || !Validity.issuersOf(serving.parsed().chain(), ca.clientCas())
                                .isEmpty());
    }

    /** Whether the API server's etcd CA file is the member's own, as on a kubeadm node. */
    boolean sharesCaWithApiServer() {
        return file(KubernetesClients.API_SERVER_CA).equals(file("trusted-ca-file"));
    }

    /** Whether the API server's etcd CA file has changed since the API server started. */
    boolean apiServerWaitsForRestart() {
        return file(KubernetesClients.API_SERVER_CA)
                .flatMap(ca -> kubernetes.apiServerStarted().filter(started -> ca.changed() > started))
                .isPresent();
    }

    private Map<String, TlsFile> readReplacedCas(HostAccess access) throws Failure, InterruptedException {
        String started = Long.toString((long) member.process().orElseThrow().started());
        Map<String, TlsFile> replaced = new HashMap<>();
        for (String option : CA_OPTIONS) {
            Optional<HostFile> file = file(option);
            String backup = file.isEmpty()
                    ? ""
                    : SafetyQuery.of(
                                    "for a replaced CA",
                                    ScriptFactory.text(MemberTlsFiles.class, "replaced.sh"),
                                    file.get().path(),
                                    started)
                            .output(access);
            if (!backup.isBlank()) {
                replaced.put(option, new TlsFile("the backup of " + option, backup));
            }
        }
        return replaced;
    }

    /**
     * Returns the names of the options whose CA, as loaded by the running process, has expired. Such a member accepts
     * no new connections. An expired CA that is merely left over in a bundle is ignored.
     */
    List<String> expiredCaOptions() {
        return withFiles(replacedCas).faults(TlsFault.Kind.EXPIRED, Instant.now()).stream()
                .filter(TlsFault::isOfCaFile)
                .map(TlsFault::option)
                .toList();
    }

    /** Returns the member's certificates and CAs with some files replaced, by option. Its keys stay on the host. */
    MemberTls withFiles(Map<String, TlsFile> replacements) {
        Map<String, TlsFile> all = new HashMap<>();
        files.forEach((option, file) -> {
            if (!HostFile.isKey(option)) {
                all.put(option, file.parsed());
            }
        });
        all.putAll(replacements);
        return MemberTls.of(all);
    }

    /** Whether a certificate has expired, or an intermediate CA without which it is not trusted. A damaged one counts too. */
    boolean hasExpiredCertificate(Instant now) {
        return withFiles(Map.of()).faults(now, Optional.empty()).stream()
                .anyMatch(fault -> !fault.isOfCaFile()
                        && (fault.kind() == TlsFault.Kind.EXPIRED || fault.kind() == TlsFault.Kind.UNUSABLE));
    }

    /**
     * Resolves an option's path, that of a credential to its source. A relative path requires the running process's working directory.
     */
    private static Optional<String> path(Member member, String name) {
        return member.option(name)
                .flatMap(path -> path.startsWith("/")
                        ? member.credentials().source(path).or(() -> Optional.of(path))
                        : member.process().map((EtcdProcess p) -> p.workingDirectory() + "/" + path));
    }

    /** Returns the files that its TLS listeners need, and that do not exist. */
    List<String> missing() {
        return Stream.of(
                        "cert-file",
                        "key-file",
                        "trusted-ca-file",
                        "peer-cert-file",
                        "peer-key-file",
                        "peer-trusted-ca-file")
                .filter(name -> !files.containsKey(name)
                        && option(name.startsWith("peer-") ? "listen-peer-urls" : "listen-client-urls")
                                .orElse("")
                                .contains("https://"))
                .flatMap(name -> path(member, name).stream())
                .distinct()
                .toList();
    }

    Optional<String> option(String name) {
        return member.option(name);
    }

    Optional<HostFile> file(String option) {
        return Optional.ofNullable(files.get(option));
    }

    /** Returns the first certificate in an option's file; empty if that is missing or damaged. */
    Optional<X509Certificate> leaf(String option) {
        return file(option).flatMap(HostFile::leaf);
    }

    /** Whether a CA file was modified after etcd started, so that the change needs a restart. */
    boolean waitsForRestart() {
        List<String> keyPairs = copiedKeyPairs().stream().map(HostFile::path).toList();
        return newerFiles().anyMatch(path -> !keyPairs.contains(path));
    }

    /** Whether the process has the copy of a certificate or key whose source has changed since. */
    boolean hasOutdatedCopy() {
        return newerFiles()
                .anyMatch(path ->
                        copiedKeyPairs().stream().anyMatch(file -> file.path().equals(path)));
    }

    private Stream<String> newerFiles() {
        return member.process().stream()
                .flatMap(process -> member.files().stream()
                        .filter(file -> file.role() == MemberFile.Role.TRUSTED && file.changed() > process.started()))
                .map(MemberFile::path)
                .filter(path ->
                        files.values().stream().anyMatch(file -> file.path().equals(path)));
    }

    /** Returns the certificates and keys that systemd copies at the start, and that etcd therefore cannot reload. */
    List<HostFile> copiedKeyPairs() {
        return files.keySet().stream()
                .filter(name -> !CA_OPTIONS.contains(name)
                        && option(name).filter(member.credentials()::isCopy).isPresent())
                .flatMap(name -> file(name).stream())
                .toList();
    }
}
