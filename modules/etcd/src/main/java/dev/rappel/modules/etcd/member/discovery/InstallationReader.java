package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.probe.ContainerImages;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.format.config.ContainerDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Interprets the facts about a member's binaries or images. */
record InstallationReader(ProbeOutput facts) {
    /** @param replaced whether a version change replaced it, as opposed to only staging it */
    private record KnownImage(String name, String version, boolean replaced) {}

    Installation.Binaries binaries(Map<String, Long> freeBytes) {
        Map<String, VersionLink> links = new HashMap<>();
        facts.rows("version_link", 3).forEach(row -> links.put(row[0], new VersionLink(row[1], row[2])));
        Map<String, Binary> installed = new HashMap<>();
        facts.rows("binary", 5)
                .forEach(row -> installed.put(
                        row[0],
                        new Binary(
                                row[4],
                                row[1].equals("-") ? "" : row[1],
                                VersionNumber.parse(row[2]),
                                versions(Stream.of(row[3].split(","))),
                                Optional.ofNullable(links.get(row[0])))));
        Map<String, Map<String, String>> staged = new HashMap<>();
        facts.rows("staged", 3)
                .forEach(row ->
                        staged.computeIfAbsent(row[0], _ -> new HashMap<>()).put(row[1], row[2]));
        return new Installation.Binaries(
                installed,
                staged,
                new Installation.Binaries.Directories(
                        freeBytes,
                        facts.find("real_directory"),
                        facts.find("read_only"),
                        facts.find("noexec"),
                        facts.find("missing_etcdutl")),
                facts.all("binary_user").stream().distinct().toList());
    }

    Installation.Image podImage(Optional<VersionNumber> runningVersion) {
        KnownImage live = podImages("live_image").getLast();
        KnownImage next = podImages("next_image").getLast();
        // The process has another version until the kubelet has applied the manifest.
        boolean applied =
                live.version.isEmpty() || VersionNumber.parse(live.version).equals(runningVersion);
        return image(
                next.name,
                VersionNumber.parse(next.version).or(() -> runningVersion.filter(_ -> next.equals(live))),
                podImages("node_image").stream()
                        .filter(image -> !image.version.isEmpty())
                        .toList(),
                Optional.of(live.name).filter(_ -> applied));
    }

    private List<KnownImage> podImages(String keyword) {
        return facts.rows(keyword, 2)
                .map(row -> new KnownImage(
                        row[1], row[0], facts.all("replaced_image").contains(row[1])))
                .toList();
    }

    /** Returns empty if neither the container nor its unit's files name the image. */
    Optional<Installation.Image> containerImage(MemberContainer container, Optional<EtcdProcess> process) {
        String next = container
                .next()
                .map(ContainerDefinition::image)
                .orElse(container.current().image());
        if (next.isEmpty()) {
            return Optional.empty();
        }
        ContainerImages images = container.deployment().images();
        // A name may have been given to another image since it was recorded.
        List<KnownImage> recorded = facts.rows("recorded", 4)
                .filter(row -> images.has(row[3], row[2]))
                .map(row -> new KnownImage(row[3], row[1], row[0].equals("replaced")))
                .toList();
        Optional<EtcdProcess> runningNext =
                process.filter(_ -> container.next().isEmpty() || images.isCurrent(next, container.current()));
        Optional<VersionNumber> version = runningNext
                .flatMap(EtcdProcess::version)
                .or(() -> VersionNumber.parse(facts.text("image_version")))
                .or(() -> recorded.reversed().stream()
                        .filter(image -> image.name.equals(next))
                        .findFirst()
                        .flatMap(image -> VersionNumber.parse(image.version)))
                .or(() -> ImageName.version(next));
        return Optional.of(image(next, version, recorded, runningNext.map(_ -> next)));
    }

    /** @param onHost of two images with one version, the later counts */
    private static Installation.Image image(
            String name, Optional<VersionNumber> version, List<KnownImage> onHost, Optional<String> running) {
        return new Installation.Image(
                name,
                version,
                versions(onHost.stream()
                        .filter(image -> image.replaced && !image.name.equals(name))
                        .map(KnownImage::version)),
                onHost.stream()
                        .collect(Collectors.toUnmodifiableMap(
                                KnownImage::version, image -> Map.of("etcd", image.name), (_, last) -> last)),
                running);
    }

    private static List<VersionNumber> versions(Stream<String> texts) {
        return texts.distinct()
                .flatMap(text -> VersionNumber.parse(text).stream())
                .toList();
    }
}
