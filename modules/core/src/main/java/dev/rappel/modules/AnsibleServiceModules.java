package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.control.AssertModule;
import dev.rappel.modules.control.ControlSpecs;
import dev.rappel.modules.control.DebugModule;
import dev.rappel.modules.control.FailModule;
import dev.rappel.modules.control.SetFactModule;
import java.util.List;

/** Registers Ansible's modules for commands, services and control flow. */
public final class AnsibleServiceModules implements AnsibleModuleSource {

    @Override
    public List<AnsibleModule> modules() {
        return List.of(
                AnsibleModule.of(ControlSpecs.DEBUG, DebugModule::new),
                AnsibleModule.of(ControlSpecs.SET_FACT, SetFactModule::new),
                AnsibleModule.of(ControlSpecs.ASSERT, AssertModule::new),
                AnsibleModule.of(ControlSpecs.FAIL, FailModule::new));
    }
}
