package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.DeploymentReader;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.format.config.UnitComparison;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds a {@link Member} from the facts of {@code member.sh}. */
record MemberReader(ProbeOutput facts) {
    private static final long KIB = 1024;
    private static final double TICKS_PER_SECOND = 100;

    Member member(String unit) {
        Deployment deployment = DeploymentReader.read(facts, unit);
        // A container engine may relabel the mounted files before it starts the process.
        double relabelledUntil =
                deployment instanceof Deployment.Container && facts.has("process_age") ? startedAt("process_age") : 0;
        MemberFileReader files = new MemberFileReader(facts, relabelledUntil);
        InstallationReader installation = new InstallationReader(facts);
        Member member = new Member(
                host(),
                deployment,
                process(),
                installation.binaries(freeBytes("binary_space")),
                files.files(),
                files.translatedFiles(),
                dataDirectories());
        return switch (deployment) {
            case Deployment.Unit own -> member.withDeployment(own.withMisread(misread(member, own)));
            case Deployment.Absent _ -> member;
            case Deployment.Pod _ -> member.withInstallation(installation.podImage(member.runningVersion()));
            // The member's files name the image, so it is known last.
            case Deployment.Container _ ->
                installation
                        .containerImage(member.container().orElseThrow(), member.process())
                        .map(member::withInstallation)
                        .orElse(member);
        };
    }

    private Optional<String> misread(Member member, Deployment.Unit unit) {
        // Before a reload the two differ by design, and other users than root may not see all files.
        if (unit.needsReload()
                || unit.load() != Deployment.Unit.Load.LOADED
                || !member.host().isRoot()) {
            return Optional.empty();
        }
        Map<String, String> properties = facts.pairs("property");
        return properties.containsKey("Environment")
                ? UnitComparison.difference(
                        new MemberSources(member).unitSettings(), name -> properties.getOrDefault(name, ""))
                : Optional.empty();
    }

    private MemberHost host() {
        return new MemberHost(
                facts.text("node"),
                facts.text("arch"),
                facts.text("machine"),
                facts.number("clock"),
                facts.text("user").equals("0"),
                OtherEtcdInstances.of(facts));
    }

    private Optional<EtcdProcess> process() {
        double started = startedAt("age");
        return facts.find("pid")
                .map(pid -> new EtcdProcess(
                        Long.parseLong(pid),
                        facts.text("exe"),
                        facts.text("exe_sha"),
                        VersionNumber.parse(facts.text("exe_version")),
                        facts.all("cmdline"),
                        facts.all("environ"),
                        Optional.of(facts.all("manager_environ"))
                                .filter(_ -> facts.number("drop_ins_changed") > started),
                        facts.text("cwd"),
                        facts.text("owner"),
                        started,
                        facts.find("open_data"),
                        facts.find("open_wal")));
    }

    /** An age may be one tick too high. */
    private double startedAt(String age) {
        return facts.number("clock") - (facts.number(age) - 1) / TICKS_PER_SECOND;
    }

    private List<DataDirectory> dataDirectories() {
        Map<String, Long> freeBytes = freeBytes("data_space");
        return facts.rows("data", 5)
                .map(row -> new DataDirectory(
                        row[4],
                        row[0].equals("-") ? "" : row[0],
                        ProbeOutput.toNumber(row[1]),
                        (long) ProbeOutput.toNumber(row[2]),
                        freeBytes.getOrDefault(row[4], 0L),
                        row[3].equals("open")))
                .toList();
    }

    private Map<String, Long> freeBytes(String keyword) {
        return facts.rows(keyword, 2)
                .collect(Collectors.toUnmodifiableMap(
                        row -> row[1], row -> KIB * (long) ProbeOutput.toNumber(row[0]), (_, last) -> last));
    }
}
