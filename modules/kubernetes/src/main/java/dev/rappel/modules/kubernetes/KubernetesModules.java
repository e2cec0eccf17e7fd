package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import java.util.List;

/** Registers the Kubernetes modules. */
public final class KubernetesModules implements ModuleSource {
    @Override
    public String name() {
        return "Rappel's Kubernetes modules";
    }

    @Override
    public List<ModuleRegistration> modules() {
        return List.of(new ModuleRegistration(RestartModule.SPEC, RestartModule::new));
    }
}
