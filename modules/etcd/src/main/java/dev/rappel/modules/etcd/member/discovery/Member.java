package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.probe.Activity;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.ServiceSettings;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.ContainerDefinition;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.ParsedPodManifest;
import dev.rappel.modules.etcd.format.config.UnappliedConfigCheck;
import dev.rappel.modules.etcd.format.config.UnitCredentials;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.MemberFile.Role;
import dev.rappel.modules.systemd.SystemdTimeSpan;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member as it was discovered on its host, or as a plan will leave it.
 *
 * @param process empty if none is running
 * @param files what its start depends on
 * @param translatedFiles the files written by earlier translations of its configuration
 * @param data the candidates for its data directory
 */
public record Member(
        MemberHost host,
        Deployment deployment,
        Optional<EtcdProcess> process,
        Installation installation,
        List<MemberFile> files,
        List<TranslatedFile> translatedFiles,
        List<DataDirectory> data) {
    public Member {
        files = List.copyOf(files);
        translatedFiles = List.copyOf(translatedFiles);
        data = List.copyOf(data);
    }

    /** Returns the full name of its unit, or what stands for that; see {@link Deployment#name}. */
    public String unit() {
        return deployment.name();
    }

    public Supervisor supervisor() {
        return switch (deployment) {
            case Deployment.Unit _, Deployment.Absent _ -> Supervisor.UNIT;
            case Deployment.Pod _ -> Supervisor.POD;
            case Deployment.Container container when container.unit().isPresent() -> Supervisor.CONTAINER_UNIT;
            case Deployment.Container container ->
                new StandaloneContainer(
                        container.current().engine(), container.current().name());
        };
    }

    /** Returns what a plan calls the member: its unit or manifest, or its container if it has neither. */
    public String displayName() {
        return supervisor() instanceof StandaloneContainer standalone ? "container " + standalone.container() : unit();
    }

    /** Whether the host has a pod, a container or a loaded unit for it. */
    public boolean isDeployed() {
        return !(deployment instanceof Deployment.Absent)
                && deployment.unit().stream().allMatch(unit -> unit.load() == Deployment.Unit.Load.LOADED);
    }

    /** Whether it runs from an image, and so has other paths and users than its host. */
    public boolean isContained() {
        return switch (deployment) {
            case Deployment.Pod _, Deployment.Container _ -> true;
            case Deployment.Unit _, Deployment.Absent _ -> false;
        };
    }

    /** Returns the unit whose {@code User=} etcd runs as; empty for a static pod or a container. */
    public String accountUnit() {
        return isContained() ? "" : unit();
    }

    public ServiceSettings serviceSettings() {
        return deployment.unit().map(Deployment.Unit::settings).orElse(ServiceSettings.NONE);
    }

    /** Returns the active units that stop with it. */
    public List<String> dependents() {
        return deployment.unit().map(Deployment.Unit::dependents).orElse(List.of());
    }

    /** Whether its unit's files differ from what systemd has loaded. */
    public boolean needsReload() {
        return deployment.unit().filter(Deployment.Unit::needsReload).isPresent();
    }

    public Activity activity() {
        return deployment.state().activity();
    }

    /** Whether it has a process, which its supervisor is neither starting nor stopping. */
    public boolean isRunning() {
        return process.isPresent() && (isContained() ? activity().isActive() : activity() == Activity.RUNNING);
    }

    public boolean startsWithHost() {
        return deployment.state().enablement() == Deployment.Enablement.ENABLED;
    }

    /** Whether it is starting or will start by itself, for example during boot. */
    public boolean isStarting() {
        return deployment.state().queued() || activity() == Activity.STARTING;
    }

    /** Returns the binary or image that would run after a restart. */
    public Optional<Artifact> etcd() {
        return Optional.ofNullable(installation.artifacts().get("etcd"));
    }

    /** Returns its installation on the host; empty for an image. */
    public Optional<Installation.Binaries> hostInstallation() {
        return installation instanceof Installation.Binaries binaries ? Optional.of(binaries) : Optional.empty();
    }

    /** Returns its binaries on the host by name; none for an image. */
    public Map<String, Binary> binaries() {
        return hostInstallation().map(Installation.Binaries::artifacts).orElse(Map.of());
    }

    /** Returns the version that would run after a restart; empty if it is unknown. */
    public Optional<VersionNumber> installed() {
        return etcd().flatMap(Artifact::version);
    }

    public Optional<MinorVersion> installedMinor() {
        return installed().map(MinorVersion::of);
    }

    /** Returns the installed minor version; empty if it is unknown or unsupported. */
    public Optional<MinorVersion> supportedMinor() {
        return installedMinor().filter(minor -> ConfigTranslator.supports(minor, minor));
    }

    public Optional<VersionNumber> runningVersion() {
        return process.flatMap(EtcdProcess::version);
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
        MemberConfig config = MemberConfig.of(sources(), minor);
        return whyMisread().map(config::withParseError).orElse(config);
    }

    /** Returns why Rappel's reading of its unit cannot be trusted. */
    public Optional<String> whyMisread() {
        return deployment
                .unit()
                .flatMap(Deployment.Unit::misread)
                .map(directive ->
                        ("Rappel reads %s= of %s differently from systemd. Unless `systemctl daemon-reload` helps, that is"
                                        + " Rappel's fault; write the directive on one line")
                                .formatted(directive, unit()));
    }

    public UnitCredentials credentials() {
        return new UnitCredentials(unit(), new MemberSources(this).unitSettings());
    }

    /** Returns a warning if its latest start has taken longer than its unit allows, which only Rappel's starts may. */
    public Optional<HostProblem> slowStart() {
        Duration took = deployment.unit().map(unit -> unit.run().longestPhase()).orElse(Duration.ZERO);
        return SystemdTimeSpan.parse(serviceSettings().startTimeout())
                .filter(limit -> limit.isPositive() && took.compareTo(limit) > 0)
                .map(_ -> new HostProblem(
                        "its latest start took %s, but TimeoutStartSec is %s, so systemd would end such a start without Rappel"
                                .formatted(
                                        DurationText.print(took.truncatedTo(ChronoUnit.MILLIS)),
                                        serviceSettings().startTimeout()),
                        "raise TimeoutStartSec: systemctl edit " + unit()));
    }

    /** Returns the files and the process that its configuration is read from. */
    public ConfigSources sources() {
        return new MemberSources(this).sources();
    }

    /** Returns the member's Docker or Podman container; empty for a static pod, and for a process of the host. */
    public Optional<MemberContainer> container() {
        return deployment instanceof Deployment.Container container
                ? Optional.of(MemberContainer.of(container, sources()))
                : Optional.empty();
    }

    /**
     * Returns where the host has a path as the process sees it. That is below the root of the process for a path of a
     * container that is on no mount.
     */
    public String locate(String path) {
        String absolute = process.map(running -> running.absolute(path)).orElse(path);
        return deployment instanceof Deployment.Container container
                ? container
                        .current()
                        .hostPath(absolute)
                        .or(() -> process.map(running -> "/proc/" + running.pid() + "/root" + absolute))
                        .orElse(absolute)
                : absolute;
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
        return switch (deployment) {
            case Deployment.Unit _, Deployment.Absent _ ->
                credentials().source(path).or(() -> Optional.of(path));
            case Deployment.Pod _ -> manifest().flatMap(pod -> pod.hostPath(path));
            case Deployment.Container _ -> container().flatMap(container -> container.nextHostPath(path));
        };
    }

    /** Returns the image that its manifest or its unit's files name. */
    public Optional<String> nextImage() {
        return manifest()
                .flatMap(ParsedPodManifest::imageName)
                .or(() -> container().flatMap(MemberContainer::next).map(ContainerDefinition::image));
    }

    public Optional<Deployment.Pod> pod() {
        return deployment instanceof Deployment.Pod pod ? Optional.of(pod) : Optional.empty();
    }

    /** Returns the static pod manifest; empty for a systemd unit. */
    public Optional<ParsedPodManifest> manifest() {
        return files.stream()
                .filter(text -> text.role() == Role.MANIFEST)
                .findFirst()
                .map(text -> ParsedPodManifest.of(text.path(), text.text()));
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
        String path = (deployment instanceof Deployment.Container ? locate(named) : named).replaceAll("/+$", "");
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
        return process.filter(installation::supersedes).isPresent();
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
                .flatMap(p -> files.stream().filter(t -> t.isNewerThan(p.started())))
                .map(MemberFile::path)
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
        return files.stream()
                .filter(t -> t.role() == Role.SCRIPT)
                .map(MemberFile::path)
                .toList();
    }

    /** Whether the process was started before its configuration last changed. */
    public boolean runsOldConfig() {
        return isOlderThanFiles() || hasRemovedSettings();
    }

    private boolean hasRemovedSettings() {
        Optional<String> binary = Optional.ofNullable(binaries().get("etcd")).map(Binary::path);
        return process.flatMap(EtcdProcess::common)
                .flatMap(common -> supportedMinor()
                        .map(this::config)
                        // A wrapper script may also be named etcd.
                        .filter(config ->
                                binary.filter(config.executable()::equals).isPresent())
                        .filter(config -> UnappliedConfigCheck.in(config, common)))
                .isPresent();
    }

    boolean isOlderThanFiles() {
        return process.isPresent()
                && (needsReload()
                        || files.stream()
                                .anyMatch(t -> t.isNewerThan(process.get().started())));
    }

    /** Returns this member as it will be once it is stopped. */
    public Member stopped() {
        return new Member(host, deployment.stopped(), Optional.empty(), installation, files, translatedFiles, data);
    }

    public Member withDeployment(Deployment other) {
        return new Member(host, other, process, installation, files, translatedFiles, data);
    }

    public Member withFiles(List<MemberFile> other) {
        return new Member(host, deployment, process, installation, other, translatedFiles, data);
    }

    public Member withInstallation(Installation other) {
        return new Member(host, deployment, process, other, files, translatedFiles, data);
    }
}
