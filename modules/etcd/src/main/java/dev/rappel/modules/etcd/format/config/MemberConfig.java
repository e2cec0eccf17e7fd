package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member's parsed configuration, with the location of each option.
 *
 * @param source the files that it was read from
 * @param settings every occurrence of every option, flags first; flags are included even with a
 *     configuration file, because etcd still parses them
 * @param executable the executable that the unit starts
 * @param wrapper whether that executable is a wrapper around etcd
 * @param configFile the YAML file, which overrides all flags and variables
 * @param parseError why the configuration could not be parsed, if so
 */
public record MemberConfig(
        ConfigSources source,
        List<ConfigSetting> settings,
        String executable,
        boolean wrapper,
        Optional<String> configFile,
        Optional<String> parseError) {

    public MemberConfig {
        settings = List.copyOf(settings);
    }

    /**
     * Parses a configuration.
     *
     * @param minor the version it was written for, which determines the known options
     */
    public static MemberConfig of(ConfigSources source, MinorVersion minor) {
        return new Reading(source, KnownOptions.of(minor), false).config();
    }

    /** Parses it again, and accepts that a stopped member's wrapper or entrypoint may pass options that no file shows. */
    public MemberConfig asWritten(MinorVersion minor) {
        return new Reading(source, KnownOptions.of(minor), true).config();
    }

    /** Returns a copy that counts as unreadable, so that no missing option is taken for etcd's default. */
    public MemberConfig withParseError(String why) {
        return new MemberConfig(source, settings, executable, wrapper, configFile, Optional.of(why));
    }

    /**
     * Returns a copy of this planned configuration in which the options that a wrapper passes today keep their present
     * location, because the file that they will move to does not exist yet.
     */
    public MemberConfig locatedAs(MemberConfig present) {
        List<ConfigSetting> located = settings.stream()
                .map(planned -> present.setting(planned.name())
                        .filter(now -> now.location() instanceof SettingLocation.Running
                                && now.value().equals(planned.value()))
                        .orElse(planned))
                .toList();
        return new MemberConfig(source, located, executable, wrapper, configFile, parseError);
    }

    /** Returns the configuration file that the last of its flags names, with links unresolved. */
    public Optional<String> configFileFlag() {
        return settings.stream()
                .filter(setting -> setting.form() == ConfigSetting.Form.FLAG
                        && setting.name().equals("config-file"))
                .map(ConfigSetting::value)
                .reduce((_, last) -> last);
    }

    /** Returns {@link #asWritten} if the wrapper of a stopped member can be followed up to all of etcd's arguments. */
    public MemberConfig forEditing(MinorVersion minor) {
        return wrapper && source.process().isEmpty() && ScriptedFlags.areKnown(source) ? asWritten(minor) : this;
    }

    /**
     * Returns the effective value of an option; empty if it is not set.
     *
     * @param name the flag name
     */
    public Optional<String> value(String name) {
        return setting(name).map(ConfigSetting::value);
    }

    /** Returns the occurrence of an option that takes effect; empty if it is not set. */
    public Optional<ConfigSetting> setting(String name) {
        // With a file, flags and variables are ignored.
        return settings.stream()
                .filter(s -> configFile.isEmpty() || s.form() == ConfigSetting.Form.KEY)
                .filter(s -> s.name().equals(name))
                .reduce((_, last) -> last);
    }

    /** Returns the options of a running member behind a wrapper, updated with what these files are written to pass. */
    public MemberConfig withScriptedFlags(ConfigSources files) {
        List<ConfigSetting> scripted = ScriptedFlags.of(files);
        boolean complete = !scripted.isEmpty() && ScriptedFlags.areComplete(files);
        Stream<ConfigSetting> kept = settings.stream()
                .filter(setting -> setting.form() != ConfigSetting.Form.FLAG
                        || scripted.stream()
                                .filter(flag -> flag.name().equals(setting.name()))
                                .findAny()
                                .map(flag -> !ConfigSetting.isLiteral(flag.value()))
                                .orElse(!complete));
        return new MemberConfig(
                source,
                Stream.concat(kept, scripted.stream().filter(flag -> ConfigSetting.isLiteral(flag.value())))
                        .toList(),
                executable,
                wrapper,
                configFile,
                parseError);
    }

    /** Returns the flags that one minor version has, and with which another would exit. */
    public List<ConfigSetting> flagsRemovedBetween(MinorVersion from, MinorVersion to) {
        return settings.stream()
                .filter(setting -> setting.form() == ConfigSetting.Form.FLAG)
                .filter(flag -> KnownOptions.of(from).knowsFlag(flag.name())
                        && !KnownOptions.of(to).knowsFlag(flag.name()))
                .toList();
    }

    /** Returns the top-level keys of the configuration file that no supported version has. */
    public List<ConfigSetting> unknownKeys() {
        return settings.stream()
                .filter(setting -> setting.location() instanceof SettingLocation.FileKey at
                        && !at.key().contains(".")
                        && !KnownOptions.isKey(at.key())
                        && !KnownOptions.isFlag(setting.name()))
                .toList();
    }

    /** Returns the flags that no supported version has. */
    public List<ConfigSetting> unknownFlags() {
        return settings.stream()
                .filter(setting -> setting.form() == ConfigSetting.Form.FLAG)
                .filter(flag -> !KnownOptions.isFlag(flag.name()))
                .toList();
    }

    /** Returns the content of one of the source files. */
    Optional<String> text(String path) {
        for (ConfigSources.TextFile file : source.unitFiles()) {
            if (file.path().equals(path)) {
                return Optional.of(file.text());
            }
        }
        for (ConfigSources.TextFile file : source.environmentFiles()) {
            if (file.path().equals(path)) {
                return Optional.of(file.text());
            }
        }
        return source.manifest()
                .filter(manifest -> manifest.path().equals(path))
                .map(ParsedPodManifest::text)
                .or(() -> Optional.ofNullable(source.configFiles().get(path)))
                .or(() -> Optional.ofNullable(source.containerFiles().get(path)));
    }

    /** Holds the intermediate state while a configuration is parsed. */
    private static final class Reading {
        private final ConfigSources source;
        private final KnownOptions options;
        private final List<ParsedUnitFile> units;
        private final UnitEnvironment environment;
        private final boolean acceptsHiddenOptions;

        Reading(ConfigSources source, KnownOptions options, boolean acceptsHiddenOptions) {
            this.acceptsHiddenOptions = acceptsHiddenOptions;
            this.source = source;
            this.options = options;
            units = source.unitFiles().stream()
                    .map(f -> ParsedUnitFile.of(f.path(), f.text()))
                    .toList();
            environment = UnitEnvironment.of(source, units);
        }

        MemberConfig config() {
            if (source.manifest().isPresent()) {
                ParsedPodManifest manifest = source.manifest().get();
                return withFile(
                        environment,
                        manifest.imageName().orElse(""),
                        false,
                        manifest.flags(),
                        manifest.parseError().map(why -> manifest.path() + ": " + why));
            }
            if (source.container().isPresent()) {
                return ofContainer(source.container().get());
            }
            Optional<Exec> exec = exec();
            if (exec.isEmpty()) {
                return new MemberConfig(
                        source, List.of(), "", false, Optional.empty(), Optional.of("the unit has no ExecStart"));
            }
            List<UnitWord> words = exec.get().unit().words(exec.get().directive());
            String executable = words.isEmpty() ? "" : words.getFirst().value().replaceFirst("^[-@:+!|]+", "");
            String base = executable.substring(executable.lastIndexOf('/') + 1);
            boolean wrapper = !base.matches("etcd(-?v?[0-9.]+)?")
                    || source.isScript(executable)
                    || words.getFirst().value().startsWith("@");
            List<ConfigSetting> flags = new ArrayList<>();
            Optional<String> problem = Optional.empty();
            if (!wrapper) {
                flags.addAll(flags(exec.get().unit(), words.subList(1, words.size())));
            } else if (source.process().isPresent()) {
                String path = exec.get().unit().path();
                flags.addAll(FlagParser.read(source.process().get().command(), path));
                flags.addAll(exported(source.process().get(), flags, path));
            } else {
                flags.addAll(ScriptedFlags.of(source));
                problem = Optional.of("the unit starts "
                                + executable
                                + ", so the member's flags can only be read while it is running")
                        .filter(_ -> !acceptsHiddenOptions);
            }
            return withFile(environment, executable, wrapper, flags, problem);
        }

        /**
         * Reads the options from the container's definition. The process has the others, which come from the image or
         * its entrypoint, or from a definition that cannot be read.
         */
        private MemberConfig ofContainer(ConfigSources.Container container) {
            Optional<ContainerDefinition> definition = ContainerDefinition.of(source);
            List<ConfigSetting> flags =
                    new ArrayList<>(definition.map(ContainerDefinition::flags).orElse(List.of()));
            List<UnitEnvironment.Assigned> variables = new ArrayList<>(
                    definition.map(ContainerDefinition::variables).orElse(List.of()));
            Optional<ConfigSources.Running> process =
                    source.process().filter(_ -> definition.isEmpty() || container.unchanged());
            if (process.isPresent()) {
                Set<String> defined = flags.stream().map(ConfigSetting::name).collect(Collectors.toSet());
                FlagParser.read(process.get().command(), source.unit()).stream()
                        .filter(flag -> !defined.contains(flag.name()))
                        .forEach(flags::add);
                Map<String, String> assigned = new UnitEnvironment(variables).values();
                process.get().environment().stream()
                        .map(variable -> variable.split("=", 2))
                        .filter(parts -> parts.length == 2 && !assigned.containsKey(parts[0]))
                        .forEach(parts -> variables.add(new UnitEnvironment.Assigned(
                                parts[0], parts[1], new SettingLocation.Running(source.unit()))));
            }
            Optional<String> problem = definition.isEmpty() && process.isEmpty()
                    ? Optional.of("the options of its container can only be read while it is running")
                    : Optional.of(container.entrypoint())
                            .filter(entrypoint -> !entrypoint.isEmpty() && !acceptsHiddenOptions)
                            .map(entrypoint -> "its container starts " + entrypoint
                                    + ", so the options can only be read while it is running");
            return withFile(new UnitEnvironment(variables), "", false, flags, problem);
        }

        /**
         * Returns the options that the wrapper script exported as environment variables, excluding those set by the
         * unit. They are treated as flags, which take precedence over variables.
         */
        private List<ConfigSetting> exported(ConfigSources.Running process, List<ConfigSetting> flags, String path) {
            Map<String, String> unitVariables = environment.values();
            List<ConfigSetting> found = new ArrayList<>();
            for (String variable : process.environment()) {
                int equals = variable.indexOf('=');
                String name = variable.substring(0, Math.max(0, equals));
                String value = variable.substring(equals + 1);
                ReplacementOption.flag(name)
                        .filter(options::knowsFlag)
                        .filter(_ -> !value.equals(unitVariables.get(name)))
                        .filter(flag -> flags.stream().noneMatch(f -> f.name().equals(flag)))
                        .ifPresent(flag -> found.add(new ConfigSetting(
                                flag, value, ConfigSetting.Form.FLAG, new SettingLocation.Running(path))));
            }
            return found;
        }

        private MemberConfig withFile(
                UnitEnvironment variables,
                String executable,
                boolean wrapper,
                List<ConfigSetting> flags,
                Optional<String> problem) {
            Optional<String> file = flags.stream()
                    .filter(s -> s.name().equals("config-file"))
                    .map(ConfigSetting::value)
                    .reduce((_, last) -> last)
                    .or(() -> variables.last("ETCD_CONFIG_FILE").map(UnitEnvironment.Assigned::value))
                    .filter(path -> !path.isEmpty())
                    .map(path -> source.links().getOrDefault(path, path));
            List<ConfigSetting> all = new ArrayList<>(flags);
            if (file.isEmpty()) {
                // An option that the wrapper sets replaces the unit's variable.
                variables.options().stream()
                        .filter(o -> !wrapper
                                || flags.stream().noneMatch(f -> f.name().equals(o.name())))
                        .forEach(all::add);
                return new MemberConfig(source, all, executable, wrapper, file, problem);
            }
            String text = source.configFiles().get(file.get());
            if (text == null) {
                return new MemberConfig(
                        source,
                        all,
                        executable,
                        wrapper,
                        file,
                        Optional.of("its configuration file " + file.get() + " cannot be read"));
            }
            ParsedConfigFile yaml = ParsedConfigFile.of(file.get(), text);
            for (ParsedConfigFile.Entry entry : yaml.entries()) {
                all.add(new ConfigSetting(
                        options.flagOf(entry.key()),
                        entry.value(),
                        ConfigSetting.Form.KEY,
                        new SettingLocation.FileKey(file.get(), entry.key(), entry)));
            }
            return new MemberConfig(
                    source,
                    all,
                    executable,
                    wrapper,
                    file,
                    problem.or(() -> yaml.unreadable().map(why -> file.get() + ": " + why)));
        }

        private record Exec(ParsedUnitFile unit, ParsedUnitFile.Directive directive) {}

        private Optional<Exec> exec() {
            Optional<Exec> last = Optional.empty();
            for (ParsedUnitFile unit : units) {
                for (ParsedUnitFile.Directive directive : unit.service("ExecStart")) {
                    last = directive.isEmpty(unit.text()) ? Optional.empty() : Optional.of(new Exec(unit, directive));
                }
            }
            return last;
        }

        /**
         * Parses the flags in {@code ExecStart}, including those inside variables. A variable that
         * follows a flag expecting a value is taken as that value.
         */
        private List<ConfigSetting> flags(ParsedUnitFile unit, List<UnitWord> words) {
            List<ConfigSetting> found = new ArrayList<>();
            List<UnitWord> own = new ArrayList<>();
            boolean value = false;
            for (UnitWord word : words) {
                Optional<String> variable = SpecifierExpansion.variable(word);
                if (!value && variable.isPresent()) {
                    found.addAll(own(unit, own));
                    own.clear();
                    found.addAll(ofVariable(variable.get()));
                } else {
                    own.add(word);
                    value = !value && FlagParser.wantsValue(word.value());
                }
            }
            found.addAll(own(unit, own));
            return found;
        }

        private List<ConfigSetting> own(ParsedUnitFile unit, List<UnitWord> words) {
            Map<String, String> values = environment.values();
            values.putIfAbsent("CREDENTIALS_DIRECTORY", UnitCredentials.directory(source.unit()));
            return FlagParser.read(unit.path(), unit.text(), words, false).stream()
                    .map(s -> new ConfigSetting(
                            s.name(),
                            SpecifierExpansion.variables(
                                    SpecifierExpansion.specifiers(s.value(), source.specifiers()), values),
                            s.form(),
                            s.location()))
                    .toList();
        }

        private List<ConfigSetting> ofVariable(String name) {
            return environment.last(name).map(Reading::flagsIn).orElse(List.of());
        }

        /** Parses the flags in a variable's value, up to the first argument that is none. */
        private static List<ConfigSetting> flagsIn(UnitEnvironment.Assigned given) {
            List<CommandWord> words = UnitCommands.split(given);
            List<CommandWord.Origin> origins =
                    words.stream().flatMap(word -> word.origin().stream()).toList();
            String path = given.place().path();
            return origins.isEmpty()
                    ? FlagParser.read(
                            Stream.concat(Stream.of(""), words.stream().map(CommandWord::value))
                                    .toList(),
                            path)
                    : FlagParser.read(
                            path,
                            origins.getFirst().text(),
                            origins.stream().map(CommandWord.Origin::word).toList(),
                            true);
        }
    }
}
