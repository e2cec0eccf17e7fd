package dev.rappel.ansible.task;

import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Modules;
import java.util.Set;

/** Applies {@code check_mode: true} to a module that Rappel implements. */
final class CheckMode {
    /** The modules that Ansible skips in check mode. */
    private static final Set<String> SKIPPED = Keywords.words("fetch raw tempfile uri wait_for wait_for_connection");

    private CheckMode() {}

    /** Returns the module to call in place of the given one. */
    static ModuleSpec<?> apply(ModuleSpec<?> spec, Modules modules) {
        Module<?, ?> module = modules.module(spec);
        boolean skipped = SKIPPED.contains(Action.shortName(spec.name()));
        if (!skipped && module.isReadOnly()) {
            return spec;
        }
        Module<?, ?> checking = skipped ? new SkippedModule<>(spec) : new CheckModeModule<>(module);
        return spec.implementedBy(spec.name(), () -> checking);
    }
}
