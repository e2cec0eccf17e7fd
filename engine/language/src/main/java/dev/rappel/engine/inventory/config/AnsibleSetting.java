package dev.rappel.engine.inventory.config;

import java.util.Locale;

/** The settings of Ansible's configuration that Rappel honors. */
public enum AnsibleSetting {
    HOME(Type.PATH, "defaults.home ANSIBLE_HOME"),
    ROLES_PATH(Type.SEARCH_PATH, "defaults.roles_path ANSIBLE_ROLES_PATH"),
    COLLECTIONS_PATH(Type.SEARCH_PATH, "defaults.collections_path ANSIBLE_COLLECTIONS_PATH"),
    INVENTORY(Type.PATH_LIST, "defaults.inventory ANSIBLE_INVENTORY"),
    INVENTORY_IGNORE_EXTENSIONS(
            Type.LIST, "defaults.inventory_ignore_extensions inventory.ignore_extensions ANSIBLE_INVENTORY_IGNORE"),
    /** Rappel's own setting: the series of ansible-core that the project is written for. */
    ANSIBLE_VERSION(Type.VERSION, "rappel.ansible_version RAPPEL_ANSIBLE_VERSION"),
    JINJA2_NATIVE(Type.BOOLEAN, "defaults.jinja2_native ANSIBLE_JINJA2_NATIVE"),
    HASH_BEHAVIOUR(Type.TEXT, "defaults.hash_behaviour ANSIBLE_HASH_BEHAVIOUR"),
    GATHERING(Type.TEXT, "defaults.gathering ANSIBLE_GATHERING"),
    ANSIBLE_MANAGED(Type.TEXT, "defaults.ansible_managed"),
    PRIVATE_ROLE_VARS(Type.BOOLEAN, "defaults.private_role_vars ANSIBLE_PRIVATE_ROLE_VARS"),
    ALLOW_BROKEN_CONDITIONALS(Type.BOOLEAN, "defaults.allow_broken_conditionals ANSIBLE_ALLOW_BROKEN_CONDITIONALS"),
    NO_LOG(Type.BOOLEAN, "defaults.no_log ANSIBLE_NO_LOG"),
    TASK_TIMEOUT(Type.TEXT, "defaults.task_timeout ANSIBLE_TASK_TIMEOUT"),
    EXECUTABLE(Type.TEXT, "defaults.executable ANSIBLE_EXECUTABLE"),
    INTERPRETER_PYTHON(Type.TEXT, "defaults.interpreter_python ANSIBLE_PYTHON_INTERPRETER"),
    RUN_TAGS(Type.LIST, "tags.run ANSIBLE_RUN_TAGS"),
    SKIP_TAGS(Type.LIST, "tags.skip ANSIBLE_SKIP_TAGS"),
    FORKS(Type.NUMBER, "defaults.forks ANSIBLE_FORKS"),
    REMOTE_USER(Type.TEXT, "defaults.remote_user ANSIBLE_REMOTE_USER"),
    REMOTE_PORT(Type.NUMBER, "defaults.remote_port ANSIBLE_REMOTE_PORT"),
    PRIVATE_KEY_FILE(Type.PATH, "defaults.private_key_file ANSIBLE_PRIVATE_KEY_FILE"),
    TIMEOUT(Type.NUMBER, "defaults.timeout ssh_connection.timeout ANSIBLE_TIMEOUT ANSIBLE_SSH_TIMEOUT"),
    SSH_ARGS(Type.SSH_ARGUMENTS, "ssh_connection.ssh_args ANSIBLE_SSH_ARGS"),
    SSH_COMMON_ARGS(Type.SSH_ARGUMENTS, "ssh_connection.ssh_common_args ANSIBLE_SSH_COMMON_ARGS"),
    SSH_EXTRA_ARGS(Type.SSH_ARGUMENTS, "ssh_connection.ssh_extra_args ANSIBLE_SSH_EXTRA_ARGS"),
    ASK_PASS(Type.BOOLEAN, "defaults.ask_pass ANSIBLE_ASK_PASS"),
    BECOME(Type.BOOLEAN, "privilege_escalation.become ANSIBLE_BECOME"),
    BECOME_USER(
            Type.TEXT,
            "privilege_escalation.become_user sudo_become_plugin.user ANSIBLE_BECOME_USER ANSIBLE_SUDO_USER"),
    BECOME_ASK_PASS(Type.BOOLEAN, "privilege_escalation.become_ask_pass ANSIBLE_BECOME_ASK_PASS"),
    VAULT_PASSWORD_FILE(Type.PATH, "defaults.vault_password_file ANSIBLE_VAULT_PASSWORD_FILE"),
    VAULT_IDENTITY_LIST(Type.LIST, "defaults.vault_identity_list ANSIBLE_VAULT_IDENTITY_LIST"),
    ASK_VAULT_PASS(Type.BOOLEAN, "defaults.ask_vault_pass ANSIBLE_ASK_VAULT_PASS");

    enum Type {
        TEXT,
        BOOLEAN,
        NUMBER,
        VERSION,
        LIST,
        PATH,
        PATH_LIST,
        SEARCH_PATH,
        SSH_ARGUMENTS
    }

    private final String key = name().toLowerCase(Locale.ROOT);
    final Type type;

    /** The keys in the file and the environment variables, separated by spaces. The last one that is set wins. */
    final String sources;

    AnsibleSetting(Type type, String sources) {
        this.type = type;
        this.sources = sources;
    }

    /** Returns the name under which a plan stores the setting. */
    String key() {
        return key;
    }
}
