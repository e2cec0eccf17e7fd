package dev.rappel.modules.etcd.format.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Configuration sources for tests. */
public final class TestSources {
    private TestSources() {}

    /** Returns the sources of {@code etcd.service}, without symbolic links, scripts or a container. */
    public static ConfigSources ofUnit(
            List<ConfigSources.TextFile> unitFiles,
            List<ConfigSources.TextFile> environmentFiles,
            Map<String, String> configFiles,
            Optional<ConfigSources.Running> process,
            Map<String, String> specifiers) {
        return new ConfigSources(
                "etcd.service",
                unitFiles,
                environmentFiles,
                configFiles,
                process,
                specifiers,
                Map.of(),
                Map.of(),
                Optional.empty(),
                Optional.empty());
    }
}
