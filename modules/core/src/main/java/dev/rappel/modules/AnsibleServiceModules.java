package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.command.AnsibleCommand;
import dev.rappel.modules.command.AnsibleCommandModule;
import dev.rappel.modules.control.AnsibleAssertModule;
import dev.rappel.modules.control.AnsibleDebugModule;
import dev.rappel.modules.control.AnsibleFailModule;
import dev.rappel.modules.control.AnsiblePauseModule;
import dev.rappel.modules.control.AnsibleSetFactModule;
import dev.rappel.modules.host.AnsibleRebootModule;
import dev.rappel.modules.systemd.AnsibleSystemdModule;
import java.util.List;
import java.util.Map;

/** Registers Ansible's modules for commands, services and control flow. */
public final class AnsibleServiceModules implements AnsibleModuleSource {
    @Override
    public List<AnsibleModule> modules() {
        return List.of(
                command(AnsibleCommandModule.COMMAND),
                command(AnsibleCommandModule.SHELL),
                command(AnsibleCommandModule.RAW),
                command(AnsibleCommandModule.SCRIPT).withSource(AnsibleModule.Source.FILE),
                AnsibleModule.of(
                                AnsibleSystemdModule.SPEC,
                                AnsibleSystemdModule::new,
                                "ansible.builtin.systemd",
                                "ansible.builtin.service")
                        .withAliases(Map.of(
                                "service", "name",
                                "unit", "name",
                                "daemon-reload", "daemon_reload",
                                "daemon-reexec", "daemon_reexec",
                                "args", "arguments")),
                AnsibleModule.of(AnsibleRebootModule.SPEC, AnsibleRebootModule::new),
                AnsibleModule.of(AnsiblePauseModule.SPEC, AnsiblePauseModule::new),
                AnsibleModule.of(AnsibleDebugModule.SPEC, AnsibleDebugModule::new),
                AnsibleModule.of(AnsibleSetFactModule.SPEC, AnsibleSetFactModule::new),
                AnsibleModule.of(AnsibleAssertModule.SPEC, AnsibleAssertModule::new)
                        .withAliases(Map.of("msg", "fail_msg")),
                AnsibleModule.of(AnsibleFailModule.SPEC, AnsibleFailModule::new));
    }

    private static <A extends Record & AnsibleCommand> AnsibleModule command(ModuleSpec<A> spec) {
        return AnsibleModule.of(spec, () -> new AnsibleCommandModule<>(spec));
    }
}
