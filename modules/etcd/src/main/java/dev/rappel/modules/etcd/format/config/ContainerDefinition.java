package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.config.UnitEnvironment.Assigned;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The container that a unit creates at its next start, according to the files on disk: a {@code docker run} or {@code
 * podman run} in {@code ExecStart} or in the script that it starts, or a Quadlet file.
 */
public final class ContainerDefinition {
    static final Set<String> ENGINES = Set.of("docker", "podman");
    private static final Set<String> KEEPING_VERBS = Set.of("start", "stop", "restart", "kill", "wait");

    /** The options of {@code run} that take no value. */
    private static final Pattern SWITCH = Pattern.compile("-[ditPq]+|--(detach|interactive|tty|rm|rmi|init|privileged"
            + "|read-only|read-only-tmpfs|replace|no-healthcheck|no-hosts|no-hostname|oom-kill-disable|publish-all"
            + "|sig-proxy|env-host|http-proxy|quiet|tls-verify|disable-content-trust|passwd|unsetenv-all)");

    private static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9][\\w./:@-]*");

    /**
     * A mount, whose paths may contain variables that could not be expanded.
     *
     * @param source a path on the host or the name of a volume; empty for a tmpfs or an anonymous volume
     */
    public record Volume(String source, String destination) {}

    private final ConfigSources source;
    private final String unitPath;
    private final List<Volume> volumes = new ArrayList<>();
    private final List<Assigned> fileVariables = new ArrayList<>();
    private final List<Assigned> variables = new ArrayList<>();
    private final List<String> otherOptions = new ArrayList<>();
    private UnitEnvironment inherited;
    private String image = "";
    private List<ConfigSetting> flags = List.of();
    private Optional<Function<String, TextEdit>> addition = Optional.empty();
    private boolean inheritsAll;
    private boolean complete = true;

    private ContainerDefinition(ConfigSources source, UnitEnvironment inherited) {
        this.source = source;
        this.inherited = inherited;
        unitPath = source.unitFiles().isEmpty()
                ? source.unit()
                : source.unitFiles().getFirst().path();
    }

    /** Returns the definition; empty if the unit has none, or if it cannot be known without running something. */
    public static Optional<ContainerDefinition> of(ConfigSources source) {
        UnitCommands unit = new UnitCommands(source);
        ContainerDefinition definition = new ContainerDefinition(source, unit.environment());
        if (unit.lines("Container", "Image").isEmpty()) {
            definition.readExecStart(unit);
        } else {
            definition.readQuadlet(unit);
        }
        return Optional.of(definition)
                .filter(read -> read.complete && IMAGE.matcher(read.image).matches());
    }

    /** Whether the unit only starts and stops a container that exists already, as kolla-ansible's does. */
    public static boolean keepsContainer(ConfigSources source) {
        UnitCommands unit = new UnitCommands(source);
        return !unit.lines("Service", "ExecStart").isEmpty()
                && unit.lines("Container", "Image").isEmpty()
                && Stream.of("ExecStartPre", "ExecStart", "ExecStartPost", "ExecStop", "ExecStopPost")
                        .flatMap(key -> unit.lines("Service", key).stream())
                        .map(unit::words)
                        .allMatch(words -> words.size() > 1
                                && ENGINES.contains(
                                        UnitCommands.executable(words).baseName())
                                && KEEPING_VERBS.contains(words.get(1).value()));
    }

    public String image() {
        return image;
    }

    public List<Volume> volumes() {
        return List.copyOf(volumes);
    }

    /** Returns the engine's options that are neither mounts nor variables, such as the container's name. */
    List<String> otherOptions() {
        return List.copyOf(otherOptions);
    }

    List<ConfigSetting> flags() {
        return flags;
    }

    /** Returns the container's variables. Those given one by one override the env files. */
    List<Assigned> variables() {
        return Stream.concat(fileVariables.stream(), variables.stream()).toList();
    }

    /** Whether the container gets all variables of the unit, so that a drop-in can add one. */
    boolean inheritsUnitEnvironment() {
        return inheritsAll;
    }

    /** Returns the edit that gives the container another variable; empty if no file can take it. */
    Optional<TextEdit> add(String name, String value) {
        return addition.map(edit -> edit.apply(name + "=" + value));
    }

    private void readExecStart(UnitCommands unit) {
        List<WrapperScript.Command> runs = unit.started()
                .filter(command -> afterRun(command.words()).isPresent())
                .toList();
        if (runs.size() == 1) {
            inherited = runs.getFirst().environment();
            List<CommandWord> rest =
                    readOptions(afterRun(runs.getFirst().words()).orElseThrow());
            if (!rest.isEmpty()) {
                readImage(rest.getFirst(), rest.subList(1, rest.size()));
                addition = addition.or(() -> rest.getFirst()
                        .origin()
                        .map(at -> variable -> new TextEdit(
                                at.path(),
                                at.word().start(),
                                at.word().start(),
                                "-e " + UnitWordSplitter.quoted(variable) + " ")));
            }
        }
    }

    /** Returns the arguments of {@code docker run}, which another program such as sdnotify-proxy may start. */
    private static Optional<List<CommandWord>> afterRun(List<CommandWord> words) {
        for (int i = 0; i + 2 < words.size(); i++) {
            int verb = words.get(i + 1).value().equals("container") ? i + 2 : i + 1;
            if (ENGINES.contains(
                            UnitCommands.executable(words.subList(i, i + 1)).baseName())
                    && words.get(verb).value().equals("run")) {
                return Optional.of(words.subList(verb + 1, words.size()));
            }
        }
        return Optional.empty();
    }

    /** Reads the engine's options, and returns the arguments after them. */
    private List<CommandWord> readOptions(List<CommandWord> words) {
        int next = 0;
        while (next < words.size() && words.get(next).value().startsWith("-")) {
            CommandWord option = words.get(next++);
            String text = option.value();
            if (SWITCH.matcher(text).matches()) {
                readOption(text, "true", Optional.empty());
            } else if (text.startsWith("--") && text.contains("=")) {
                int equals = text.indexOf('=');
                readOption(text.substring(0, equals), text.substring(equals + 1), location(option, option));
            } else if (!text.startsWith("--") && text.length() > 2) {
                readOption(text.substring(0, 2), text.substring(2).replaceFirst("^=", ""), location(option, option));
            } else if (next < words.size()) {
                CommandWord value = words.get(next++);
                readOption(text, value.value(), location(option, value));
            }
        }
        return words.subList(next, words.size());
    }

    private static Optional<SettingLocation> location(CommandWord option, CommandWord value) {
        return option.origin()
                .flatMap(first -> value.origin()
                        .filter(last -> last.path().equals(first.path()) && !ConfigSources.isPackaged(last.path()))
                        .map(last -> new SettingLocation.RunVariable(
                                first.path(),
                                first.text(),
                                first.word().start(),
                                last.word().end())));
    }

    private void readOption(String name, String value, Optional<SettingLocation> location) {
        switch (name) {
            case "-v", "--volume" -> readVolume(value);
            case "--mount" -> readMount(value);
            case "--tmpfs" -> volumes.add(new Volume("", value.replaceFirst(":.*", "")));
            case "--volumes-from" -> volumes.add(new Volume(CommandWord.UNKNOWN, CommandWord.UNKNOWN));
            case "--env-file" -> readEnvironmentFile(value);
            case "--env-host" -> {
                if (value.equals("true")) {
                    inheritAll();
                }
            }
            case "-e", "--env" -> {
                String[] parts = value.split("=", 2);
                if (parts.length == 2) {
                    variables.add(
                            new Assigned(parts[0], parts[1], location.orElse(new SettingLocation.Running(unitPath))));
                } else {
                    inherited
                            .last(value)
                            .ifPresent(own -> variables.add(
                                    new Assigned(value, own.value(), new SettingLocation.Running(unitPath))));
                }
            }
            default -> otherOptions.add(name + "=" + value);
        }
    }

    private void readVolume(String volume) {
        String[] parts = volume.split(":", 3);
        volumes.add(parts.length == 1 ? new Volume("", parts[0]) : new Volume(parts[0], parts[1]));
        // An overlay mount discards what is written to it.
        if (parts.length == 3 && List.of(parts[2].split(",")).contains("O")) {
            volumes.set(volumes.size() - 1, new Volume("", parts[1]));
        }
    }

    private void readMount(String mount) {
        String origin = "";
        String destination = CommandWord.UNKNOWN;
        for (String field : mount.split(",", -1)) {
            String value = field.substring(field.indexOf('=') + 1);
            switch (field.replaceFirst("=.*", "")) {
                case "source", "src" -> origin = value;
                case "target", "destination", "dst", "dest" -> destination = value;
                default -> {}
            }
        }
        volumes.add(new Volume(mount.matches("(.*,)?type=(?!bind|volume).*") ? "" : origin, destination));
    }

    private void readEnvironmentFile(String name) {
        if (name.matches("(?s)<\\(env[;)].*")) {
            inheritAll();
            return;
        }
        String path = source.links().getOrDefault(name, name);
        String text = source.containerFiles().get(path);
        if (text == null) {
            complete = false;
            return;
        }
        for (ParsedEnvironmentFile.Variable variable :
                ParsedEnvironmentFile.of(path, text).variables()) {
            fileVariables.add(new Assigned(
                    variable.name(), variable.value(), new SettingLocation.FileVariable(path, text, variable)));
        }
        String newline = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
        addition = Optional.of(variable -> new TextEdit(path, text.length(), text.length(), newline + variable + "\n"));
    }

    private void inheritAll() {
        inheritsAll = true;
        fileVariables.addAll(inherited.all());
    }

    /** Reads the image and what follows it: etcd's flags, after its path unless that is the entrypoint. */
    private void readImage(CommandWord name, List<CommandWord> command) {
        image = name.value();
        boolean named = !command.isEmpty() && command.getFirst().baseName().equals("etcd");
        Optional<List<ConfigSetting>> parsed =
                CommandWord.flags(command.subList(named ? 1 : 0, command.size()), unitPath);
        complete &= parsed.isPresent();
        flags = parsed.orElse(List.of());
    }

    /** Reads the keys of podman-systemd.unit(5) that correspond to the options above. */
    private void readQuadlet(UnitCommands unit) {
        String section = "Container";
        unit.words(section, "Volume").forEach(volume -> readVolume(quadletVolume(volume.value())));
        unit.words(section, "Mount").forEach(mount -> readMount(quadletMount(mount.value())));
        unit.words(section, "Tmpfs").forEach(path -> readOption("--tmpfs", path.value(), Optional.empty()));
        unit.words(section, "EnvironmentFile").forEach(file -> readEnvironmentFile(besideQuadlet(file.value())));
        unit.words(section, "EnvironmentHost").forEach(on -> readOption("--env-host", on.value(), Optional.empty()));
        for (UnitCommands.Line line : unit.lines(section, "Environment")) {
            variables.addAll(UnitEnvironment.assigned(line.unit(), line.directive(), source.specifiers()));
        }
        boolean onlyOptions = readOptions(unit.words(section, "PodmanArgs")).isEmpty();
        UnitCommands.Line line = unit.lines(section, "Image").getLast();
        List<CommandWord> name = unit.words(line);
        List<UnitCommands.Line> exec = unit.lines(section, "Exec");
        if (onlyOptions && name.size() == 1 && !name.getFirst().value().matches(".*\\.(image|build)")) {
            readImage(name.getFirst(), exec.isEmpty() ? List.of() : unit.words(exec.getLast()));
        }
        int start = line.directive().lineStart();
        addition = addition.or(() -> Optional.of(variable -> new TextEdit(
                line.unit().path(), start, start, "Environment=" + UnitWordSplitter.literal(variable) + "\n")));
    }

    private String quadletMount(String mount) {
        return Stream.of(mount.split(",", -1))
                .map(field -> field.matches("(source|src)=.*")
                        ? "source=" + quadletVolume(field.substring(field.indexOf('=') + 1))
                        : field)
                .collect(Collectors.joining(","));
    }

    /** Resolves a relative path, or the name of a {@code .volume} file. */
    private String quadletVolume(String volume) {
        String origin = volume.replaceFirst(":.*", "");
        String rest = volume.substring(origin.length());
        if (!origin.endsWith(".volume")) {
            return origin.startsWith(".") ? besideQuadlet(origin) + rest : volume;
        }
        String text = source.containerFiles().getOrDefault(besideQuadlet(origin), "");
        return ParsedUnitFile.of(origin, text).directives("Volume", "VolumeName").stream()
                        .map(name -> text.substring(name.start(), name.end()).strip())
                        .reduce("systemd-" + origin.replaceFirst("\\.volume$", ""), (_, last) -> last)
                + rest;
    }

    private String besideQuadlet(String path) {
        return Path.of(unitPath).resolveSibling(path).normalize().toString();
    }
}
