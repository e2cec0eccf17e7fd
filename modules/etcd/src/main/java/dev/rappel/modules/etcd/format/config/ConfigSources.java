package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The files and process state that a member's configuration is read from.
 *
 * @param unit the unit's full name
 * @param unitFiles the unit file and then its drop-ins, in systemd's order
 * @param environmentFiles the unit's environment files that exist, in order
 * @param configFiles the content of candidate YAML configuration files, by path
 * @param process the running member; empty if it is stopped
 * @param specifiers the values of systemd specifiers such as {@code H} on this host
 * @param links resolved symbolic links, by the path used in the configuration
 * @param scripts the scripts that start the member and the files that they source, by path. Their content is empty
 *     while a process of the host runs
 * @param manifest the static pod manifest; empty if a unit runs the member
 * @param container present if the member runs in a Docker or Podman container
 */
public record ConfigSources(
        String unit,
        List<TextFile> unitFiles,
        List<TextFile> environmentFiles,
        Map<String, String> configFiles,
        Optional<Running> process,
        Map<String, String> specifiers,
        Map<String, String> links,
        Map<String, String> scripts,
        Optional<ParsedPodManifest> manifest,
        Optional<Container> container) {
    /**
     * What else configures a member in a container.
     *
     * @param files the content of the unit's scripts and of the files that they or the engine read, by path
     * @param unchanged whether no file has changed since the process started
     * @param entrypoint what starts etcd in a stopped container, and may change its options; empty if that is etcd itself
     */
    public record Container(Map<String, String> files, boolean unchanged, String entrypoint) {
        public Container {
            files = Map.copyOf(files);
        }
    }

    /** Whether a package owns the file, so that an update would overwrite any edit. */
    static boolean isPackaged(String path) {
        return path.startsWith("/usr/lib/") || path.startsWith("/lib/");
    }

    /**
     * The running process, which reveals the options that a wrapper passed to it.
     *
     * @param command the command line, starting with the binary
     * @param environment the relevant variables, as {@code NAME=value}
     * @param workingDirectory the working directory
     * @param owner the UID and GID, such as {@code 0:0}
     */
    public record Running(List<String> command, List<String> environment, String workingDirectory, String owner) {
        public Running {
            command = List.copyOf(command);
            environment = List.copyOf(environment);
        }
    }

    public record TextFile(String path, String text) {}

    public ConfigSources {
        unitFiles = List.copyOf(unitFiles);
        environmentFiles = List.copyOf(environmentFiles);
        configFiles = Map.copyOf(configFiles);
        specifiers = Map.copyOf(specifiers);
        links = Map.copyOf(links);
        scripts = Map.copyOf(scripts);
    }

    /** Returns the content of every file that may define the member's command or container, by path. */
    Map<String, String> containerFiles() {
        Map<String, String> files =
                new HashMap<>(container.map(Container::files).orElse(scripts));
        Stream.concat(unitFiles.stream(), environmentFiles.stream())
                .forEach(file -> files.put(file.path(), file.text()));
        return files;
    }

    /** Returns a copy in which one of {@link #containerFiles} has another content. A new file is the last drop-in. */
    public ConfigSources with(String path, String text) {
        UnaryOperator<TextFile> edit = file -> file.path().equals(path) ? new TextFile(path, text) : file;
        List<TextFile> units = new ArrayList<>(unitFiles.stream().map(edit).toList());
        if (!containerFiles().containsKey(path)) {
            units.add(new TextFile(path, text));
        }
        Map<String, String> files =
                new HashMap<>(container.map(Container::files).orElse(Map.of()));
        files.replace(path, text);
        return new ConfigSources(
                unit,
                units,
                environmentFiles.stream().map(edit).toList(),
                configFiles,
                process,
                specifiers,
                links,
                scripts,
                manifest,
                container.map(old -> new Container(files, false, old.entrypoint())));
    }

    /** Whether the executable is a wrapper script, which may itself be named {@code etcd}. */
    boolean isScript(String executable) {
        return scripts.containsKey(links.getOrDefault(executable, executable));
    }
}
