package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.change.binary.ArchiveArchitectureReader;
import dev.rappel.modules.etcd.change.binary.ArchiveRequest;
import dev.rappel.modules.etcd.change.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.change.binary.ReleaseArchive;
import dev.rappel.modules.etcd.member.discovery.ImageName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The releases that the hosts of a cluster are to get.
 *
 * @param archives the distinct archives
 * @param architectures that of each host's archive, as {@code uname -m} prints it, by host
 * @param version empty if neither an archive nor the image names it
 * @param problems why the releases cannot be used
 */
record HostReleases(
        List<ReleaseArchive> archives,
        Map<String, String> architectures,
        Optional<VersionNumber> version,
        List<ClusterProblem> problems) {
    static HostReleases of(
            HostAccess host, List<HostReport> reports, ModuleCall<PreflightArguments> call, LocalReleaseCache releases)
            throws Failure, InterruptedException {
        Map<ReleaseArchive, List<String>> hostsByArchive = new LinkedHashMap<>();
        for (HostReport report : reports) {
            PreflightArguments args = call.on(report.host());
            ArchiveRequest request = ArchiveRequest.of(
                    call.contentsOn(report.host()), args.archive().orElse(""), args.archiveOptions(), args.back());
            String machine = report.member().map(member -> member.host().arch()).orElse("");
            releases.archives()
                    .get(host, request.forArchitecture(machine))
                    .ifPresent(archive -> hostsByArchive
                            .computeIfAbsent(archive, _ -> new ArrayList<>())
                            .add(report.host()));
        }
        return hostsByArchive.isEmpty()
                ? new HostReleases(List.of(), Map.of(), call.args().image().flatMap(ImageName::version), List.of())
                : read(hostsByArchive, releases);
    }

    private static HostReleases read(Map<ReleaseArchive, List<String>> hostsByArchive, LocalReleaseCache releases) {
        Map<String, String> architectures = new HashMap<>();
        Map<VersionNumber, List<String>> hostsByVersion = new LinkedHashMap<>();
        List<ClusterProblem> problems = new ArrayList<>();
        hostsByArchive.forEach((archive, hosts) -> {
            try {
                String architecture = ArchiveArchitectureReader.of(archive.content(), releases);
                hosts.forEach(name -> architectures.put(name, architecture));
                ArchiveVersionReader.of(archive.content())
                        .ifPresent(version -> hostsByVersion
                                .computeIfAbsent(version, _ -> new ArrayList<>())
                                .addAll(hosts));
            } catch (Failure e) {
                problems.add(new ClusterProblem("the release", e.getMessage(), e.help()));
            }
        });
        if (hostsByVersion.size() > 1) {
            problems.add(new ClusterProblem(
                    "the release",
                    hostsByVersion.entrySet().stream()
                            .map(entry -> entry.getKey().written() + " for " + String.join(", ", entry.getValue()))
                            .collect(Collectors.joining("; ", "the archives have different versions: ", "")),
                    "give all hosts an etcd_archive of the same version"));
        }
        return new HostReleases(
                List.copyOf(hostsByArchive.keySet()),
                architectures,
                hostsByVersion.keySet().stream().findFirst(),
                problems);
    }
}
