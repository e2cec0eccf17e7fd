package dev.rappel.engine.inventory;

/**
 * Where a layer of variables was defined.
 *
 * @param of the name of the group, host, file, play or task; may be empty
 */
public record VariableOrigin(Kind kind, String of) {
    /** The kinds of origin, in Ansible's ascending order of precedence. */
    public enum Kind {
        /** Connection options such as {@code --user}, which every variable overrides. */
        COMMAND_LINE("command line"),
        /** A play's defaults, used when nothing else defines the variable. */
        DEFAULTS("defaults of the play"),
        /** {@code [web:vars]} or {@code vars:} in an inventory. */
        GROUP("group"),
        /** {@code group_vars/} beside the inventory or the playbook. */
        GROUP_FILE("group_vars of"),
        /** Variables on the host's line in an INI inventory, or under its entry in a YAML inventory. */
        HOST("host"),
        /** {@code host_vars/} beside the inventory or the playbook. */
        HOST_FILE("host_vars of"),
        /** Read-only variables such as {@code inventory_hostname}. */
        BUILT_IN("built in"),
        PLAY("vars of the play"),
        PLAY_FILE("vars_files"),
        TASK("vars of the task"),
        REGISTERED("registered by"),
        /** The {@code vars} of an {@code include_tasks}. */
        INCLUDE("vars of include_tasks"),
        EXTRA("-e");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /**
     * Describes the origin for diagnostics, such as {@code group web} or {@code host_vars of db1}.
     */
    @Override
    public String toString() {
        return of.isEmpty() ? kind.words : kind.words + " " + of;
    }
}
