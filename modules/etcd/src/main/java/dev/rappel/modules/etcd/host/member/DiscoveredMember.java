package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.etcd.cluster.EtcdContainer;
import dev.rappel.modules.etcd.cluster.OtherEtcdInstances;
import dev.rappel.modules.etcd.cluster.ProcessOptionsReader;
import dev.rappel.modules.etcd.config.BootstrapFile;
import dev.rappel.modules.etcd.config.ConfigSources;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.config.ParsedPodManifest;
import dev.rappel.modules.etcd.config.UnappliedConfigCheck;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a member as discovered on its host.
 *
 * @param unit the full unit name
 * @param properties the output of {@code systemctl show}
 * @param texts its configuration files
 * @param process the etcd process; empty if none is running
 * @param binaries the installed etcd, etcdctl and etcdutl, by name
 * @param data the candidates for its data directory
 * @param freeBytes the free bytes in the install and staging directories, by path
 * @param readOnlyDirectory the directory of the etcd binary, if it is not writable
 * @param noexecDirectory the staging directory, if it is mounted noexec
 * @param home the directory of the etcd binary with symlinks resolved; empty if the binary itself
 *     is a symlink, which an install then replaces
 * @param staged the SHA-256 of the staged binaries, by version and name
 * @param arch the output of {@code uname -m}
 * @param node the hostname
 * @param machine the machine ID
 * @param clock the host's time in seconds since the epoch
 * @param isRoot whether discovery ran as root; other users get incomplete results
 * @param others other units or processes that run the member's binary or a backup of it
 * @param past the files written by earlier configuration translations
 */
