package dev.rappel.modules.patroni.host;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The local configuration of a Patroni process: its YAML, overridden by its environment. Contains passwords. */
public final class PatroniConfig {
    private static final List<String> ETCD_LOCATIONS = List.of("host", "hosts", "url", "proxy", "srv");

    private final ObjectNode tree = JsonMapper.shared().createObjectNode();
    private final Map<String, String> environment;

    private PatroniConfig(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /**
     * Merges the configuration as Patroni does.
     *
     * @param files the contents of the files, of which later ones override earlier ones
     * @return empty if the YAML is invalid; the parser's message is dropped because it may quote a password
     */
    public static Optional<PatroniConfig> parse(List<String> files, Map<String, String> environment) {
        PatroniConfig config = new PatroniConfig(environment);
        for (String text : files.isEmpty() ? List.of(environment.getOrDefault("PATRONI_CONFIGURATION", "")) : files) {
            try {
                Object document = new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
                if (document != null) {
                    merge(config.tree, JsonMapper.shared().valueToTree(document));
                }
            } catch (YAMLException | IllegalArgumentException invalid) {
                return Optional.empty();
            }
        }
        return Optional.of(config);
    }

    private static void merge(ObjectNode target, JsonNode patch) {
        for (Map.Entry<String, JsonNode> field : patch.properties()) {
            if (target.get(field.getKey()) instanceof ObjectNode section
                    && field.getValue().isObject()) {
                merge(section, field.getValue());
            } else {
                target.set(field.getKey(), field.getValue());
            }
        }
    }

    /** Returns a setting, such as {@code restapi.listen}. */
    public Optional<String> get(String setting) {
        String variable = setting.replace(".authentication", "").replace('.', '_');
        JsonNode node = tree.at("/" + setting.replace('.', '/'));
        return Optional.ofNullable(environment.get("PATRONI_" + variable.toUpperCase(Locale.ROOT)))
                .or(() -> node.isMissingNode() || node.isNull()
                        ? Optional.empty()
                        : Optional.of(node.isValueNode() ? node.asString("") : node.toString()))
                .filter(value -> !value.isEmpty());
    }

    /** Returns the name of the cluster. Each Citus group is a cluster of its own. */
    public String cluster() {
        return get("scope").orElse("") + get("citus.group").map("/"::concat).orElse("");
    }

    /** Returns the URL of the REST API, as patronictl would use it. */
    public Optional<String> apiUrl() {
        String scheme = get("restapi.certfile").isPresent() ? "https://" : "http://";
        return get("restapi.connect_address")
                .or(() -> get("restapi.listen")
                        .map(listen -> listen.replaceFirst("^(\\*|0\\.0\\.0\\.0|):", "127.0.0.1:")))
                .map(scheme::concat);
    }

    /** Whether Patroni stores its state through etcd's v2 API. */
    public boolean usesEtcdV2() {
        return ETCD_LOCATIONS.stream().anyMatch(key -> get("etcd." + key).isPresent());
    }

    /** Returns the host of etcd's address if Patroni has only one, and does not learn the other members' from it. */
    public Optional<String> onlyEtcdHost() {
        String section = usesEtcdV2() ? "etcd." : "etcd3.";
        boolean discovers = get(section + "proxy").isEmpty()
                && !get(section + "use_proxies").orElse("").matches("(?i)true|on|yes|1");
        String addresses = Stream.of("proxy", "url", "hosts", "host")
                .flatMap(key -> get(section + key).stream())
                .findFirst()
                .orElse("");
        if (discovers || addresses.isEmpty() || addresses.contains(",")) {
            return Optional.empty();
        }
        return Optional.of(
                addresses.replaceAll("^\\[\"|\"]$|\\w+://", "").replaceFirst("^\\[?(.*?)]?(:[0-9]+)?/?$", "$1"));
    }

    /** Whether Patroni has a user for etcd's v3 API. */
    public boolean hasEtcdUser() {
        return get("etcd3.username").isPresent();
    }
}
