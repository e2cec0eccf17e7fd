package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.systemd.StartLimitHelp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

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

    /** The values of {@code UnitFileState} for a unit that does not start at boot. */
    private static final Set<String> DISABLED = Set.of("disabled", "masked");

    private static final long MAX_FILE_SIZE = 1 << 20;

    private static final String FIND = SafetyQuery.withFunctions("# Reads the options of the running member\n"
            + EtcdProcessScript.SCRIPT + EtcdProcessScript.CONTAINERS + EtcdProcessScript.EMBEDDED
            + ScriptFactory.text(RunningMemberOptions.class, "running-options.sh"));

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
        Script script = query(unit);
        Latest latest =
                host.connectionCache().get(List.of(Latest.class, unit), unit, Latest.class, _ -> true, Latest::new);
        List<String> expected = Stream.concat(
                        latest.configFile.stream(),
                        latest.options.map(files).stream().flatMap(List::stream))
                .toList();
        if (!expected.isEmpty()) {
            host.prefetch(List.of(script), expected);
        }
        RunningMemberOptions running = parse(host, unit, host.run(script));
        Optional<String> file = running.path("config-file");
        latest.configFile = file;
        if (file.isPresent()) {
            running = running.with(fromFile(host, file.get()));
        }
        latest.options = Optional.of(running);
        host.prefetch(List.of(), files.apply(running));
        return running;
    }

    static Script query(String unit) {
        return Script.of(FIND, SCRIPT, new Value.Text(unit))
                .withImpact(new Script.Impact.Shared("how runs " + unit, CACHE_TTL));
    }

    /** What was found for a unit most recently. It only tells which files to prefetch. */
    private static final class Latest implements AutoCloseable {
        private volatile Optional<String> configFile = Optional.empty();
        private volatile Optional<RunningMemberOptions> options = Optional.empty();

        @Override
        public void close() {}
    }

    private static RunningMemberOptions parse(HostAccess host, String unit, ScriptResult reply) throws Failure {
        if (reply.status() == 3) {
            List<String> lines = reply.out().lines().toList();
            String found = lines.isEmpty() || lines.getFirst().equals(unit)
                    ? unit
                    : lines.getFirst().replaceFirst("\\.service$", "");
            boolean disabled = lines.stream().skip(1).limit(1).anyMatch(DISABLED::contains);
            throw notRunning(
                    host.name(), found, disabled, lines.stream().skip(2).toList());
        } else if (reply.status() == 10) {
            EtcdContainer stopped = EtcdContainer.parse(reply.out()).orElseThrow();
            throw Failure.of(Failure.Kind.FAILED, "etcd is not running on " + host.name())
                    .reason(MemberReason.NOT_RUNNING)
                    .why("the container " + stopped.name() + " has no etcd process")
                    .help("check: " + stopped.engine() + " logs " + stopped.name()
                            + "; if another container has replaced it, set etcd_unit to its name");
        } else if (reply.status() == 5 || reply.status() == 6) {
            // Do not fall back to the default address: another cluster may be listening there.
            OtherEtcdInstances other = OtherEtcdInstances.parse(reply.out());
            throw Failure.of(Failure.Kind.FAILED, "the member cannot be found")
                    .reason(reply.status() == 5 ? MemberReason.PROCESS_NOT_FOUND : MemberReason.UNIT_NOT_FOUND)
                    .why(other.why(unit, reply.status() == 5))
                    .help(other.help());
        } else if (reply.status() == 9) {
            throw Failure.of(Failure.Kind.FAILED, "etcd is not running on " + host.name())
                    .reason(MemberReason.NOT_RUNNING)
                    .why("the static pod " + reply.out().strip() + " has no process")
                    .help("check: tail /var/log/pods/kube-system_etcd-*/etcd/*.log");
        } else if (reply.status() == 7) {
            throw Failure.of(Failure.Kind.FAILED, "cannot query the unit " + unit + " on " + host.name())
                    .why("systemctl show did not respond")
                    .help("check: systemctl status " + unit + "; without systemd, set etcd_endpoint");
        } else if (reply.status() == 8) {
            throw Failure.of(Failure.Kind.FAILED, "the member cannot be found")
                    .reason(MemberReason.PROCESS_NOT_FOUND)
                    .why("the unit " + unit + " is active, but has no main process")
                    .help("set etcd_unit to the unit that runs etcd itself, or set etcd_endpoint");
        } else if (reply.status() == 11 && !reply.err().contains("ermission denied")) {
            throw Failure.of(Failure.Kind.FAILED, "etcd on " + host.name() + " exited while it was being queried")
                    .help("see the member's log");
        } else if (!reply.ok() || reply.err().contains("ermission denied")) {
            throw Failure.of(Failure.Kind.REFUSED, "the configuration of etcd on " + host.name() + " cannot be read")
                    .reason(MemberReason.NO_PERMISSION)
                    .why(reply.err().strip())
                    .help("run the task with `become: true`, or set etcd_endpoint");
        }
        List<String> lines = reply.out().lines().toList();
        int environment = lines.indexOf("env");
        int arguments = environment + lines.subList(environment, lines.size()).indexOf("args");
        String directory = lines.get(1);
        Map<String, String> options = ProcessOptionsReader.of(
                lines.subList(arguments + 1, lines.size()), lines.subList(environment + 1, arguments));
        int described = lines.subList(0, environment).indexOf("container");
        List<String> description = described < 0 ? List.of() : lines.subList(described, environment);
        return new RunningMemberOptions(
                lines.getFirst(),
                options,
                directory,
                lines.subList(2, environment - description.size()).stream()
                        .map(ListeningSocket::parse)
                        .toList(),
                EtcdContainer.parse(String.join("\n", description)),
                description.contains("isolated"));
    }

    private RunningMemberOptions with(Map<String, String> other) {
        return new RunningMemberOptions(process, other, workingDirectory, listening, container, isolated);
    }

    /** @param disabled whether the unit is out of use, as a package's is beside the unit that runs the member */
    private static Failure notRunning(String host, String unit, boolean disabled, List<String> journal) {
        Optional<String> reason = JournalExplainer.reason(journal);
        String statusHelp = "check: systemctl status " + unit + StartLimitHelp.help(unit, journal);
        return Failure.of(Failure.Kind.FAILED, "etcd is not running on " + host)
                .reason(MemberReason.NOT_RUNNING)
                .why("the unit " + unit + " has no process"
                        + reason.map(r -> ": " + r).orElse(""))
                .help(
                        reason.isEmpty() && disabled
                                ? statusHelp + "; set etcd_unit if the unit has another name"
                                : reason.flatMap(ExitExplainer::help).orElse(statusHelp));
    }

    private static Map<String, String> fromFile(HostAccess host, String path) throws Failure, InterruptedException {
        byte[] bytes = host.read(path, MAX_FILE_SIZE)
                .orElseThrow(() -> Failure.of(
                                Failure.Kind.FAILED, "the configuration of etcd on " + host.name() + " cannot be read")
                        .why(path + " does not exist")
                        .help("set etcd_endpoint"));
        Map<String, String> options = new HashMap<>();
        try {
            Object tree =
                    new Yaml(new SafeConstructor(new LoaderOptions())).load(new String(bytes, StandardCharsets.UTF_8));
            if (tree instanceof Map<?, ?> map) {
                map.forEach((key, value) -> {
                    // Skip other mappings, which may only hold YAML anchors.
                    if (value instanceof Map<?, ?> inner && String.valueOf(key).endsWith("transport-security")) {
                        String prefix = "peer-transport-security".equals(key) ? "peer-" : "";
                        inner.forEach((k, v) -> options.put(prefix + k, written(v)));
                    } else {
                        options.put(String.valueOf(key), written(value));
                    }
                });
            }
        } catch (YAMLException e) {
            throw Failure.of(Failure.Kind.FAILED, path + " on " + host.name() + " is not valid YAML")
                    .why(String.valueOf(e.getMessage()))
                    .help("set etcd_endpoint");
        }
        return options;
    }

    /** Converts a YAML value to a string, treating a key without a value as unset. */
    private static String written(@Nullable Object value) {
        return value == null ? "" : value.toString();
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
        return "/proc/" + process.substring(0, process.indexOf(' ')) + "/root";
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
                .filter(ProcessOptionsReader::isOn)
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
        return absolute(option("data-dir").orElseGet(() -> option("name").orElse("default") + ".etcd"));
    }
}
