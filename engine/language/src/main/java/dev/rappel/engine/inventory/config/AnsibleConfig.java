package dev.rappel.engine.inventory.config;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings from {@code ansible.cfg} and Ansible's environment variables. A plan stores them, so their paths are
 * absolute.
 *
 * @param file the file that was read
 * @param values the items of each setting that is set, by name
 */
public record AnsibleConfig(Optional<String> file, Map<String, List<String>> values) {
    public static final AnsibleConfig NONE = new AnsibleConfig(Optional.empty(), Map.of());

    public static final String VERSIONS = "a version of ansible-core from 2.14 on, such as 2.18";

    /** Matches the strategies that lockstep satisfies. Mitogen's only change the transport, and `debug` adds a debugger. */
    public static final String STRATEGIES = "(ansible\\.(builtin|legacy)\\.|mitogen_)?(linear|free|host_pinned|debug)";

    /** Matches the options of sudo that change nothing about the way in which Rappel calls it. */
    public static final String SUDO_FLAGS = "(-[HSn]+ *)*";

    public AnsibleConfig {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    public static boolean isVersion(String text) {
        return text.matches("2\\.(1[4-9]|[2-9][0-9])(\\.[0-9]{1,3})?");
    }

    public AnsibleConfig with(AnsibleSetting setting, String value) {
        Map<String, List<String>> changed = new TreeMap<>(values);
        changed.put(setting.key(), List.of(value));
        return new AnsibleConfig(file, changed);
    }

    /** Returns the major, minor and patch number of the ansible-core whose rules apply. */
    public List<Integer> version() {
        return Stream.of((text(AnsibleSetting.ANSIBLE_VERSION).orElse("2.19") + ".0").split("\\."))
                .limit(3)
                .map(Integer::valueOf)
                .toList();
    }

    /** Whether a mapping is merged with those that it overrides. */
    public boolean mergesMappings() {
        return text(AnsibleSetting.HASH_BEHAVIOUR)
                .filter(mode -> mode.strip().equalsIgnoreCase("merge"))
                .isPresent();
    }

    public List<String> list(AnsibleSetting setting) {
        return values.getOrDefault(setting.key(), List.of());
    }

    public Optional<String> text(AnsibleSetting setting) {
        return list(setting).stream().findFirst();
    }

    public boolean isTrue(AnsibleSetting setting) {
        return list(setting).contains("true");
    }

    /** Returns empty if a boolean setting is not set. */
    public Optional<Boolean> flag(AnsibleSetting setting) {
        return text(setting).map(Boolean::valueOf);
    }

    /** Whether a play without {@code gather_facts} gathers facts. */
    public boolean gathersByDefault() {
        return text(AnsibleSetting.GATHERING)
                .filter(mode -> mode.strip().equalsIgnoreCase("explicit"))
                .isEmpty();
    }

    /** Returns the format of {@code ansible_managed} in templates, unless a variable overrides it. */
    public String managedText() {
        return text(AnsibleSetting.ANSIBLE_MANAGED).orElse("Ansible managed");
    }

    public List<Path> rolesPath() {
        return searchPath(
                AnsibleSetting.ROLES_PATH,
                List.of(home().resolve("roles"), Path.of("/usr/share/ansible/roles"), Path.of("/etc/ansible/roles")));
    }

    public List<Path> collectionsPath() {
        return searchPath(
                AnsibleSetting.COLLECTIONS_PATH,
                List.of(home().resolve("collections"), Path.of("/usr/share/ansible/collections")));
    }

    private List<Path> searchPath(AnsibleSetting setting, List<Path> byDefault) {
        return list(setting).isEmpty()
                ? byDefault
                : list(setting).stream().map(Path::of).toList();
    }

    private Path home() {
        return Path.of(text(AnsibleSetting.HOME).orElse(userHome(System.getenv()) + "/.ansible"));
    }

    static String userHome(Map<String, String> environment) {
        return environment.getOrDefault("HOME", System.getProperty("user.home"));
    }

    /** Returns the connection settings as variables. Each uses the alias that the variable's other aliases override. */
    public VariableLayers.Layer connectionDefaults() {
        List<InventoryVariable> variables = new ArrayList<>();
        add(variables, "ansible_port", AnsibleSetting.REMOTE_PORT);
        add(variables, "ansible_timeout", AnsibleSetting.TIMEOUT);
        add(variables, "ansible_become_user", AnsibleSetting.BECOME_USER);
        add(variables, "ansible_ssh_args", AnsibleSetting.SSH_ARGS);
        add(variables, "ansible_ssh_common_args", AnsibleSetting.SSH_COMMON_ARGS);
        add(variables, "ansible_ssh_extra_args", AnsibleSetting.SSH_EXTRA_ARGS);
        return VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.COMMAND_LINE, ""), variables);
    }

    private void add(List<InventoryVariable> variables, String name, AnsibleSetting setting) {
        text(setting)
                .ifPresent(value -> variables.add(new InventoryVariable(
                        name, new Value.Text(value), new SourceText("Ansible's " + setting.key(), value).all())));
    }
}
