package dev.rappel.cli.session;

import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.registry.PluginDirectories;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The bundled modules and guards and those of the plug-ins, loaded once so that a whole command sees the same. */
public final class InstalledModules {
    private static @Nullable Modules loaded;

    private InstalledModules() {}

    public static synchronized Modules get() throws Failure {
        if (loaded == null) {
            Path home = Path.of(System.getProperty("user.home"));
            loaded = Modules.installed()
                    .with(PluginDirectories.of(System.getenv(), home).load());
        }
        return loaded;
    }
}
