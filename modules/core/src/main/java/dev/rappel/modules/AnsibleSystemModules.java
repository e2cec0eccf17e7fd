package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.query.GetentModule;
import dev.rappel.modules.query.PackageFactsModule;
import dev.rappel.modules.query.ServiceFactsModule;
import java.util.List;

/** Registers Ansible's modules for packages, accounts, system settings and facts. */
public final class AnsibleSystemModules implements AnsibleModuleSource {

    @Override
    public List<AnsibleModule> modules() {
        return List.of(
                AnsibleModule.of(GetentModule.SPEC, GetentModule::new),
                AnsibleModule.of(PackageFactsModule.SPEC, PackageFactsModule::new),
                AnsibleModule.of(ServiceFactsModule.SPEC, ServiceFactsModule::new));
    }
}
