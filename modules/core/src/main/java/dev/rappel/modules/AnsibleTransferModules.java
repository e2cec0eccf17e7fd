package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.query.PingModule;
import dev.rappel.modules.setup.SetupModule;
import java.util.List;

/** Registers Ansible's modules for facts, downloads, archives and probes. */
public final class AnsibleTransferModules implements AnsibleModuleSource {

    @Override
    public List<AnsibleModule> modules() {
        return List.of(
                AnsibleModule.of(SetupModule.SPEC, SetupModule::new, "ansible.builtin.gather_facts"),
                AnsibleModule.of(PingModule.SPEC, PingModule::new));
    }
}
