package dev.rappel.ansible.bridge;

import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A module name as ansible-core resolves it. Ansible is asked only once a host may reach a task with that name. */
public final class InstalledModule {
    /**
     * The modules that a plan runs in check mode. Their check mode was read in ansible-core 2.19, community.general
     * 11.4 and community.crypto 3.0: it writes nothing, and reports every change. That of {@code git} does neither.
     */
    private static final Set<String> SAFE_CHECK_MODE = Set.of(
            "ansible.builtin.cron",
            "ansible.builtin.find",
            "ansible.builtin.getent",
            "ansible.builtin.package_facts",
            "ansible.builtin.setup",
            "ansible.builtin.stat",
            "community.crypto.openssl_csr",
            "community.crypto.openssl_privatekey",
            "community.crypto.x509_certificate",
            "community.general.timezone");

    private static final String BUILTIN = "ansible.builtin.";

    /** The facts that ansible-core's own modules set, apart from {@code setup}. Others mention facts only to read them. */
    private static final Map<String, Pattern> BUILTIN_FACTS = Map.of(
            BUILTIN + "getent", Pattern.compile("getent_.*"),
            BUILTIN + "hostname", Pattern.compile("ansible_(hostname|nodename|fqdn|domain)"),
            BUILTIN + "mount_facts", Pattern.compile("mount_points|aggregate_mounts"),
            BUILTIN + "package_facts", Pattern.compile("packages"),
            BUILTIN + "service_facts", Pattern.compile("services"));

    private final AnsibleBridge bridge;
    private final String name;
    private final List<String> collections;
    private volatile Optional<Resolution> resolution = Optional.empty();

    /** What Ansible has under the name. */
    public sealed interface Resolution {}

    /**
     * @param files the module and its action plugin
     * @param arguments the documented arguments and their aliases, for the collections whose modules Rappel implements
     * @param setsFacts whether its source mentions {@code ansible_facts}
     */
    public record Found(String qualifiedName, List<Path> files, List<String> arguments, boolean setsFacts)
            implements Resolution {
        public boolean hasSafeCheckMode() {
            return SAFE_CHECK_MODE.contains(qualifiedName);
        }
    }

    /** @param builtin the names of the modules that ansible-core itself has */
    public record Missing(List<String> builtin) implements Resolution {}

    /** Ansible cannot be started, or cannot load the module. */
    public record Broken(Failure failure) implements Resolution {}

    /** @param collections the collections that a short name may be in */
    InstalledModule(AnsibleBridge bridge, String name, List<String> collections) {
        this.bridge = bridge;
        this.name = name;
        this.collections = List.copyOf(collections);
    }

    public AnsibleBridge bridge() {
        return bridge;
    }

    /** Returns the name as it is written. */
    public String name() {
        return name;
    }

    /** Returns the name under which plans and journals record it. */
    public String specName() {
        return ModuleSpec.THROUGH_ANSIBLE
                + name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_.]", "_").replaceAll("(^|\\.)(?![a-z])", "$1m");
    }

    /** Creates a request about this module. */
    public ObjectNode request(String function) {
        ObjectNode request = AnsibleWorker.request(function).put("name", name);
        collections.forEach(request.putArray("collections")::add);
        return request;
    }

    public synchronized Resolution resolve() {
        if (resolution.isEmpty()) {
            try {
                resolution =
                        Optional.of(read(bridge.call(request("rappel_tasks.describe"), AnsibleBridge.LOAD_TIMEOUT)));
            } catch (Failure failure) {
                resolution = Optional.of(new Broken(failure));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return new Broken(Failure.of(Failure.Kind.INTERRUPTED, "interrupted"));
            }
        }
        return resolution.get();
    }

    /** Whether the module may set a fact. Goes by its name rather than start Ansible. */
    public boolean maySet(String fact) {
        if (!(resolution.orElse(null) instanceof Found found)) {
            return name.endsWith("_facts");
        }
        return found.qualifiedName().startsWith(BUILTIN) ? isKnownToSet(fact) : found.setsFacts();
    }

    /** Whether this is one of ansible-core's own modules, and sets this fact. */
    public boolean isKnownToSet(String fact) {
        Pattern facts =
                resolution.orElse(null) instanceof Found found ? BUILTIN_FACTS.get(found.qualifiedName()) : null;
        return facts != null && facts.matcher(fact).matches();
    }

    private static Resolution read(JsonNode reply) {
        return reply.has("builtin")
                ? new Missing(texts(reply.path("builtin")))
                : new Found(
                        reply.path("name").asString(""),
                        texts(reply.path("files")).stream().map(Path::of).toList(),
                        texts(reply.path("arguments")),
                        reply.path("sets_facts").asBoolean(false));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(each -> each.asString("")).toList();
    }
}
