package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The binary, options and data that will meet at a member's next start.
 *
 * @param member with the files of that start, and with the process that runs now, even if a task stops it first
 * @param version empty if unknown
 * @param uncertain the inputs that tasks before the start may change
 * @param lastSeen where a member that is stopped had its data earlier in the run
 * @param peerUrls those that the start puts into the member list; empty if it keeps them
 */
public record MemberStart(
        Occasion occasion,
        Member member,
        MemberConfig config,
        Optional<VersionNumber> version,
        Set<Trait> traits,
        Map<StartInput, StartInput.Certainty> uncertain,
        Optional<Directories> lastSeen,
        List<String> peerUrls) {

    /** What the caller knows about a start. */
    public enum Trait {
        /** An etcd module starts the member, and refuses what is only a risk too. */
        STRICT,
        /** The playbook allows an outage, so it may replace the cluster on purpose. */
        OUTAGE_ALLOWED,
        /** The same task starts other hosts too. */
        WITH_PEERS,
        /** The member was part of a quorum when the playbook interrupted it. */
        WAS_SERVING,
        ASSUME_MOUNTED,
        KEEPS_AUTHENTICATION,
        /** The binary is not installed yet, so it cannot be run. */
        NEW_BINARY,
        /** The binary is the one that ran before a version change. */
        PUT_BACK,
        ANY_PATCH,
        /** The playbook has the task {@code etcd.preflight}, which judges the releases. */
        HAS_PREFLIGHT,
        /** A task before the start edits {@code /etc/fstab} or a mount unit. */
        MOUNTS_EDITED,
        /** A plan has only read the text of an earlier command. It leaves a fault that costs no data to the run. */
        AFTER_COMMAND
    }

    /**
     * A data directory and its WAL directory, as paths of the host.
     *
     * @param wal empty if it is unknown
     */
    public record Directories(String data, String wal) {}

    /** Describes a start with the files that the member has. */
    public static MemberStart of(Occasion occasion, Member member) {
        return of(occasion, member, member.installed());
    }

    static MemberStart of(Occasion occasion, Member member, Optional<VersionNumber> version) {
        MinorVersion minor =
                version.map(MinorVersion::of).or(member::runningMinor).orElse(EtcdVersions.FALLBACK);
        return of(occasion, member, member.config(minor), version);
    }

    private static MemberStart of(
            Occasion occasion, Member member, MemberConfig config, Optional<VersionNumber> version) {
        return new MemberStart(occasion, member, config, version, Set.of(), Map.of(), Optional.empty(), List.of());
    }

    /** Describes the start into another minor version, before the options are translated. */
    public static MemberStart ofPreflight(Member member, MinorVersion to) {
        MemberConfig config =
                member.config(member.runningMinor().or(member::installedMinor).orElse(to));
        return of(Occasion.PREFLIGHT, member, config, VersionNumber.parse(to.toString()))
                .with(Trait.STRICT)
                .with(Trait.NEW_BINARY);
    }

    public static MemberStart ofRestore(Member member, boolean hasPeers) {
        return of(Occasion.RESTORE, member).with(Trait.STRICT).with(Trait.WITH_PEERS, hasPeers);
    }

    /** Describes the first start of a member whose binary and files are not on its host yet. */
    public static MemberStart ofNewMember(Member host, MemberConfig config, MinorVersion minor) {
        return of(Occasion.NEW_MEMBER, host, config, VersionNumber.parse(minor.toString()))
                .with(Trait.STRICT)
                .with(Trait.NEW_BINARY)
                .withUncertain(Map.of(StartInput.FILES, StartInput.Certainty.UNKNOWN));
    }

    /** Returns this start for a member whose kept binary, and the options that go with it, are put back first. */
    public MemberStart withKeptVersion() {
        return with(Trait.NEW_BINARY).withUncertain(Map.of(StartInput.BINARY, StartInput.Certainty.UNKNOWN));
    }

    /** See {@link FileImpact#needsRestart}. */
    public boolean loads(Act act) {
        return new FileImpact(act, this).needsRestart();
    }

    public MemberStart with(Trait trait) {
        return with(trait, true);
    }

    public MemberStart with(Trait trait, boolean applies) {
        Set<Trait> all = Stream.concat(traits.stream(), Stream.of(trait).filter(_ -> applies))
                .collect(Collectors.toUnmodifiableSet());
        return new MemberStart(occasion, member, config, version, all, uncertain, lastSeen, peerUrls);
    }

    public MemberStart withPeerUrls(List<String> urls) {
        return new MemberStart(occasion, member, config, version, traits, uncertain, lastSeen, urls);
    }

    public MemberStart withLastSeen(Optional<Directories> directories) {
        return new MemberStart(occasion, member, config, version, traits, uncertain, directories, peerUrls);
    }

    MemberStart withUncertain(Map<StartInput, StartInput.Certainty> inputs) {
        return new MemberStart(occasion, member, config, version, traits, Map.copyOf(inputs), lastSeen, peerUrls);
    }

    MemberStart withMember(Member other, MemberConfig options) {
        return new MemberStart(occasion, other, options, version, traits, uncertain, lastSeen, peerUrls);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    StartInput.Certainty certaintyOf(Stream<StartInput> inputs) {
        return inputs.flatMap(input ->
                        input == StartInput.OPTIONS && member.whyMisread().isPresent()
                                ? Stream.of(StartInput.Certainty.UNKNOWN)
                                : Stream.ofNullable(uncertain.get(input)))
                .max(Comparator.naturalOrder())
                .orElse(StartInput.Certainty.KNOWN);
    }

    /** Returns why some checks cannot be made for this installation. */
    public Optional<String> whyIncomplete() {
        if (!member.host().isRoot()) {
            return Optional.of("only root can read its files; add `become: true`");
        } else if (member.whyMisread().isPresent()) {
            return member.whyMisread();
        } else if (certaintyOf(Stream.of(StartInput.OPTIONS, StartInput.BINARY)) == StartInput.Certainty.UNKNOWN) {
            return Optional.empty();
        } else if (config.parseError().isPresent()) {
            return config.wrapper() ? Optional.of(config.executable() + " sets its options") : config.parseError();
        } else if (directories().filter(next -> !next.wal().isEmpty()).isEmpty()) {
            return Optional.of("its data or WAL directory is unknown");
        }
        return minor().isEmpty() ? Optional.of("its version is unknown or unsupported") : Optional.empty();
    }

    boolean hasProcess() {
        return member.process().isPresent();
    }

    /** Whether the process that serves now was started with the same binary and options. */
    boolean isUnchanged() {
        return member.isRunning() && !member.hasPendingRestart() && !has(Trait.NEW_BINARY);
    }

    /** Returns the minor version that starts; empty if it is unknown or unsupported. */
    Optional<MinorVersion> minor() {
        return version.map(MinorVersion::of).filter(minor -> ConfigTranslator.supports(minor, minor));
    }

    /** Returns the value of an option; empty if it is not set, or only systemd can expand it. */
    Optional<String> option(String name) {
        return config.value(name).filter(value -> !value.isEmpty() && ConfigSetting.isLiteral(value));
    }

    boolean usesTls(String urlsOption) {
        return config.value(urlsOption)
                .filter(urls -> urls.contains("https://"))
                .isPresent();
    }

    UnitSettings unit() {
        return new UnitSettings(config.source().unitFiles(), config.source().specifiers());
    }

    List<String> environmentFiles() {
        return unit().list("Service", "EnvironmentFile").stream()
                .map(path -> path.replaceFirst("^-", ""))
                .toList();
    }

    /** Returns where the host has the file that an option names; empty if that is unknown. */
    Optional<String> file(String name) {
        return option(name)
                .flatMap(path -> hasProcess() && member.deployment() instanceof Deployment.Container
                        ? Optional.of(member.locate(path))
                        : onHost(path));
    }

    /** Returns the directories that the options select; empty if they cannot be determined. */
    public Optional<Directories> directories() {
        // A wrapper script may set what its readable options do not.
        Optional<String> data = config.value("data-dir")
                .filter(path -> !path.isEmpty())
                .or(() -> Optional.of(EtcdOptions.defaultDataDir(config.value("name")))
                        .filter(_ -> config.parseError().isEmpty() && !awaitsGeneratedFile()));
        return data.flatMap(path -> onHost(path)
                .map(directory -> new Directories(
                        directory,
                        onHost(config.value("wal-dir")
                                        .filter(wal -> !wal.isEmpty())
                                        .orElse(path + "/member/wal"))
                                .orElse(""))));
    }

    /** Whether an environment file is missing that the start itself, or a unit before it, may write. */
    private boolean awaitsGeneratedFile() {
        boolean prepares = unit().value("ExecStartPre").isPresent();
        return environmentFiles().stream()
                .filter(path -> prepares || path.startsWith("/run/"))
                .anyMatch(path ->
                        member.files().stream().noneMatch(file -> file.path().equals(path)));
    }

    /** Returns the data directory that the member uses, or has used earlier in the run. */
    Optional<String> previousData() {
        return member.data().stream()
                .filter(DataDirectory::isOpen)
                .map(DataDirectory::path)
                .findFirst()
                .or(() -> member.process()
                        .filter(_ -> member.deployment() instanceof Deployment.Pod)
                        .map(process -> process.options().get("data-dir")))
                .or(() -> lastSeen.map(Directories::data));
    }

    private Optional<String> onHost(String path) {
        boolean remapped = !hasProcess()
                && Stream.of("RootDirectory", "RootImage", "BindPaths", "BindReadOnlyPaths")
                        .anyMatch(key -> unit().value(key).isPresent());
        String directory = member.process()
                .filter(_ -> unit().value("WorkingDirectory").isEmpty() || config.wrapper())
                .map(EtcdProcess::workingDirectory)
                .or(() -> unit().value("WorkingDirectory"))
                .orElse("/")
                .replaceAll("^[-!]+|/+$", "");
        return Optional.of(path.startsWith("/") ? path : directory + "/" + path)
                .filter(absolute -> !remapped && absolute.startsWith("/") && ConfigSetting.isLiteral(absolute))
                .flatMap(member::nextHostPath);
    }
}
