package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.file.SlurpModule;
import dev.rappel.modules.file.find.FindModule;
import java.util.List;

/** Registers Ansible's modules for files. */
public final class AnsibleFileModules implements AnsibleModuleSource {

    @Override
    public List<AnsibleModule> modules() {
        return List.of(
                AnsibleModule.of(SlurpModule.SPEC, SlurpModule::new),
                AnsibleModule.of(FindModule.SPEC, FindModule::new));
    }
}
