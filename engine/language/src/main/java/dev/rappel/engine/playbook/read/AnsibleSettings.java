package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.config.AnsibleConfig;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings for reading Ansible's language. Roles are always written in it, so the paths also apply to native plays.
 *
 * @param enabled whether playbooks are read as Ansible playbooks
 * @param rolesPath the absolute directories that are searched for roles, after those next to the playbook
 * @param collectionsPath the absolute directories that are searched for collections, after the one next to the playbook
 * @param become whether tasks run as root unless they specify otherwise
 * @param verbosity the number of {@code -v} options
 */
public record AnsibleSettings(
        boolean enabled,
        List<Path> rolesPath,
        List<Path> collectionsPath,
        boolean become,
        int verbosity,
        AnsibleConfig config,
        AnsibleCoreUse core) {

    /** Native playbooks, with no installed roles or collections. */
    public static final AnsibleSettings NONE = new AnsibleSettings(
            false,
            List.of(),
            List.of(),
            false,
            0,
            AnsibleConfig.NONE,
            new AnsibleCoreUse(AnsibleCoreUse.Mode.FORBIDDEN, List.of()));

    public AnsibleSettings {
        rolesPath = List.copyOf(rolesPath);
        collectionsPath = List.copyOf(collectionsPath);
    }

    /** Returns the same settings for reading an Ansible playbook. */
    public AnsibleSettings enable() {
        return new AnsibleSettings(true, rolesPath, collectionsPath, become, verbosity, config, core);
    }

    public AnsibleSettings with(AnsibleCoreUse other) {
        return new AnsibleSettings(enabled, rolesPath, collectionsPath, become, verbosity, config, other);
    }
}
