package dev.rappel.engine.module;

import java.util.function.Supplier;

/**
 * A module as registered by its source.
 *
 * @param spec its declaration, which is loaded for all modules
 * @param maker instantiates the module when a task uses it
 */
public record ModuleRegistration(ModuleSpec<?> spec, Supplier<Module<?, ?>> maker) {}
