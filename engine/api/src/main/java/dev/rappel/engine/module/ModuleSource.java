package dev.rappel.engine.module;

import java.util.List;

/**
 * A provider of modules, discovered with {@link java.util.ServiceLoader}; one per jar or class
 * directory.
 */
public interface ModuleSource {
    /** Returns the name used in messages, such as {@code rappel's own modules}. */
    String name();

    /** Returns the modules of this source, in any order. */
    List<ModuleRegistration> modules();
}
