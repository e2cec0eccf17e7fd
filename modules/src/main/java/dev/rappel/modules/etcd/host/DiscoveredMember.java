package dev.rappel.modules.etcd.host;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.cluster.OtherEtcdInstances;
import dev.rappel.modules.etcd.cluster.ProcessOptionsReader;
import dev.rappel.modules.etcd.config.ConfigSources;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.config.ParsedPodManifest;
import dev.rappel.modules.etcd.config.UnappliedConfigCheck;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The member as its host shows it.
 *
 * @param unit the unit's full name
 * @param properties what {@code systemctl show} says of it
 * @param texts the files that configure it
 * @param process the member that runs; empty when none does
 * @param programs etcd, etcdctl and etcdutl where they are installed, by these names
 * @param data the folders that may be its data directory
 * @param room the bytes that are free where programs are put, by folder
 * @param fixed the folder of its program, where nothing can be put there
 * @param barred the folder where programs lie ready, where its file system lets none be started
 * @param home the folder in which its program really lies, whatever links lead there; empty where
 *     the program's own name is a link, which then gives way to a new program
 * @param staged the SHA-256 of programs that lie ready, by version and then by name
 * @param arch the machine as {@code uname -m} says it
 * @param node the host's own name
 * @param machine its machine id
 * @param clock its time in seconds since 1970
 * @param isRoot whether it was looked at with root's rights; others do not see all of this
 * @param others what else runs the program of the member, or an earlier one in its place, such as
 *     another unit
 * @param past what was written when the configuration was brought to another minor
 */
