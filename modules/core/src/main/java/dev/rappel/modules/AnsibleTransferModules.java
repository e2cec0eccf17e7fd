package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.file.archive.AnsibleUnarchiveModule;
import dev.rappel.modules.file.download.AnsibleGetUrlModule;
import dev.rappel.modules.probe.AnsibleUriModule;
import dev.rappel.modules.probe.AnsibleWaitForModule;
import dev.rappel.modules.probe.WaitForConnectionModule;
import dev.rappel.modules.query.PingModule;
import dev.rappel.modules.setup.SetupModule;
import java.util.List;
import java.util.Map;

/** Registers Ansible's modules for facts, downloads, archives and probes. */
public final class AnsibleTransferModules implements AnsibleModuleSource {

    @Override
    public List<AnsibleModule> modules() {
        return List.of(
                AnsibleModule.of(SetupModule.SPEC, SetupModule::new, "ansible.builtin.gather_facts"),
                AnsibleModule.of(AnsibleGetUrlModule.SPEC, AnsibleGetUrlModule::new)
                        .withAliases(Map.of("username", "url_username", "password", "url_password")),
                AnsibleModule.of(AnsibleUriModule.SPEC, AnsibleUriModule::new)
                        .withAliases(Map.of("user", "url_username", "password", "url_password")),
                AnsibleModule.of(AnsibleUnarchiveModule.SPEC, AnsibleUnarchiveModule::new)
                        .withSource(AnsibleModule.Source.FILE),
                AnsibleModule.of(AnsibleWaitForModule.SPEC, AnsibleWaitForModule::new),
                AnsibleModule.of(WaitForConnectionModule.SPEC, WaitForConnectionModule::new),
                AnsibleModule.of(PingModule.SPEC, PingModule::new));
    }
}
