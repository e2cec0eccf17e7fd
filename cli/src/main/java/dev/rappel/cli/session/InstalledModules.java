package dev.rappel.cli.session;

import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.registry.PluginDirectories;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;

/**
 * The bundled modules and guards and those of the plug-ins: a constant of the process, loaded on first use. What
 * depends on a run belongs in a registry derived from it, as with {@link Modules#guardedBy}.
 */
public final class InstalledModules {
    private interface LoadResult {
        Modules orElseThrow() throws Failure;
    }

    private static final LoadResult LOADED = load();

    private InstalledModules() {}

    public static Modules get() throws Failure {
        return LOADED.orElseThrow();
    }

    private static LoadResult load() {
        try {
            Path home = Path.of(System.getProperty("user.home"));
            Modules modules = Modules.installed()
                    .with(PluginDirectories.of(System.getenv(), home).load());
            return () -> modules;
        } catch (Failure failure) {
            return () -> {
                throw failure;
            };
        }
    }
}
