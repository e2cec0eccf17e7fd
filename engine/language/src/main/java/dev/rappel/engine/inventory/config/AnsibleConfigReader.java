package dev.rappel.engine.inventory.config;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads Ansible's configuration from its file and from the environment, which takes precedence. */
public final class AnsibleConfigReader {
    private static final String HOST_KEY_CHECKING =
            "defaults.host_key_checking ssh_connection.host_key_checking ANSIBLE_HOST_KEY_CHECKING ANSIBLE_SSH_HOST_KEY_CHECKING";

    /**
     * A setting's value as written.
     *
     * @param directory the directory that relative paths start from
     */
    private record Found(String value, SourceSpan name, Path directory) {}

    private final Map<String, String> environment;
    private final Path workingDirectory;
    private final DiagnosticCollector problems;
    private Optional<Path> path = Optional.empty();
    private Optional<AnsibleConfigFile> file = Optional.empty();
    private boolean warnedAboutHostKeys;

    /** @param workingDirectory an absolute path */
    public AnsibleConfigReader(Map<String, String> environment, Path workingDirectory, DiagnosticCollector problems) {
        this.environment = environment;
        this.workingDirectory = workingDirectory;
        this.problems = problems;
    }

    /** Reads only where roles and collections are installed, and only from the environment. */
    public AnsibleConfig readSearchPaths() {
        return read(List.of(
                AnsibleSetting.HOME,
                AnsibleSetting.ROLES_PATH,
                AnsibleSetting.COLLECTIONS_PATH,
                AnsibleSetting.ANSIBLE_VERSION));
    }

    /** Reads all settings, from the given file or else from the first one that Ansible would find. */
    public AnsibleConfig read(Optional<Path> given) {
        path = given.map(workingDirectory::resolve).or(this::locate).map(Path::normalize);
        file = path.map(found -> AnsibleConfigFile.read(found, problems));
        find(HOST_KEY_CHECKING).filter(found -> !bool(found)).ifPresent(this::warnAboutHostKeys);
        for (UnsupportedAnsibleSettings.Rule rule : UnsupportedAnsibleSettings.RULES) {
            find(rule.sources()).filter(found -> !rule.accepts(found.value())).ifPresent(found -> report(found, rule));
        }
        return read(List.of(AnsibleSetting.values()));
    }

    private Optional<Path> locate() {
        Optional<Path> named = Optional.ofNullable(environment.get("ANSIBLE_CONFIG"))
                .filter(name -> !name.isEmpty())
                .map(name -> absolute(name, workingDirectory))
                .map(name -> Files.isDirectory(name) ? name.resolve(AnsibleConfigFile.NAME) : name);
        return named.filter(Files::isReadable)
                .or(this::inWorkingDirectory)
                .or(() -> Stream.of(
                                absolute("~/.ansible.cfg", workingDirectory),
                                AnsibleInstallation.of(environment).configFile())
                        .filter(Files::isReadable)
                        .findFirst());
    }

