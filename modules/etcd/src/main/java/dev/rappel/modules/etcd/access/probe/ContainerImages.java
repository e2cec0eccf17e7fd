package dev.rappel.modules.etcd.access.probe;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The images of a host's container engine: their IDs, by each name with a tag or a digest. */
public record ContainerImages(Map<String, String> idByName) {
    static ContainerImages of(ProbeOutput facts) {
        Map<String, String> idByName = new LinkedHashMap<>();
        facts.rows("image", 3).forEach(image -> {
            idByName.put(image[1], id(image[0]));
            idByName.put(image[2], id(image[0]));
        });
        return new ContainerImages(Collections.unmodifiableMap(idByName));
    }

    private static String id(String printed) {
        return printed.replaceFirst("^sha256:", "");
    }

    public boolean has(String image) {
        return find(image).isPresent();
    }

    /** Whether a name still refers to the image with this ID. */
    public boolean has(String image, String id) {
        return find(image).equals(Optional.of(id(id)));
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
    public boolean isCurrent(String image, EtcdContainer container) {
        return find(image).map(container.imageId()::equals).orElseGet(() -> isNamed(container.image(), image));
    }
}
