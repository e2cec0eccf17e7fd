package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.EnvironmentText;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.certificates.LocalCertificateDirectory;
import dev.rappel.modules.etcd.job.certificates.MemberCertificate;
import dev.rappel.modules.etcd.job.certificates.PeerCommonName;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses, options and files of a member that is to be created.
 *
 * @param peerUrl where its peers reach it
 * @param urls its four URL options
 */
record NewMember(
        String name,
        String unit,
        NewMemberSettings settings,
        Endpoint.Url peerUrl,
        Endpoint.Url clientUrl,
        SequencedMap<String, String> urls) {

    static final String HEADING = "# Written by rappel for a new cluster.\n";

    private static final String DEFAULT_RETENTION = "8h";
    private static final String DEFAULT_REVISIONS = "100000";

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;
    private static final Pattern PORT = Pattern.compile(":([0-9]{1,5})(?=,|$)");

    /** The options that a creation sets itself, or that would defeat it. */
    private static final Pattern RESERVED = Pattern.compile(
            "name|initial-(cluster|advertise).*|discovery.*|config-file"
                    + "|(listen|advertise)-(client|peer)-urls|force-new-cluster|(peer-)?((cert|key|trusted-ca)-file|client-cert-auth|auto-tls)");

    /** The unit's sandbox hides these directories, or makes them read-only. */
    private static final Pattern UNUSABLE =
            Pattern.compile("/(home|root|run|tmp|var/tmp|usr|boot|etc|dev|proc|sys)(/.*)?|/var(/lib)?|/[^/]*/*");

    /** A file on the host. {@code text} is empty if a plan must not show the content. */
    record File(Upload upload, String description, Optional<String> text) {}

    static NewMember on(HostAccess host, String unit, NewMemberSettings settings) throws Failure, InterruptedException {
        Endpoint.Url peer =
                new Endpoint.Url(settings.tls(), settings.addresses().ofNewMember(host), settings.peerPort());
        Endpoint.Url client = new Endpoint.Url(
                settings.tls(), settings.addresses().clientAddress().orElse(peer.host()), settings.clientPort());
        String peerListener = AddressSettings.listenAddress(host, peer.host());
        String clientListener =
                client.host().equals(peer.host()) ? peerListener : AddressSettings.listenAddress(host, client.host());
        SequencedMap<String, String> urls = new LinkedHashMap<>();
        urls.put("listen-peer-urls", peer.withHost(peerListener).written());
        urls.put("initial-advertise-peer-urls", peer.written());
        urls.put(
                "listen-client-urls",
                Stream.of(clientListener, "127.0.0.1")
                        .distinct()
                        .map(address -> client.withHost(address).written())
                        .collect(Collectors.joining(",")));
        urls.put("advertise-client-urls", client.written());
        return new NewMember(host.name(), MemberDiscovery.fullName(unit), settings, peer, client, urls);
    }

    /** Returns every path that {@link #files} may have. */
    static Stream<String> paths(String unit, MemberLayout layout) {
        return Stream.of(
                        Stream.of(layout.environmentFile(), layout.bootstrapFile(), unitFile(unit)),
                        Stream.of("etcd", "etcdctl", "etcdutl").map(layout::binary),
                        certificateNames().map(layout::pkiFile))
                .flatMap(paths -> paths);
    }

    private static String unitFile(String unit) {
        return MemberLayout.UNIT_DIRECTORY + "/" + MemberDiscovery.fullName(unit);
    }

    private static Stream<String> certificateNames() {
        return Stream.concat(
                Stream.of(MemberCertificate.CA),
                Stream.of(TlsSide.values()).flatMap(side -> Stream.of(side.certificateName(), side.keyName())));
    }

    /** Returns what is wrong with its name and the operator's options. Performs no I/O. */
    Optional<HostProblem> settingsProblem(MinorVersion minor) {
        if (!name.matches("[\\w.:@-]+") || !unit.matches("[\\w.:-]+")) {
            return Optional.of(new HostProblem(
                    "a member cannot be named %s in the unit %s".formatted(name, unit),
                    "use only letters, digits, `.`, `_` and `-` in the host's name and in etcd_unit"));
        }
        for (Map.Entry<String, String> option :
                settings.options().orElse(Map.of()).entrySet()) {
            String key = option.getKey();
            String value = option.getValue();
            Optional<HostProblem> problem = RESERVED.matcher(key).matches()
                    ? Optional.of(new HostProblem(
                            "etcd_options cannot set " + key + " in a new cluster",
                            "use etcd_address, etcd_client_address, etcd_client_port, etcd_peer_port and etcd_tls"))
                    : EnvironmentText.rejection(minor, key, value)
                            .map(why -> new HostProblem(key + ": " + why, "correct etcd_options"));
            if (problem.isPresent()) {
                return problem;
            }
            String owned = key.equals("wal-dir") ? value.replaceFirst("/[^/]*$", "") : value;
            if (key.matches("(data|wal)-dir") && (!value.matches(MemberLayout.PLAIN_PATH) || isUnusable(owned))) {
                return Optional.of(new HostProblem(
                        "%s: the member cannot have %s to itself".formatted(key, owned.isEmpty() ? value : owned),
                        "use a directory of its own, such as /srv/etcd" + (key.equals("wal-dir") ? "-wal/wal" : "")));
            }
        }
        return Optional.empty();
    }

    private static boolean isUnusable(String directory) {
        // A top-level directory that is named after etcd is a disk of its own.
        return directory.isEmpty() || (UNUSABLE.matcher(directory).matches() && !directory.matches("/[^/]*etcd[^/]*"));
    }

    SequencedMap<String, String> options(NewCluster cluster) {
        SequencedMap<String, String> options = new LinkedHashMap<>();
        options.put("name", name);
        options.put("data-dir", settings.dataDir());
        options.putAll(urls);
        options.put("initial-cluster", cluster.members());
        for (TlsSide side : settings.tls() ? TlsSide.values() : new TlsSide[0]) {
            options.put(side.option("cert-file"), settings.layout().pkiFile(side.certificateName()));
            options.put(side.option("key-file"), settings.layout().pkiFile(side.keyName()));
            options.put(side.option("trusted-ca-file"), settings.layout().pkiFile(MemberCertificate.CA));
            options.put(side.option("client-cert-auth"), "true");
        }
        cluster.peerName()
                .filter(_ -> !settings.choosesPeerNames())
                .ifPresent(peerName -> options.put(PeerCommonName.OPTION, peerName));
        // By default, etcd keeps every revision until its quota is full, and then rejects writes.
        boolean countsRevisions = settings.option("auto-compaction-mode").equals(Optional.of("revision"));
        options.put("auto-compaction-retention", countsRevisions ? DEFAULT_REVISIONS : DEFAULT_RETENTION);
        // etcd 3.4 logs plain text by default, in which Rappel could not find why a start has failed.
        options.put("logger", "zap");
        options.putAll(new TreeMap<>(settings.options().orElse(Map.of())));
        return options;
    }

    MemberConfig config(NewCluster cluster) {
        return MemberConfig.of(
                new ConfigSources(
                        unit,
                        List.of(new ConfigSources.TextFile(unitFile(unit), unitText())),
                        List.of(new ConfigSources.TextFile(settings.layout().environmentFile(), environment(cluster))),
                        Map.of(),
                        Optional.empty(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Optional.empty(),
                        Optional.empty()),
                cluster.release().minor());
    }

    private String environment(NewCluster cluster) {
        String architecture = cluster.release().architecture();
        return HEADING
                + EnvironmentText.of(options(cluster))
                + (EtcdVersions.needsUnsupportedArch(cluster.release().minor(), architecture)
                        ? "ETCD_UNSUPPORTED_ARCH=" + architecture.replace("aarch64", "arm64") + "\n"
                        : "");
    }

    private String unitText() {
        MemberLayout layout = settings.layout();
        return ShellResource.text(NewMember.class, "etcd.service")
                .formatted(
                        Stream.of(
                                        Stream.of(settings.dataDir()),
                                        settings.option("wal-dir").stream(),
                                        // These two file systems are mounted before any unit starts.
                                        Stream.of(layout.binDir(), layout.configDir())
                                                .filter(path -> !path.matches("/(usr|etc)/.*")))
                                .flatMap(paths -> paths)
                                .collect(Collectors.joining(" ")),
                        layout.environmentFile(),
                        layout.bootstrapFile(),
                        layout.binary("etcd"),
                        bindsPrivilegedPort() ? "CAP_NET_BIND_SERVICE\nAmbientCapabilities=CAP_NET_BIND_SERVICE" : "");
    }

    private boolean bindsPrivilegedPort() {
        return Stream.of(urls, settings.options().orElse(Map.of()))
                .flatMap(options -> options.entrySet().stream())
                .filter(option -> option.getKey().startsWith("listen-"))
                .flatMap(option -> PORT.matcher(option.getValue()).results())
                .anyMatch(port -> Integer.parseInt(port.group(1)) < FIRST_UNPRIVILEGED_PORT);
    }

    Path localCertificate(String fileName) throws Failure {
        return new LocalCertificateDirectory(Optional.of(settings.certificates())).require(name, fileName);
    }

    /**
     * Returns the files in the order in which they are written. The environment file comes first, because it marks the
     * others as Rappel's; the unit comes last, because it needs them all.
     */
    List<File> files(NewCluster cluster, String token) throws Failure {
        List<File> files = new ArrayList<>();
        files.add(textFile(settings.layout().environmentFile(), environment(cluster)));
        new TreeMap<>(cluster.release().binaries())
                .forEach((binary, content) -> files.add(
                        file(content, settings.layout().binary(binary), "755", "root:root", "from the archive")));
        for (String fileName : settings.tls() ? certificateNames().toList() : List.<String>of()) {
            Path local = localCertificate(fileName);
            boolean isKey = TlsFile.supplied(local).hasPrivateKey();
            files.add(file(
                    LocalCertificateDirectory.content(local),
                    settings.layout().pkiFile(fileName),
                    isKey ? "600" : "644",
                    isKey ? "etcd:etcd" : "root:root",
                    "from " + local));
        }
        files.add(bootstrapFile(settings.layout(), token));
        files.add(textFile(unitFile(unit), unitText()));
        return files;
    }

    static File bootstrapFile(MemberLayout layout, String token) {
        return file(
                FileContent.Inline.of(new Value.Text(new BootstrapFile(token, true).text())),
                layout.bootstrapFile(),
                "644",
                "root:root",
                "the cluster's own token");
    }

    private static File file(FileContent content, String path, String mode, String owner, String description) {
        return new File(
                new Upload(content, path, mode, Optional.of(owner)),
                "%s, 0%s, %s".formatted(description, mode, owner),
                Optional.empty());
    }

    private static File textFile(String path, String text) {
        return new File(
                new Upload(
                        FileContent.Inline.of(ConfigFileInstaller.text(text)), path, "644", Optional.of("root:root")),
                "0644, root:root",
                Optional.of(text));
    }
}