    private Optional<Path> inWorkingDirectory() {
        Path candidate = workingDirectory.resolve(AnsibleConfigFile.NAME);
        if (!Files.isReadable(candidate)) {
            return Optional.empty();
        }
        if (isWorldWritable(workingDirectory)) {
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.ANSIBLE_CONFIG,
                            candidate + " is ignored because every user can write to its directory")
                    .help("run `chmod o-w .`, or name the file with `--ansible-config`"));
            return Optional.empty();
        }
        return Optional.of(candidate);
    }

    private static boolean isWorldWritable(Path directory) {
        try {
            return Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_WRITE);
        } catch (IOException e) {
            return true;
        }
    }

    private AnsibleConfig read(List<AnsibleSetting> settings) {
        Map<String, List<String>> values = new HashMap<>();
        for (AnsibleSetting setting : settings) {
            Optional<Found> found = find(setting.sources);
            if (found.isPresent()) {
                values.put(setting.key(), items(setting, found.get()));
            }
        }
        return new AnsibleConfig(path.map(Path::toString), values);
    }

    private Optional<Found> find(String sources) {
        for (String source : List.of(sources.split(" ")).reversed()) {
            Optional<Found> found = source.contains(".") ? inFile(source) : inEnvironment(source);
            if (found.isPresent() && !found.get().value().isBlank()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Found> inFile(String key) {
        return file.flatMap(settings -> settings.find(key))
                .map(entry -> new Found(
                        entry.value(), entry.span(), path.map(Path::getParent).orElse(workingDirectory)));
    }

    private Optional<Found> inEnvironment(String name) {
        return Optional.ofNullable(environment.get(name))
                .map(value -> new Found(
                        value,
                        new SourceText("environment", name + "=" + value).span(0, name.length()),
                        workingDirectory));
    }

    private List<String> items(AnsibleSetting setting, Found found) {
        return switch (setting.type) {
            case TEXT -> List.of(found.value());
            case BOOLEAN -> List.of(Boolean.toString(bool(found)));
            case NUMBER -> number(found);
            case VERSION -> version(found);
            case LIST -> split(found, ",").toList();
            case PATH -> paths(Stream.of(found.value()), found);
            case PATH_LIST -> paths(split(found, ","), found);
            case SEARCH_PATH -> paths(split(found, ":"), found);
            case SSH_ARGUMENTS -> sshArguments(found);
        };
    }

    /** As in Ansible, a value that is not a boolean is false. */
    private static boolean bool(Found found) {
        return found.value().strip().matches("(?i)y|yes|on|1|1\\.0|true|t");
    }

    private List<String> version(Found found) {
        if (AnsibleConfig.isVersion(found.value().strip())) {
            return List.of(found.value().strip());
        }
        problems.add(error(found, "must be " + AnsibleConfig.VERSIONS).help("correct or remove the setting"));
        return List.of();
    }

    private List<String> number(Found found) {
        if (found.value().strip().matches("[1-9][0-9]{0,5}")) {
            return List.of(found.value().strip());
        }
        problems.add(error(found, "must be a positive integer").help("correct or remove the setting"));
        return List.of();
    }

    private static Stream<String> split(Found found, String separator) {
        return Stream.of(found.value().split(separator)).map(String::strip).filter(item -> !item.isEmpty());
    }

    private List<String> paths(Stream<String> names, Found found) {
        return names.map(name -> absolute(name, found.directory()).toString()).toList();
    }

    /** Expands {@code ~}, environment variables and Ansible's placeholder for the working directory. */
    private Path absolute(String name, Path directory) {
        String expanded = Pattern.compile("\\$(\\w+)|\\$\\{(\\w+)}")
                .matcher(name.replace("{{CWD}}", workingDirectory.toString()))
                .replaceAll(variable -> Matcher.quoteReplacement(environment.getOrDefault(
                        Objects.requireNonNullElse(variable.group(1), variable.group(2)), variable.group())));
        boolean inHome = expanded.equals("~") || expanded.startsWith("~/");
        return directory
                .resolve(inHome ? AnsibleConfig.userHome(environment) + expanded.substring(1) : expanded)
                .normalize();
    }

    private List<String> sshArguments(Found found) {
        ShellWords split = ShellWords.split(found.value(), ShellWords.Dialect.SHLEX_WITH_COMMENTS);
        if (split.unclosed().isPresent()) {
            problems.add(error(found, "has an unclosed quote").help("close it"));
            return List.of();
        }
        ConfiguredSshArguments arguments = ConfiguredSshArguments.of(split.texts(), workingDirectory);
        if (arguments.weakened()) {
            warnAboutHostKeys(found);
        }
        return List.of(arguments.text());
    }

    private void warnAboutHostKeys(Found found) {
        if (!warnedAboutHostKeys) {
            warnedAboutHostKeys = true;
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.ANSIBLE_CONFIG,
                            "host keys are checked despite `" + found.name().text() + "`",
                            found.name())
                    .help("add the hosts to known_hosts, or set `StrictHostKeyChecking accept-new` in ~/.ssh/config"));
        }
    }

    private void report(Found found, UnsupportedAnsibleSettings.Rule rule) {
        Diagnostic diagnostic = rule.refused()
                ? error(found, "is not supported with this value").note("ignoring it would change what a playbook does")
                : Diagnostic.warning(
                        InventoryErrorCode.ANSIBLE_CONFIG, "`" + found.name().text() + "` has no effect", found.name());
        problems.add(diagnostic.help(rule.help()));
    }

    private static Diagnostic error(Found found, String problem) {
        return Diagnostic.error(
                InventoryErrorCode.BAD_ANSIBLE_CONFIG, "`" + found.name().text() + "` " + problem, found.name());
    }
}
