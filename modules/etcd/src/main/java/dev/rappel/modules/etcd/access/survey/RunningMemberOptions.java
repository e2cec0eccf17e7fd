package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.probe.EtcdContainer;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.access.probe.ProbeRetry;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The options that a member is currently running with. They come from its command line and
 * environment, or from its configuration file if it has one, because etcd then ignores the rest.
 *
 * @param process the PID and start time of the process
 * @param options the values by flag name, without leading dashes
 * @param workingDirectory the working directory
 * @param listening the listening sockets; set only if the configuration file has changed since the
 *     member started
 * @param container its container, if Docker or Podman runs it
 * @param isolated whether that container has a network of its own
 */
record RunningMemberOptions(
        String process,
        Map<String, String> options,
        String workingDirectory,
        List<ListeningSocket> listening,
        Optional<EtcdContainer> container,
        boolean isolated) {
    /** A placeholder for when the member's options are not needed. */
    static final RunningMemberOptions NONE = new RunningMemberOptions("", Map.of(), "/", List.of());

    private static final Duration SCRIPT = Duration.ofSeconds(15);

    /** How long a result is reused across cluster queries. Restarting the member invalidates it. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(2);

    private static final long MAX_FILE_SIZE = 1 << 20;

    RunningMemberOptions {
        options = Map.copyOf(options);
        listening = List.copyOf(listening);
    }

    /** Creates the options of a member outside any container. */
    RunningMemberOptions(
            String process, Map<String, String> options, String workingDirectory, List<ListeningSocket> listening) {
        this(process, options, workingDirectory, listening, Optional.empty(), false);
    }

    static RunningMemberOptions of(HostAccess host, String unit) throws Failure, InterruptedException {
        return of(host, unit, _ -> List.of());
    }

    /**
     * Reads the options, and prefetches files that they name. The files that they named last time come with the same
     * round trip, and are usually the right ones.
     */
    static RunningMemberOptions of(HostAccess host, String unit, Function<RunningMemberOptions, List<String>> files)
            throws Failure, InterruptedException {
        Latest latest =
                host.connectionCache().get(List.of(Latest.class, unit), unit, Latest.class, _ -> true, Latest::new);
        List<String> expected = Stream.concat(
                        latest.configFile.stream(),
                        latest.options.map(files).stream().flatMap(List::stream))
                .toList();
        if (!expected.isEmpty()) {
            host.prefetch(List.of(query(unit)), expected);
        }
        ScriptResult reply = probe(host, unit);
        ProbeOutput facts = ProbeOutput.parse(reply.out());
        new ProcessProbeCheck(host.name(), unit, facts).requireProcess(reply);
        latest.controls = Optional.of(MemberControls.of(facts, unit));
        RunningMemberOptions running = parse(facts);
        Optional<String> file = running.path("config-file");
        latest.configFile = file;
        if (file.isPresent()) {
            running = running.with(readConfigFile(host, file.get()));
        }
        latest.options = Optional.of(running);
        host.prefetch(List.of(), files.apply(running));
        return running;
    }

    /** Returns the options that were read last, which may be those of an earlier process. */
    static Optional<RunningMemberOptions> latest(HostAccess host, String unit) throws Failure, InterruptedException {
        return host.connectionCache()
                .find(List.of(Latest.class, unit), Latest.class)
                .flatMap(latest -> latest.options);
    }

    /** See {@link MemberConnector#controls}. */
    static MemberControls controls(HostAccess host, String unit) throws Failure, InterruptedException {
        return host.connectionCache()
                .find(List.of(Latest.class, unit), Latest.class)
                .flatMap(latest -> latest.controls)
                .orElseGet(() -> MemberControls.ofUnit(unit));
    }

    static Script query(String unit) {
        return query(unit, CACHE_TTL);
    }

    private static Script query(String unit, Duration age) {
        return Script.of(ProbeScripts.PROCESS, SCRIPT, new Value.Text(unit))
                .withImpact(new Script.Impact.Shared("how runs " + unit, age));
    }

    private static ScriptResult probe(HostAccess host, String unit) throws Failure, InterruptedException {
        return ProbeRetry.run(host, query(unit), query(unit, Duration.ZERO));
    }

    /** What was found for a unit most recently. */
    private static final class Latest implements AutoCloseable {
        private volatile Optional<String> configFile = Optional.empty();
        private volatile Optional<MemberControls> controls = Optional.empty();
        private volatile Optional<RunningMemberOptions> options = Optional.empty();

        @Override
        public void close() {}
    }

    private static RunningMemberOptions parse(ProbeOutput facts) {
        return new RunningMemberOptions(
                facts.text("pid") + " " + facts.text("start_ticks"),
                facts.find("embedded_config")
                        .map(file -> Map.of("config-file", file))
                        .orElseGet(() -> EtcdOptions.ofProcess(facts.all("cmdline"), facts.all("environ"))),
                facts.text("cwd"),
                facts.all("listening").stream().map(ListeningSocket::parse).toList(),
                EtcdContainer.of(facts),
                facts.has("isolated"));
    }

    private RunningMemberOptions with(Map<String, String> other) {
        return new RunningMemberOptions(process, other, workingDirectory, listening, container, isolated);
    }

    private static Map<String, String> readConfigFile(HostAccess host, String path)
            throws Failure, InterruptedException {
        byte[] bytes = host.read(path, MAX_FILE_SIZE)
                .orElseThrow(() -> Failure.of(
                                Failure.Kind.FAILED, "the configuration of etcd on " + host.name() + " cannot be read")
                        .why(path + " does not exist")
                        .help("set etcd_endpoint"));
        return EtcdOptions.ofFile(
                path,
                new String(bytes, StandardCharsets.UTF_8),
                why -> Failure.of(Failure.Kind.FAILED, path + " on " + host.name() + " is not valid YAML")
                        .why(why)
                        .help("set etcd_endpoint"));
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name)).filter(v -> !v.isEmpty());
    }

    /** Returns where the host can read the file that an option names, as the process sees it. */
    Optional<String> path(String name) {
        return option(name).map(path -> throughProcess(absolute(path)));
    }

    private String absolute(String path) {
        return path.startsWith("/") ? path : workingDirectory + "/" + path;
    }

    private String throughProcess(String path) {
        return container.isEmpty() ? path : processRoot() + path;
    }

    private String processRoot() {
        return "/proc/" + pid() + "/root";
    }

    String pid() {
        return process.substring(0, process.indexOf(' '));
    }

    /** Returns the address at which the host reaches one of the member's listeners. */
    Endpoint.Url fromHost(Endpoint.Url listener) throws Failure {
        if (!isolated) {
            return listener;
        }
        // Another cluster may be listening at that address on the host.
        return container
                .flatMap(own -> own.fromHost(listener))
                .orElseThrow(
                        () -> Failure.of(Failure.Kind.REFUSED, "the member's container cannot be reached from its host")
                                .why("it has a network of its own, and no address or published port " + listener.port()
                                        + " is known")
                                .help("set etcd_endpoint"));
    }

    /**
     * Returns the path of the serving certificate, if any. With {@code auto-tls} and no {@code
     * cert-file}, the member generates one (server/embed/config.go, ClientSelfCert).
     */
    Optional<String> certificate() {
        return path("cert-file").or(() -> autoTlsCertificate("auto-tls", "client"));
    }

    /** Returns the path of the peer certificate, if any. */
    Optional<String> peerCertificate() {
        return path("peer-cert-file").or(() -> autoTlsCertificate("peer-auto-tls", "peer"));
    }

    private Optional<String> autoTlsCertificate(String option, String directoryName) {
        return option(option)
                .filter(EtcdOptions::isOn)
                .map(_ -> dataDir() + "/fixtures/" + directoryName + "/cert.pem");
    }

    /** Returns the data directory's path on the host. It defaults to {@code NAME.etcd}. */
    String dataDir() {
        return onHost(configuredDataDir());
    }

    String walDir() {
        return onHost(option("wal-dir")
                .filter(path -> !path.isEmpty())
                .map(this::absolute)
                .orElseGet(() -> configuredDataDir() + "/member/wal"));
    }

    private String onHost(String path) {
        return container.flatMap(own -> own.hostPath(path)).orElseGet(() -> throughProcess(path));
    }

    /** Returns the data directory's path through the process's own mounts, which differ from the host's in a pod. */
    String dataDirInProcess() {
        return processRoot() + configuredDataDir();
    }

    private String configuredDataDir() {
        return absolute(EtcdOptions.dataDir(this::option));
    }
}
