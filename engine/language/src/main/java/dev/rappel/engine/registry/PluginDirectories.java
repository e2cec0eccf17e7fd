package dev.rappel.engine.registry;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** The directories that plug-ins are loaded from. None depends on the current directory, which may be untrusted. */
public record PluginDirectories(List<Path> directories) {
    public static final String VARIABLE = "RAPPEL_PLUGINS";
    private static final Path SYSTEM = Path.of("/etc/rappel/plugins");

    public PluginDirectories {
        directories = List.copyOf(directories);
    }

    /** Returns the system's directory, and those in {@value #VARIABLE} or else the user's. */
    public static PluginDirectories of(Map<String, String> environment, Path home) throws Failure {
        List<Path> directories = new ArrayList<>();
        addIfPresent(SYSTEM, directories);
        String configured = environment.getOrDefault(VARIABLE, "");
        if (configured.isEmpty()) {
            String xdg = environment.getOrDefault("XDG_CONFIG_HOME", "");
            Path config = xdg.startsWith("/") ? Path.of(xdg) : home.resolve(".config");
            addIfPresent(config.resolve("rappel/plugins"), directories);
        }
        for (String entry : configured.split(":", -1)) {
            if (entry.startsWith("/")) {
                directories.add(Path.of(entry));
            } else if (!entry.isEmpty()) {
                throw Failure.of(Failure.Kind.USAGE, VARIABLE + " contains the relative path " + entry)
                        .help("use an absolute path, so that the same guards apply in every directory");
            }
        }
        return new PluginDirectories(directories);
    }

    private static void addIfPresent(Path directory, List<Path> directories) {
        if (directory.isAbsolute() && Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            directories.add(directory);
        }
    }

    /** Loads every jar in the directories. A jar that is found twice, as through a symlink, is loaded once. */
    public List<Plugin> load() throws Failure {
        SortedSet<Path> jars = new TreeSet<>();
        for (Path directory : directories) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "*.jar")) {
                for (Path entry : entries) {
                    jars.add(entry.toRealPath());
                }
            } catch (IOException e) {
                throw Failure.of(Failure.Kind.INVALID, "cannot read the plug-in directory " + directory)
                        .because(e)
                        .help("fix the directory, or set " + VARIABLE + " to directories that contain jars");
            }
        }
        List<Plugin> plugins = new ArrayList<>();
        for (Path jar : jars) {
            plugins.add(Plugin.load(jar));
        }
        return plugins;
    }
}
