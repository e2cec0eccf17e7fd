package dev.rappel.engine.module;

import dev.rappel.engine.registry.Modules;
import java.util.List;

/** An installation with one module in it. */
public record OnlyModule(Module<?, ?> module) implements ModuleSource {
    public static Modules of(Module<?, ?> module) {
        return Modules.from(List.of(new OnlyModule(module)));
    }

    @Override
    public String name() {
        return "a test";
    }

    @Override
    public List<ModuleRegistration> modules() {
        return List.of(new ModuleRegistration(module.spec(), () -> module));
    }
}
