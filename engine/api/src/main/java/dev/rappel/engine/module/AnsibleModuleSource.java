package dev.rappel.engine.module;

import java.util.List;

/** A provider of {@link AnsibleModule}s, discovered with {@link java.util.ServiceLoader} when a role or playbook needs one. */
public interface AnsibleModuleSource {

    List<AnsibleModule> modules();
}