public record DiscoveredMember(
        String unit,
        Map<String, String> properties,
        List<FoundText> texts,
        Optional<RunningMember> process,
        Map<String, Program> programs,
        List<DataFolder> data,
        Map<String, Long> room,
        Optional<String> fixed,
        Optional<String> barred,
        Optional<String> home,
        Map<String, Map<String, String>> staged,
        String arch,
        String node,
        String machine,
        double clock,
        boolean isRoot,
        List<String> others,
        List<Past> past) {

    /** A property of the host's systemd itself: what {@code is-system-running} says. */
    static final String SYSTEM = "system";

    /** Not systemd's own either: who goes down with the unit, as {@code dependents} prints it. */
    static final String DEPENDENTS = "dependents";

    /** Nor this: where else etcd runs, as {@code etcd_elsewhere} prints it. */
    static final String ELSEWHERE = "elsewhere";

    /** Nor this: where etcdutl can be installed, if the host has nothing of that name. */
    static final String MISSING_ETCDUTL = "missing_etcdutl";

    private static final Supervisor UNIT = new SystemdUnit();
    private static final Supervisor POD = new StaticPod();

    /** The purpose of a file for the member. */
    public enum Role {
        UNIT,
        ENVIRONMENT,
        CONFIG,
        /** The static pod that runs the member, as it will be after the next start. */
        MANIFEST,
        /**
         * An authority's certificates: etcd reads them when it starts, its own at each greeting.
         */
        TRUSTED,
        /** A script that starts the member, or what such a one reads; its text is not needed. */
        SCRIPT,
        /** A name by which the member is told one of the others, whose path is then the text. */
        LINK
    }

    /**
     * One file.
     *
     * @param path where it really lies: what is written there leaves links to it as they are
     * @param text empty for one that is not needed
     * @param mode permission bits in octal
     * @param owner {@code user:group}
     * @param changed when its content last changed, or was put there, in seconds since 1970
     */
    public record FoundText(
            Role role, String path, String text, String mode, String owner, double changed) {
        /** The same file with another text. */
        FoundText with(String now, double when) {
            return new FoundText(role, path, now, mode, owner, when);
        }
    }

    /**
     * The process.
     *
     * @param exe the path of its program; ends in {@code (deleted)} once another one stands there
     * @param sha256 of the program it runs, whatever stands at its path now
     * @param version that program's version; empty when it does not say
     * @param environment those of its variables that configure it
     * @param common those that systemd gives to all that it starts; only known where drop-ins may
     *     have been deleted since the process was started
     * @param folder what relative paths are relative to
     * @param owner its user and group by their numbers, {@code 0:0}
     * @param started in seconds since 1970
     */
    public record RunningMember(
            long pid,
            String exe,
            String sha256,
            Optional<VersionNumber> version,
            List<String> command,
            List<String> environment,
            Optional<List<String>> common,
            String folder,
            String owner,
            double started) {

        /** The folder of its data, as its configuration has it, whatever its unit says. */
        private String dataDir(MemberConfig config) {
            Map<String, String> told = ProcessOptionsReader.of(command, environment);
            Function<String, Optional<String>> option =
                    config.configFile().isPresent()
                            ? config::value
                            : name -> Optional.ofNullable(told.get(name));
            return dataDir(option);
        }

        /** The same of options that it may be started with next. */
        String dataDir(Function<String, Optional<String>> option) {
            String path =
                    option.apply("data-dir")
                            .filter(p -> !p.isEmpty())
                            .orElseGet(() -> option.apply("name").orElse("default") + ".etcd");
            return absolute(path);
        }

        /** The absolute path of a file or a folder in its configuration. */
        String absolute(String path) {
            return path.startsWith("/") ? path : folder + "/" + path;
        }
    }

    /**
     * A file that was written for another minor.
     *
     * @param minor the one that the configuration was for before, such as {@code 3.7}
     * @param to the one that it was written for then; empty in notes of early releases
     * @param sha256 of what was written
     * @param before what stood there; empty where there was no such file
     */
    public record Past(
            String minor,
            Optional<MinorVersion> to,
            String path,
            String sha256,
            Optional<String> before) {}

    /**
     * A program on the disk.
     *
     * @param kept earlier versions of it that lie beside it, as {@code etcd.3.7.1}
     * @param link the link on the way to it that is turned to switch versions; empty for none
     */
    public record Program(
            String path,
            String sha256,
            Optional<VersionNumber> version,
            List<VersionNumber> kept,
            Optional<VersionLink> link) {
        public Program {
            kept = List.copyOf(kept);
        }

        /** One that no link leads to. */
        public Program(
                String path,
                String sha256,
                Optional<VersionNumber> version,
                List<VersionNumber> kept) {
            this(path, sha256, version, kept, Optional.empty());
        }

        Program behind(VersionLink found) {
            return new Program(path, sha256, version, kept, Optional.of(found));
        }

        boolean isOf(MinorVersion minor) {
            return version.map(MinorVersion::of).filter(minor::equals).isPresent();
        }

        /** The path of another version beside the installed one. */
        String beside(String version) {
            return path + "." + version;
        }
    }

    /**
     * A data directory.
     *
     * @param snapshot the name of the newest raft snapshot, {@code term-index.snap}; empty for none
     * @param snapshotTime when it was written, in seconds since 1970; 0 for none
     * @param dbBytes the size of the database
     * @param freeBytes what is free on its file system
     * @param isOpen whether the running member has its database there
     */
    public record DataFolder(
            String path,
            String snapshot,
            double snapshotTime,
            long dbBytes,
            long freeBytes,
            boolean isOpen) {
        /** The raft index of the newest snapshot; 0 for none. */
        public long snapshotIndex() {
            return snapshot.isEmpty()
                    ? 0
                    : Long.parseUnsignedLong(
                            snapshot.substring(
                                    snapshot.indexOf('-') + 1,
                                    snapshot.length() - ".snap".length()),
                            16);
        }
    }

    public DiscoveredMember {
        properties = Map.copyOf(properties);
        texts = List.copyOf(texts);
        programs = Map.copyOf(programs);
        data = List.copyOf(data);
        room = Map.copyOf(room);
        staged = Map.copyOf(staged);
        others = List.copyOf(others);
        past = List.copyOf(past);
    }

    /** The program that runs it. */
    Supervisor supervisor() {
        return isPod() ? POD : UNIT;
    }

    /** Whether a kubelet runs it. */
    public boolean isPod() {
        return texts.stream().anyMatch(text -> text.role() == Role.MANIFEST);
    }

    /** One of systemd's properties; empty text where it is not known. */
    public String property(String name) {
        return properties.getOrDefault(name, "");
    }

    /** The etcd on the host outside the unit. */
    OtherEtcdInstances elsewhere() {
        return OtherEtcdInstances.parse(property(ELSEWHERE));
    }

    /** Whether systemd has such a unit at all. */
    public boolean isUnit() {
        return property("LoadState").equals("loaded");
    }

    /** Whether the member runs and has said that it serves. */
    public boolean isWell() {
        return process.isPresent()
                && property("ActiveState").equals("active")
                && property("SubState").equals("running");
    }

    boolean startsWithHost() {
        return property("UnitFileState").startsWith("enabled");
    }

    /** Whether it starts now, or will without anybody's doing, as while its host boots. */
    boolean isComing() {
        boolean job = !property("Job").isEmpty() && !property("Job").equals("0");
        boolean boots = property(SYSTEM).matches("initializing|starting") && startsWithHost();
        return job || boots || property("ActiveState").equals("activating");
    }

    /** The version that would run after a restart; empty when no program says one. */
    public Optional<VersionNumber> installed() {
        return Optional.ofNullable(programs.get("etcd")).flatMap(Program::version);
    }

    /**
     * The configuration as it stands on the disk, read as that of some minor.
     *
     * @param minor the version that it is written for
     */
    public MemberConfig config(MinorVersion minor) {
        return MemberConfig.of(
                new ConfigSources(
                        unit,
                        files(Role.UNIT),
                        files(Role.ENVIRONMENT),
                        byPath(Role.CONFIG),
                        process.map(p ->
                                new ConfigSources.Running(
                                        p.command(), variables(p), p.folder(), p.owner())),
                        specifiers(),
                        byPath(Role.LINK),
                        scripts(),
                        manifest()),
                minor);
    }

    /** An option's value for the installed version; empty where it has none. */
    public Optional<String> option(String name) {
        return installed()
                .map(MinorVersion::of)
                .map(this::config)
                .flatMap((MemberConfig config) -> config.value(name))
                .filter(value -> !value.isEmpty());
    }

    /** The manifest by which a kubelet runs it; empty where a unit does. */
    Optional<ParsedPodManifest> manifest() {
        return texts.stream()
                .filter(text -> text.role() == Role.MANIFEST)
                .findFirst()
                .map(text -> ParsedPodManifest.of(text.path(), text.text()));
    }

    /**
     * The variables of the process that count. Once a file has changed since it was started, those
     * that stand or stood in a file are of no use any more.
     */
    private List<String> variables(RunningMember running) {
        if (!isOlderThanFiles()) {
            return running.environment();
        }
        List<String> written =
                Stream.concat(
                                texts.stream().map(FoundText::text),
                                past.stream().flatMap(p -> p.before().stream()))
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
     * The data directory of the process, or the one that the configuration names where none runs;
     * empty when it is none of those found.
     */
    public Optional<DataFolder> dataFolder(MemberConfig config) {
        Optional<String> named =
                process.map(p -> p.dataDir(config)).or(() -> config.value("data-dir"));
        if (named.isEmpty()) {
            return data.size() == 1 ? Optional.of(data.getFirst()) : Optional.empty();
        }
        return dataFolder(named.get());
    }

    /** The data folder that was found at a path. */
    Optional<DataFolder> dataFolder(String named) {
        String path = named.replaceAll("/+$", "");
        return data.stream().filter(d -> d.path().replaceAll("/+$", "").equals(path)).findFirst();
    }

    /** Whether the process runs another program than the one on the disk. */
    public boolean runsOldProgram() {
        Program disk = programs.get("etcd");
        return disk != null && process.isPresent() && !disk.sha256().equals(process.get().sha256());
    }

    /**
     * Whether what was configured for another minor was kept, to come back with it.
     *
     * @param now the one that it is configured for
     */
    public boolean isKeptFor(MinorVersion minor, MinorVersion now) {
        return !PreviousMinorConfig.written(this, now, minor).isEmpty();
    }

    /** The files that changed after the process was started, which has not read them since. */
    List<String> newer() {
        return process.stream()
                .flatMap(p -> texts.stream().filter(t -> t.changed() > p.started()))
                .map(FoundText::path)
                .distinct()
                .toList();
    }

    /** The scripts that start it, and what they read. */
    List<String> scripts() {
        return texts.stream().filter(t -> t.role() == Role.SCRIPT).map(FoundText::path).toList();
    }

    /** Whether the process was started before its configuration last changed. */
    public boolean runsOldConfig() {
        return isOlderThanFiles() || hasLeftovers();
    }

    private boolean hasLeftovers() {
        Optional<String> program = Optional.ofNullable(programs.get("etcd")).map(Program::path);
        return process.flatMap(RunningMember::common)
                .flatMap(common ->
                        RestartHindrances.minor(this)
                                .map(this::config)
                                // A script may be called etcd, too.
                                .filter(config ->
                                        program.filter(config.program()::equals).isPresent())
                                .filter(config -> UnappliedConfigCheck.in(config, common)))
                .isPresent();
    }

    private boolean isOlderThanFiles() {
        return process.isPresent()
                && (property("NeedDaemonReload").equals("yes")
                        || texts.stream().anyMatch(t -> t.changed() > process.get().started()));
    }

    /** Returns this member as it will be once it is stopped. */
    DiscoveredMember stopped() {
        Map<String, String> inactive = new HashMap<>(properties);
        inactive.putAll(Map.of("ActiveState", "inactive", "SubState", "dead", "MainPID", "0"));
        return new DiscoveredMember(
                unit,
                inactive,
                texts,
                Optional.empty(),
                programs,
                data,
                room,
                fixed,
                barred,
                home,
                staged,
                arch,
                node,
                machine,
                clock,
                isRoot,
                others,
                past);
    }

    /** The same with other files: as it will be. */
    DiscoveredMember withTexts(List<FoundText> now) {
        return new DiscoveredMember(
                unit,
                properties,
                now,
                process,
                programs,
                data,
                room,
                fixed,
                barred,
                home,
                staged,
                arch,
                node,
                machine,
                clock,
                isRoot,
                others,
                past);
    }

    /** The same with other programs: as it will be. */
    DiscoveredMember withPrograms(
            Map<String, Program> now, Map<String, Map<String, String>> ready) {
        return new DiscoveredMember(
                unit,
                properties,
                texts,
                process,
                now,
                data,
                room,
                fixed,
                barred,
                home,
                ready,
                arch,
                node,
                machine,
                clock,
                isRoot,
                others,
                past);
    }
}
