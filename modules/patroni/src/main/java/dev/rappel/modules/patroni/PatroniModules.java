package dev.rappel.modules.patroni;

import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import java.util.List;

/** Registers the Patroni modules. */
public final class PatroniModules implements ModuleSource {
    @Override
    public String name() {
        return "Rappel's Patroni modules";
    }

    @Override
    public List<ModuleRegistration> modules() {
        return List.of(
                new ModuleRegistration(PatroniHealthModule.SPEC, PatroniHealthModule::new),
                new ModuleRegistration(PostgresRestartModule.SPEC, PostgresRestartModule::new),
                new ModuleRegistration(EtcdCompatibilityModule.SPEC, EtcdCompatibilityModule::new));
    }
}