public record DiscoveredMember(
        String unit,
        Map<String, String> properties,
        List<FoundText> texts,
        Optional<RunningMember> process,
        Map<String, Binary> binaries,
        List<DataDirectory> data,
        Map<String, Long> freeBytes,
        Optional<String> readOnlyDirectory,
        Optional<String> noexecDirectory,
        Optional<String> home,
        Map<String, Map<String, String>> staged,
        String arch,
        String node,
        String machine,
        double clock,
        boolean isRoot,
        List<String> others,
        List<TranslatedFile> past) {

    /** Synthetic property: the output of {@code systemctl is-system-running}. */
    static final String SYSTEM = "system";

    /** Synthetic property: the units that stop with this one, as printed by {@code dependents}. */
    public static final String DEPENDENTS = "dependents";

    /** Synthetic property: the etcd instances that run outside the unit, as printed by {@code etcd_elsewhere}. */
    static final String ELSEWHERE = "elsewhere";

    /** Synthetic property: where to install etcdutl, if the host has none. */
    public static final String MISSING_ETCDUTL = "missing_etcdutl";

    /** Synthetic property: the description of its container, for {@link EtcdContainer#parse}. */
    static final String CONTAINER = "container";

    /** Synthetic property: what starts etcd in a stopped container, unless etcd itself is the entrypoint. */
    static final String ENTRYPOINT = "entrypoint";

    /** Synthetic property: a line {@code NAME=DIRECTORY} for each volume of the container engine. */
    static final String VOLUMES = "volumes";

    /** Synthetic property: the directory for the manifest of a stopped static pod, on a node without a member. */
    public static final String PARKING = "parking";

    static final String STOPPED_COMMAND = "stopped_command";
    static final String STOPPED_ENVIRONMENT = "stopped_environment";

    /** The purpose of a file for the member. */
    public enum Role {
        UNIT,
        ENVIRONMENT,
        CONFIG,
        /** The static pod manifest that the next start will use. */
        MANIFEST,
        /**
         * A CA bundle. etcd reads it only at startup, whereas it reloads its own certificate for
         * each handshake.
         */
        TRUSTED,
        /**
         * A wrapper script that starts the member, or a file that it reads. The content is
         * fetched only if it starts a container, or the member is stopped.
         */
        SCRIPT,
        /** A file that the container engine reads, such as an env file. */
        CONTAINER_INPUT,
        /** A symlink or relative name for another file; the text is that file's real path. */
        LINK
    }

    /**
     * A file that the member's startup depends on.
     *
     * @param path the real path, so that writing to it preserves symlinks
     * @param text the content; empty if it is not fetched
     * @param mode permission bits in octal
     * @param owner {@code user:group}
     * @param changed when it was last modified or replaced, in seconds since the epoch
     */
    public record FoundText(Role role, String path, String text, String mode, String owner, double changed) {
        /** Whether a process that was started at this time has missed a change that matters to it. */
        boolean isNewerThan(double started) {
            return changed > started && BootstrapFile.parse(text).isEmpty();
        }

        /** Returns a copy with new content and modification time. */
        public FoundText with(String now, double when) {
            return new FoundText(role, path, now, mode, owner, when);
        }
    }

    /**
     * A running etcd process.
     *
     * @param exe the path of its binary; ends in {@code (deleted)} once the file has been replaced
     * @param sha256 the digest of the running binary, even if the file has been replaced
     * @param version the version of that binary; empty if it reports none
     * @param environment the environment variables that configure it
     * @param common the variables that systemd passes to every unit; only present if drop-ins may
     *     have been deleted since the process started
     * @param workingDirectory the working directory
     * @param owner the numeric user and group, such as {@code 0:0}
     * @param started the start time in seconds since the epoch
     */
    public record RunningMember(
            long pid,
            String exe,
            String sha256,
            Optional<VersionNumber> version,
            List<String> command,
            List<String> environment,
            Optional<List<String>> common,
            String workingDirectory,
            String owner,
            double started) {

        /**
         * Returns the data directory that the process was started with, even if its unit has
         * changed since.
         */
        private String dataDir(MemberConfig config) {
            Map<String, String> processOptions = ProcessOptionsReader.of(command, environment);
            Function<String, Optional<String>> option = config.configFile().isPresent()
                    ? config::value
                    : name -> Optional.ofNullable(processOptions.get(name));
            return dataDir(option);
        }

        /** Returns the data directory that these options select. */
        public String dataDir(Function<String, Optional<String>> option) {
            String path = option.apply("data-dir")
                    .filter(p -> !p.isEmpty())
                    .orElseGet(() -> option.apply("name").orElse("default") + ".etcd");
            return absolute(path);
        }

        RunningMember withSha256(String other) {
            return new RunningMember(
                    pid, exe, other, version, command, environment, common, workingDirectory, owner, started);
        }

        /** Resolves a path against the working directory of the process. */
        public String absolute(String path) {
            return path.startsWith("/") ? path : workingDirectory + "/" + path;
        }
    }

    /**
     * A file written by a configuration translation.
     *
     * @param minor the source minor version, such as {@code 3.7}
     * @param to the target minor version; empty in records written by early Rappel releases
     * @param sha256 the digest of the translated content
     * @param before the previous content; empty if the file did not exist, or if it is lost
     * @param lost whether the backup is missing or differs from the original
     */
    public record TranslatedFile(
            String minor,
            Optional<MinorVersion> to,
            String path,
            String sha256,
            Optional<String> before,
            boolean lost) {}

    /**
     * An installed binary.
     *
     * @param kept the versions backed up next to it, such as {@code etcd.3.7.1}
     * @param link the symlink in its path that selects the version, if any
     */
    public record Binary(
            String path,
            String sha256,
            Optional<VersionNumber> version,
            List<VersionNumber> kept,
            Optional<VersionLink> link) {
        public Binary {
            kept = List.copyOf(kept);
        }

        /** Creates a binary without a version link. */
        public Binary(String path, String sha256, Optional<VersionNumber> version, List<VersionNumber> kept) {
            this(path, sha256, version, kept, Optional.empty());
        }

        Binary withVersionLink(VersionLink found) {
            return new Binary(path, sha256, version, kept, Optional.of(found));
        }

        public boolean isOf(MinorVersion minor) {
            return version.map(MinorVersion::of).filter(minor::equals).isPresent();
        }

        /** Returns the path of the backup of another version. */
        public String versionedPath(String version) {
            return path + "." + version;
        }
    }

    /**
     * A data directory.
     *
     * @param snapshot the name of the newest raft snapshot, {@code term-index.snap}; empty if there
     *     is none
     * @param snapshotTime when it was written, in seconds since the epoch; 0 if there is none
     * @param dbBytes the size of the database
     * @param freeBytes the free space on its file system
     * @param isOpen whether the running member uses this database
     */
    public record DataDirectory(
            String path, String snapshot, double snapshotTime, long dbBytes, long freeBytes, boolean isOpen) {
        /** The raft index of the newest snapshot; 0 for none. */
        public long snapshotIndex() {
            return snapshot.isEmpty()
                    ? 0
                    : Long.parseUnsignedLong(
                            snapshot.substring(snapshot.indexOf('-') + 1, snapshot.length() - ".snap".length()), 16);
        }
    }

    public DiscoveredMember {
        properties = Map.copyOf(properties);
        texts = List.copyOf(texts);
        // Sorted, because acts follow the order of these two maps.
        binaries = Collections.unmodifiableMap(new TreeMap<>(binaries));
        staged = Collections.unmodifiableMap(new TreeMap<>(staged));
        data = List.copyOf(data);
        freeBytes = Map.copyOf(freeBytes);
        others = List.copyOf(others);
        past = List.copyOf(past);
    }

    public Supervisor supervisor() {
        return container()
                .<Supervisor>map(container -> container.lifecycle() == MemberContainer.Lifecycle.STANDALONE
                        ? new StandaloneContainer(
                                container.current().engine(),
                                container.current().name())
                        : Supervisor.CONTAINER_UNIT)
                .orElse(isPod() ? Supervisor.POD : Supervisor.UNIT);
    }

    /** Returns what a plan calls the member: its unit or manifest, or its container if it has neither. */
    public String displayName() {
        return supervisor() instanceof StandaloneContainer standalone ? "container " + standalone.container() : unit;
    }

    /** Returns the unit whose {@code User=} etcd runs as; empty for a static pod or a container. */
    public String accountUnit() {
        return isPod() || !property(CONTAINER).isEmpty() ? "" : unit;
    }

    /** Whether the member is a static pod. */
    public boolean isPod() {
        return texts.stream().anyMatch(text -> text.role() == Role.MANIFEST);
    }

    /** Returns a systemd property, or an empty string if it is unknown. */
    public String property(String name) {
        return properties.getOrDefault(name, "");
    }

    /** Returns the etcd instances on the host that run outside the unit. */
    public OtherEtcdInstances otherInstances() {
        return OtherEtcdInstances.parse(property(ELSEWHERE));
    }

    /** Whether systemd has loaded the unit. */
    public boolean isUnit() {
        return property("LoadState").equals("loaded");
    }

    /** Whether the process is running and systemd reports the unit as active. */
    public boolean isRunning() {
        return process.isPresent()
                && property("ActiveState").equals("active")
                // A unit that starts a detached container has no process of its own.
                && (property("SubState").equals("running")
                        || !property(CONTAINER).isEmpty());
    }

    public boolean startsWithHost() {
        return property("UnitFileState").startsWith("enabled");
    }

    /** Whether the unit is starting or will start by itself, for example during boot. */
    public boolean isStarting() {
        boolean job = !property("Job").isEmpty() && !property("Job").equals("0");
        boolean boots = property(SYSTEM).matches("initializing|starting") && startsWithHost();
        return job || boots || property("ActiveState").equals("activating");
    }

    /** Returns the version that would run after a restart; empty if it is unknown. */
    public Optional<VersionNumber> installed() {
        return Optional.ofNullable(binaries.get("etcd")).flatMap(Binary::version);
    }

    public Optional<MinorVersion> installedMinor() {
        return installed().map(MinorVersion::of);
    }

    /** Returns the installed minor version; empty if it is unknown or unsupported. */
    public Optional<MinorVersion> supportedMinor() {
        return installedMinor().filter(minor -> ConfigTranslator.supports(minor, minor));
    }

    public Optional<VersionNumber> runningVersion() {
        return process.flatMap(RunningMember::version);
    }

    public Optional<MinorVersion> runningMinor() {
        return runningVersion().map(MinorVersion::of);
    }

    /**
     * Parses the configuration on disk.
     *
     * @param minor the version that it is written for
     */
    public MemberConfig config(MinorVersion minor) {
        return MemberConfig.of(sources(), minor);
    }

    /** Returns the files and the process that its configuration is read from. */
    public ConfigSources sources() {
        boolean contained = !property(CONTAINER).isEmpty();
        Map<String, String> inputs = new HashMap<>(byPath(Role.SCRIPT));
        inputs.putAll(byPath(Role.CONTAINER_INPUT));
        return new ConfigSources(
                unit,
                files(Role.UNIT),
                files(Role.ENVIRONMENT),
                byPath(Role.CONFIG),
                process.map(p -> new ConfigSources.Running(
                                p.command(),
                                contained ? p.environment() : variables(p),
                                p.workingDirectory(),
                                p.owner()))
                        .or(this::stoppedContainer),
                specifiers(),
                byPath(Role.LINK),
                byPath(Role.SCRIPT),
                manifest(),
                contained
                        ? Optional.of(new ConfigSources.Container(inputs, !isOlderThanFiles(), property(ENTRYPOINT)))
                        : Optional.empty());
    }

    /** Returns the member's Docker or Podman container; empty for a static pod, and for a process of the host. */
    public Optional<MemberContainer> container() {
        return EtcdContainer.parse(property(CONTAINER))
                .map(current -> MemberContainer.of(
                        current,
                        !property("Standalone").isEmpty(),
                        sources(),
                        NameValueParser.pairs(property(VOLUMES).lines().toList())));
    }

    /**
     * Returns where the host has a path as the process sees it. That is below the root of the process for a path of a
     * container that is on no mount.
     */
    public String locate(String path) {
        String absolute = process.map(running -> running.absolute(path)).orElse(path);
        return EtcdContainer.parse(property(CONTAINER))
                .flatMap(container -> container
                        .hostPath(absolute)
                        .or(() -> process.map(running -> "/proc/" + running.pid() + "/root" + absolute)))
                .orElse(absolute);
    }

    /** Returns the value of an option, parsed for the installed version; empty if it is not set. */
    public Optional<String> option(String name) {
        return installed()
                .map(MinorVersion::of)
                .map(this::config)
                .flatMap((MemberConfig config) -> config.value(name))
                .filter(value -> !value.isEmpty());
    }

    /**
     * Returns the location on the host of the path in an option. For a static pod or a container it is empty unless the
     * path is on a volume of the host.
     */
    public Optional<String> hostPath(String option) {
        return option(option).flatMap(this::nextHostPath);
    }

    /** Like {@link #hostPath}, for any path that the next process sees. */
    public Optional<String> nextHostPath(String path) {
        Optional<MemberContainer> container = container();
        if (container.isPresent()) {
            return container.get().nextHostPath(path);
        }
        return isPod() ? manifest().flatMap(pod -> pod.hostPath(path)) : Optional.of(path);
    }

    /** Returns the static pod manifest; empty for a systemd unit. */
    public Optional<ParsedPodManifest> manifest() {
        return texts.stream()
                .filter(text -> text.role() == Role.MANIFEST)
                .findFirst()
                .map(text -> ParsedPodManifest.of(text.path(), text.text()));
    }

    /**
     * Returns the process's environment variables that still apply. If a configuration file has changed since the
     * process started, variables that come or came from a file are omitted because they may be stale.
     */
    private List<String> variables(RunningMember running) {
        if (!isOlderThanFiles()) {
            return running.environment();
        }
        List<String> written = Stream.concat(
                        texts.stream().map(FoundText::text), past.stream().flatMap(p -> p.before().stream()))
                .toList();
        return running.environment().stream()
                .filter(v -> written.stream().noneMatch(t -> t.contains(name(v))))
                .toList();
    }

    private static String name(String variable) {
        return variable.substring(0, variable.indexOf('=') + 1);
    }

    private List<ConfigSources.TextFile> files(Role role) {
        return texts.stream()
                .filter(t -> t.role() == role)
                .map(t -> new ConfigSources.TextFile(t.path(), t.text()))
                .toList();
    }

    private Map<String, String> byPath(Role role) {
        return texts.stream()
                .filter(t -> t.role() == role)
                .collect(Collectors.toMap(FoundText::path, FoundText::text, (_, last) -> last));
    }

    private Map<String, String> specifiers() {
        String name = unit.endsWith(".service") ? unit.substring(0, unit.length() - 8) : unit;
        int at = name.indexOf('@');
        return Map.of(
                "H",
                node,
                "l",
                node.contains(".") ? node.substring(0, node.indexOf('.')) : node,
                "m",
                machine,
                "n",
                unit,
                "N",
                name,
                "p",
                at < 0 ? name : name.substring(0, at),
                "i",
                at < 0 ? "" : name.substring(at + 1),
                "h",
                "/root",
                "%",
                "%");
    }

    /**
     * Returns the data directory of the process, or the configured one if the member is stopped;
     * empty if discovery did not find it.
     */
    public Optional<DataDirectory> dataDirectory(MemberConfig config) {
        Optional<String> named = process.map(p -> p.dataDir(config)).or(() -> config.value("data-dir"));
        if (named.isEmpty()) {
            return data.size() == 1 ? Optional.of(data.getFirst()) : Optional.empty();
        }
        return dataDirectory(named.get());
    }

    /** Returns the discovered data directory at a path. */
    public Optional<DataDirectory> dataDirectory(String named) {
        String path = (property(CONTAINER).isEmpty() ? named : locate(named)).replaceAll("/+$", "");
        return data.stream()
                .filter(d -> d.path().replaceAll("/+$", "").equals(path))
                .findFirst();
    }

    /** Whether the binary or the configuration has changed since the process started. */
    public boolean hasPendingRestart() {
        return runsOldBinary() || runsOldConfig();
    }

    /** Whether the running binary differs from the installed one. */
    public boolean runsOldBinary() {
        Binary disk = binaries.get("etcd");
        return disk != null
                && process.isPresent()
                && !disk.sha256().equals(process.get().sha256());
    }

    /**
     * Whether the configuration for {@code minor} was saved and can be restored.
     *
     * @param now the minor version that the member is currently configured for
     */
    public boolean isKeptFor(MinorVersion minor, MinorVersion now) {
        return !PreviousMinorConfig.written(this, now, minor).isEmpty();
    }

    /** Returns the files that changed after the process started. */
    public List<String> newer() {
        return process.stream()
                .flatMap(p -> texts.stream().filter(t -> t.isNewerThan(p.started())))
                .map(FoundText::path)
                .distinct()
                .toList();
    }

    /** Returns the wrapper script whose inputs are not all known, so that a change of them may go unnoticed. */
    public Optional<String> opaqueScript() {
        return scripts().stream()
                .findFirst()
                .filter(_ -> container().flatMap(MemberContainer::next).isEmpty());
    }

    /** Returns the wrapper scripts that start the member, and the files that they read. */
    public List<String> scripts() {
        return texts.stream()
                .filter(t -> t.role() == Role.SCRIPT)
                .map(FoundText::path)
                .toList();
    }

    /** Whether the process was started before its configuration last changed. */
    public boolean runsOldConfig() {
        return isOlderThanFiles() || hasRemovedSettings();
    }

    private boolean hasRemovedSettings() {
        Optional<String> binary = Optional.ofNullable(binaries.get("etcd")).map(Binary::path);
        return process.flatMap(RunningMember::common)
                .flatMap(common -> supportedMinor()
                        .map(this::config)
                        // A wrapper script may also be named etcd.
                        .filter(config ->
                                binary.filter(config.executable()::equals).isPresent())
                        .filter(config -> UnappliedConfigCheck.in(config, common)))
                .isPresent();
    }

    private boolean isOlderThanFiles() {
        return process.isPresent()
                && (property("NeedDaemonReload").equals("yes")
                        || texts.stream()
                                .anyMatch(t -> t.isNewerThan(process.get().started())));
    }

    /** Returns this member as it will be once it is stopped. */
    public DiscoveredMember stopped() {
        Map<String, String> inactive = new HashMap<>(properties);
        inactive.putAll(Map.of("ActiveState", "inactive", "SubState", "dead", "MainPID", "0"));
        return with(inactive, texts, Optional.empty(), binaries, staged);
    }

    DiscoveredMember withProcess(Optional<RunningMember> other) {
        return with(properties, texts, other, binaries, staged);
    }

    private DiscoveredMember with(
            Map<String, String> newProperties,
            List<FoundText> newTexts,
            Optional<RunningMember> newProcess,
            Map<String, Binary> newBinaries,
            Map<String, Map<String, String>> newStaged) {
        return new DiscoveredMember(
                unit,
                newProperties,
                newTexts,
                newProcess,
                newBinaries,
                data,
                freeBytes,
                readOnlyDirectory,
                noexecDirectory,
                home,
                newStaged,
                arch,
                node,
                machine,
                clock,
                isRoot,
                others,
                past);
    }

    /** Returns a copy with other configuration files, for planning. */
    public DiscoveredMember withTexts(List<FoundText> now) {
        return with(properties, now, process, binaries, staged);
    }

    /** Returns a copy with other installed and staged binaries, for planning. */
    public DiscoveredMember withBinaries(Map<String, Binary> now, Map<String, Map<String, String>> newStaged) {
        return with(properties, texts, process, now, newStaged);
    }

    /** Returns how the engine will start a container that exists, but is stopped. */
    private Optional<ConfigSources.Running> stoppedContainer() {
        return Optional.of(property(STOPPED_COMMAND))
                .filter(command -> !command.isEmpty())
                .map(command -> new ConfigSources.Running(
                        command.lines().toList(),
                        property(STOPPED_ENVIRONMENT).lines().toList(),
                        "/",
                        ""));
    }
}
