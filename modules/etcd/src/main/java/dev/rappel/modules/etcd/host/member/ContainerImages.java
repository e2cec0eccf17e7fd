package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.cluster.EtcdContainer;
import dev.rappel.modules.etcd.config.ContainerDefinition;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.Binary;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.RunningMember;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The images of a host's container engine, and the etcd versions that Rappel has recorded for them. */
public final class ContainerImages {
    /** Synthetic property: a line {@code ID NAME:TAG NAME@DIGEST} for each image. */
    static final String LISTED = "images";

    /** Synthetic property: the lines that {@code container-record-image.sh} has written. */
    static final String RECORDED = "recorded_images";

    /** Synthetic property: the version that the binary of a stopped container reports. */
    static final String REPORTED_VERSION = "image_version";

    /** @param replaced whether a version change replaced it, as opposed to only staging it */
    private record Recorded(boolean replaced, String version, String id, String name) {}

    private final Map<String, String> idByName = new LinkedHashMap<>();
    private final List<Recorded> recorded;

    public ContainerImages(DiscoveredMember member) {
        fields(member, LISTED, 3).forEach(image -> {
            idByName.put(image[1], id(image[0]));
            idByName.put(image[2], id(image[0]));
        });
        // A name may have been given to another image since.
        recorded = fields(member, RECORDED, 4)
                .map(line -> new Recorded(line[0].equals("replaced"), line[1], id(line[2]), line[3]))
                .filter(image -> find(image.name).equals(Optional.of(image.id)))
                .toList();
    }

    private static Stream<String[]> fields(DiscoveredMember member, String property, int count) {
        return member.property(property)
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(line -> line.length == count);
    }

    private static String id(String printed) {
        return printed.replaceFirst("^sha256:", "");
    }

    public boolean has(String image) {
        return find(image).isPresent();
    }

    private Optional<String> find(String image) {
        return Optional.ofNullable(idByName.get(image))
                .or(() -> idByName.entrySet().stream()
                        .filter(listed -> isNamed(listed.getKey(), image))
                        .map(Map.Entry::getValue)
                        .findFirst());
    }

    /** Whether a name as the engine reports it is the one that a unit has, which may omit the registry or the tag. */
    private static boolean isNamed(String reported, String written) {
        String name = canonical(written);
        boolean hasRegistry = written.matches("(localhost|[^/]*[.:][^/]*)/.*");
        return canonical(reported).equals(name)
                || (!hasRegistry && canonical(reported).endsWith("/" + name));
    }

    private static String canonical(String image) {
        String name = image.replaceFirst("^docker\\.io/(library/)?", "").replaceFirst(":[^:/@]*@", "@");
        return name.matches(".*[:@][^/]*") ? name : name + ":latest";
    }

    /** Whether a start with this image would run what the container runs now. */
    private boolean isCurrent(String image, EtcdContainer container) {
        return find(image).map(container.imageId()::equals).orElseGet(() -> isNamed(container.image(), image));
    }

    /**
     * Returns the member with its images in the place of binaries, as for a static pod: an image's name is both its
     * path and its digest.
     */
    static DiscoveredMember describe(DiscoveredMember member, MemberContainer container) {
        ContainerImages images = new ContainerImages(member);
        EtcdContainer current = container.current();
        String next = container.next().map(ContainerDefinition::image).orElse(current.image());
        if (next.isEmpty()) {
            return member;
        }
        boolean running =
                member.process().isPresent() && (container.next().isEmpty() || images.isCurrent(next, current));
        Optional<VersionNumber> version = member.process()
                .filter(_ -> running)
                .flatMap(RunningMember::version)
                .or(() -> VersionNumber.parse(member.property(REPORTED_VERSION)))
                .or(() -> images.recorded.reversed().stream()
                        .filter(image -> image.name.equals(next))
                        .findFirst()
                        .flatMap(image -> VersionNumber.parse(image.version)))
                .or(() -> ImageName.version(next));
        Map<String, Map<String, String>> staged = new HashMap<>();
        images.recorded.forEach(image -> staged.put(image.version, Map.of("etcd", image.name)));
        List<VersionNumber> kept = images.recorded.stream()
                .filter(image -> image.replaced && !image.name.equals(next))
                .flatMap(image -> VersionNumber.parse(image.version).stream())
                .distinct()
                .toList();
        return member.withBinaries(Map.of("etcd", new Binary(next, next, version, kept)), staged)
                .withProcess(member.process().map(process -> process.withSha256(running ? next : current.imageId())));
    }

    /** Returns a problem if a restart would have to pull its image, or would start an unknown version. */
    public static Optional<HostProblem> ofNextStart(DiscoveredMember member) {
        Optional<MemberContainer> container = member.container().filter(_ -> member.runsOldBinary());
        Optional<String> image = container.flatMap(MemberContainer::next).map(ContainerDefinition::image);
        if (image.isEmpty()) {
            return Optional.empty();
        }
        if (!new ContainerImages(member).has(image.get())) {
            return Optional.of(new HostProblem(
                    member.unit() + " would start the image " + image.get() + ", which is not on the host",
                    "pull it first: " + container.orElseThrow().current().engine() + " pull " + image.get()));
        }
        return member.installed().isPresent()
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        image.get() + " is no longer the image that is running, and its etcd version is unknown",
                        "name the image by a tag with the full version"));
    }
}
