package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.query.PingModule;
import java.util.List;

/** Registers Ansible's modules for downloads, archives and probes. */
public final class AnsibleTransferModules implements AnsibleModuleSource {

    @Override
    public List<AnsibleModule> modules() {
        return List.of(AnsibleModule.of(PingModule.SPEC, PingModule::new));
    }
}
