package dev.rappel.modules.etcd.access.probe;

import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A member's Docker or Podman container, as its engine describes it.
 *
 * @param engine {@code docker} or {@code podman}
 * @param name empty if the engine could not describe the container, in which case nothing else is known
 * @param image the name of the image that it was created from
 * @param autoRemove whether the engine removes it when it stops
 * @param owner the tool that created it and keeps its configuration, if its labels name one
 * @param address its IP address; empty if it has none of its own
 * @param published the host's address for each published TCP port
 */
public record EtcdContainer(
        String engine,
        String name,
        String image,
        String imageId,
        boolean autoRemove,
        Optional<Owner> owner,
        List<ContainerMount> mounts,
        Optional<String> address,
        Map<Integer, Endpoint.Url> published) {
    private static final Pattern GENERATED_NAME = Pattern.compile("[0-9a-f]{64}");

    /** A tool that recreates the container from its own configuration, which includes the version. */
    public enum Owner {
        COMPOSE("com.docker.compose.project"),
        KOLLA("kolla_version"),
        RKE("io.rancher.rke.container.name");

        private final String label;

        Owner(String label) {
            this.label = label;
        }
    }

    public EtcdContainer {
        mounts = List.copyOf(mounts);
        published = Map.copyOf(published);
    }

    /** Parses the output of {@code describe_container} in {@code containers.sh}; empty if there is none. */
    public static Optional<EtcdContainer> of(ProbeOutput facts) {
        KeywordLines fields = facts.section("container").lines();
        String engine = fields.first("engine").orElse("");
        if (engine.isEmpty()) {
            return Optional.empty();
        }
        JsonNode labels = json(fields.first("labels").orElse(""));
        JsonNode network = json(fields.first("network").orElse(""));
        return Optional.of(new EtcdContainer(
                engine,
                fields.first("name").orElse("").replaceFirst("^/", ""),
                fields.first("image").orElse(""),
                fields.first("image_id").orElse("").replaceFirst("^sha256:", ""),
                fields.first("auto_remove").orElse("").equals("true"),
                Stream.of(Owner.values())
                        .filter(owner -> labels.has(owner.label))
                        .findFirst(),
                // Docker lists them in a random order.
                fields.all("mount").stream().sorted().map(EtcdContainer::mount).toList(),
                network.findValuesAsString("IPAddress").stream()
                        .filter(address -> !address.isEmpty())
                        .findFirst(),
                publishedPorts(network.path("Ports"))));
    }

    private static JsonNode json(String text) {
        try {
            return JsonMapper.shared().readTree(text);
        } catch (JacksonException _) {
            return MissingNode.getInstance();
        }
    }

    private static ContainerMount mount(String line) {
        String[] fields = line.split("\\|", 4);
        ContainerMount.Kind kind = switch (fields[0]) {
            case "bind" -> ContainerMount.Kind.BIND;
            case "volume" ->
                GENERATED_NAME.matcher(fields[1]).matches()
                        ? ContainerMount.Kind.ANONYMOUS_VOLUME
                        : ContainerMount.Kind.VOLUME;
            default -> ContainerMount.Kind.TEMPORARY;
        };
        return new ContainerMount(kind, fields[2], kind == ContainerMount.Kind.TEMPORARY ? "" : fields[3], fields[1]);
    }

    private static Map<Integer, Endpoint.Url> publishedPorts(JsonNode ports) {
        Map<Integer, Endpoint.Url> published = new HashMap<>();
        for (Map.Entry<String, JsonNode> port : ports.properties()) {
            JsonNode binding = port.getValue().path(0);
            String host = binding.path("HostIp").asString("");
            if (port.getKey().matches("\\d+/tcp") && binding.path("HostPort").asInt(0) > 0) {
                published.put(
                        Integer.valueOf(port.getKey().replace("/tcp", "")),
                        new Endpoint.Url(
                                false,
                                host.isEmpty() || host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host,
                                binding.path("HostPort").asInt(0)));
            }
        }
        return published;
    }

    /** Whether the engine has described the container. */
    public boolean isInspected() {
        return !name.isEmpty();
    }

    /** Returns where the host has a path of the container; empty if it is not on a bind mount or a volume. */
    public Optional<String> hostPath(String path) {
        return ContainerMount.containing(mounts, path).flatMap(mount -> mount.hostPath(path));
    }

    /** Returns how the host reaches a listener in the container's own network; empty if it cannot. */
    public Optional<Endpoint.Url> fromHost(Endpoint.Url listener) {
        return Optional.ofNullable(published.get(listener.port()))
                .map(port -> new Endpoint.Url(listener.tls(), port.host(), port.port()))
                .or(() -> address.map(ip -> new Endpoint.Url(listener.tls(), ip, listener.port())));
    }
}
