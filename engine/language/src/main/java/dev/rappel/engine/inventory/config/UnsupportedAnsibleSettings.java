package dev.rappel.engine.inventory.config;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The settings of Ansible's configuration that Rappel does not honor although they matter. All others either are in
 * {@link AnsibleSetting}, concern only Ansible's output and transport, or cause a visible error where they would matter.
 */
final class UnsupportedAnsibleSettings {
    private static final String OFF = "n|no|off|0|0\\.0|false|f";
    private static final String NOTHING = "";
    private static final String REMOVE = "remove the setting";

    /**
     * @param sources as in {@link AnsibleSetting#sources}
     * @param harmless a regular expression for the values that mean what Rappel does
     * @param refused whether any other value is an error rather than a warning
     */
    record Rule(String sources, String harmless, boolean refused, String help) {
        boolean accepts(String value) {
            return Pattern.compile(harmless, Pattern.CASE_INSENSITIVE)
                    .matcher(value.strip())
                    .matches();
        }
    }

    static final List<Rule> RULES = List.of(
            refuse("defaults.hash_behaviour ANSIBLE_HASH_BEHAVIOUR", "replace|merge", "use `replace` or `merge`"),
            refuse(
                    "defaults.ansible_managed",
                    "(\\{(file|host|uid)}|[^{}])*",
                    "remove its braces, or set the variable `ansible_managed` in group_vars/all instead"),
            // Their statements work, or are refused where a template uses them.
            refuse(
                    "defaults.jinja2_extensions ANSIBLE_JINJA2_EXTENSIONS",
                    "(jinja2\\.ext\\.\\w+|[], '\"\\[])*",
                    REMOVE),
            refuse(
                    "defaults.error_on_undefined_vars ANSIBLE_ERROR_ON_UNDEFINED_VARS",
                    "y|yes|on|1|1\\.0|true|t",
                    "use the `default` filter"),
            refuse("defaults.allow_unsafe_lookups", OFF, REMOVE),
            refuse("defaults.null_representation ANSIBLE_NULL_REPRESENTATION", NOTHING, REMOVE),
            refuse(
                    "defaults.precedence ANSIBLE_PRECEDENCE",
                    "all_inventory, *groups_inventory, *all_plugins_inventory, *all_plugins_play, *groups_plugins_inventory, *groups_plugins_play",
                    REMOVE),
            refuse("defaults.playbook_vars_root ANSIBLE_PLAYBOOK_VARS_ROOT", "top", REMOVE),
            refuse("defaults.playbook_dir ANSIBLE_PLAYBOOK_DIR", NOTHING, REMOVE),
            refuse(
                    "defaults.vars_plugins_enabled ANSIBLE_VARS_ENABLED",
                    "(ansible\\.builtin\\.)?host_group_vars",
                    REMOVE),
            refuse("defaults.yaml_valid_extensions ANSIBLE_YAML_FILENAME_EXT", "\\.yml, *\\.yaml, *\\.json", REMOVE),
            refuse(
                    "defaults.force_valid_group_names ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS",
                    "never|ignore",
                    "rename the groups in the inventory"),
            refuse(
                    "defaults.inventory_ignore_patterns inventory.ignore_patterns ANSIBLE_INVENTORY_IGNORE_REGEX",
                    "(artifacts|credentials|[, ])*",
                    "move those files out of the inventory directory"),
            refuse("inventory.host_pattern_mismatch ANSIBLE_HOST_PATTERN_MISMATCH", "warning|ignore", REMOVE),
            refuse(
                    "defaults.gathering ANSIBLE_GATHERING",
                    "implicit|explicit|smart",
                    "use `implicit`, `explicit` or `smart`"),
            refuse("defaults.strategy ANSIBLE_STRATEGY", AnsibleConfig.STRATEGIES, REMOVE),
            refuse("defaults.task_timeout ANSIBLE_TASK_TIMEOUT", "[0-9]{1,9}", "give it in seconds"),
            refuse("defaults.module_name", "command", "pass the module with `-m`"),
            refuse("defaults.module_args ANSIBLE_MODULE_ARGS", NOTHING, "pass the arguments with `-a`"),
            refuse(
                    "defaults.transport ANSIBLE_TRANSPORT",
                    "ssh|smart|paramiko(_ssh)?",
                    "set `ansible_connection` in the inventory"),
            refuse(
                    "ssh_connection.ssh_executable ANSIBLE_SSH_EXECUTABLE",
                    "(/usr/bin/)?ssh",
                    "use `ProxyCommand` in the ssh configuration"),
            refuse(
                    "privilege_escalation.become_method ANSIBLE_BECOME_METHOD",
                    "(ansible\\.builtin\\.)?sudo",
                    "sudo is the only supported become method"),
            refuse(
                    "privilege_escalation.become_exe sudo_become_plugin.executable ANSIBLE_BECOME_EXE ANSIBLE_SUDO_EXE",
                    "(/usr/bin/)?sudo",
                    REMOVE),
            refuse(
                    "privilege_escalation.become_flags sudo_become_plugin.flags ANSIBLE_BECOME_FLAGS ANSIBLE_SUDO_FLAGS",
                    AnsibleConfig.SUDO_FLAGS,
                    REMOVE),
            refuse("sudo_become_plugin.chdir ANSIBLE_SUDO_CHDIR", NOTHING, "set `chdir` on the tasks"),
            warn(
                    "defaults.fact_caching ANSIBLE_CACHE_PLUGIN",
                    "(ansible\\.builtin\\.)?memory",
                    "facts are not kept between runs: gather them in the playbook"),
            warn(
                    "defaults.connection_password_file ANSIBLE_CONNECTION_PASSWORD_FILE",
                    NOTHING,
                    "enter the password with `-k`"),
            warn(
                    "defaults.become_password_file ANSIBLE_BECOME_PASSWORD_FILE",
                    NOTHING,
                    "enter the password with `-K`"));

    private UnsupportedAnsibleSettings() {}

    private static Rule refuse(String sources, String harmless, String help) {
        return new Rule(sources, harmless, true, help);
    }

    private static Rule warn(String sources, String harmless, String help) {
        return new Rule(sources, harmless, false, help);
    }
}
