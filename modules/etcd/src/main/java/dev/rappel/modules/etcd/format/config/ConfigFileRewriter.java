package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the file edits for a configuration change. Files that are owned by a package or parsed by a shell are
 * overridden with a systemd drop-in instead of being edited. New options also go into the drop-in, as environment
 * variables, so that the user's files need not change.
 */
final class ConfigFileRewriter {
    /**
     * The file name of the drop-in. It sorts after numbered drop-ins and the one created by {@code systemctl edit},
     * so its settings take precedence.
     */
    static final String DROP_IN = "zz-rappel.conf";

    /** The YAML end-of-document marker. Text appended after it would start a new document. */
    private static final Pattern END_OF_YAML = Pattern.compile("(?m)^\\.\\.\\.\\s*\\z");

    static final String HEADING = "# Written by rappel.\n";

    private final MemberConfig config;
    private final List<ConfigTranslator.Outcome> outcomes;
    private final List<ReplacementOption> added;
    private final String dropIn;
    private final KnownOptions after;
    private final Map<String, List<TextEdit>> edits = new LinkedHashMap<>();
    private final List<String> lines = new ArrayList<>();
    private Optional<Refusal> refusal = Optional.empty();
    private String heading = HEADING;
    private Optional<ConfigTranslation.Rewrite> bypass = Optional.empty();

    ConfigFileRewriter(
            MemberConfig config,
            List<ConfigTranslator.Outcome> outcomes,
            List<ReplacementOption> added,
            KnownOptions after) {
        this.after = after;
        this.config = config;
        this.outcomes = List.copyOf(outcomes);
        this.added = added;
        dropIn = "/etc/systemd/system/" + config.source().unit() + ".d/" + dropInName(config.source());
        boolean hidden = outcomes.stream()
                .anyMatch(o -> o.changed() && o.setting().location() instanceof SettingLocation.Running);
        for (ConfigTranslator.Outcome outcome : outcomes) {
            if (outcome.changed()) {
                change(outcome);
            }
        }
        if (config.source().container().isPresent()) {
            outcomes.stream()
                    .filter(outcome -> outcome.changed()
                            && isInsideContainer(outcome.setting().location()))
                    .findFirst()
                    .ifPresent(outcome -> refuseInContainer(outcome.setting().written()));
        } else if (hidden) {
            bypassWrapper();
        }
        overridePackagedUnits();
        if (config.configFile().isPresent()) {
            added.forEach(this::addToMapping);
            added.stream()
                    .filter(_ -> isInsideContainer(config.configFile().get()))
                    .forEach(given -> refuseInContainer(given.name()));
        } else if (config.source().container().isPresent()) {
            addToContainer();
        } else {
            config.source().manifest().ifPresentOrElse(manifest -> edit(manifest.add(added)), this::addToUnit);
        }
    }

    /** Returns {@link #DROP_IN}, or a name that sorts after the operator's drop-in which would override that. */
    private static String dropInName(ConfigSources source) {
        return source.unitFiles().stream()
                .map(file -> file.path().substring(file.path().lastIndexOf('/') + 1))
                .filter(name ->
                        name.endsWith(".conf") && !name.endsWith("rappel-start.conf") && name.compareTo(DROP_IN) > 0)
                .max(Comparator.naturalOrder())
                .map(last -> last.replaceFirst("(_rappel)?\\.conf$", "_rappel.conf"))
                .orElse(DROP_IN);
    }

    /**
     * Adds a nested key to its parent YAML mapping. If the parent is empty, removes the parent instead so that it can
     * be recreated with the key.
     */
    private void addToMapping(ReplacementOption given) {
        sibling(given.key())
                .ifPresentOrElse(
                        other -> edit(List.of(other.before(line(given)))),
                        () -> keys().filter(key -> given.key().startsWith(key.key() + "."))
                                .forEach(key -> edit(key.rewrite(List.of()))));
    }

    private static boolean isInsideContainer(SettingLocation location) {
        return location instanceof SettingLocation.Running || isInsideContainer(location.path());
    }

    /** Whether the host reaches a file only through the container's process, so that an edit would not last. */
    private static boolean isInsideContainer(String path) {
        return path.startsWith("/proc/");
    }

    private void refuseInContainer(String setting) {
        refusal = Optional.of(
                new Refusal(
                        setting,
                        config.source().unit(),
                        "the container gets this option from no place that can be edited",
                        "change the option where the container is defined, and try again; that restarts the member, so do one host at a time"));
    }

    private void addToContainer() {
        Optional<ContainerDefinition> definition = ContainerDefinition.of(config.source());
        if (definition.filter(ContainerDefinition::inheritsUnitEnvironment).isPresent()) {
            addToUnit();
            return;
        }
        for (ReplacementOption given : added) {
            definition
                    .flatMap(container -> container.add(
                            ReplacementOption.variable(given.name()),
                            given.value().orElse("")))
                    .ifPresentOrElse(addition -> edit(List.of(addition)), () -> refuseInContainer(given.name()));
        }
    }

    /** Adds the new options to the drop-in, and unsets the variables that would override them. */
    private void addToUnit() {
        unset();
        added.forEach(given -> lines.add("Environment="
                + UnitWordSplitter.literal(ReplacementOption.variable(given.name())
                        + "="
                        + given.value().orElse(""))));
    }

    Optional<Refusal> refusal() {
        return refusal.or(() -> EditCheck.of(config, outcomes, files()));
    }

    private void change(ConfigTranslator.Outcome outcome) {
        List<TextEdit> all = switch (outcome.setting().location()) {
            case SettingLocation.Flag flag -> flag.rewrite(outcome.replacements());
            case SettingLocation.UnitVariable variable -> variable.rewrite(outcome.replacements());
            case SettingLocation.FileVariable variable -> variable.rewrite(outcome.replacements());
            case SettingLocation.FileKey key -> key.rewrite(outcome.replacements());
            case SettingLocation.ManifestFlag flag ->
                flag.rewrite(outcome.setting().value(), outcome.replacements());
            case SettingLocation.RunVariable variable ->
                variable.rewrite(outcome.setting().value(), outcome.replacements());
            case SettingLocation.Running _ -> List.of();
        };
        edit(all);
    }

    /** Describes that the unit no longer starts its wrapper, if so. */
    Optional<ConfigTranslation.Rewrite> bypass() {
        return bypass;
    }

    private void edit(List<TextEdit> all) {
        all.forEach(e -> edits.computeIfAbsent(e.path(), _ -> new ArrayList<>()).add(e));
    }

    /** Replaces the wrapper script with the translated command line of the running process. */
    private void bypassWrapper() {
        Optional<ConfigSources.Running> process = config.source().process();
        if (config.wrapper() && process.isEmpty()) {
            refusal = Optional.of(new Refusal(
                    "the command line",
                    config.source().unit(),
                    "the member is stopped, and its wrapper sets options that must change",
                    "edit " + currentWrapper() + " or its arguments by hand: "
                            + outcomes.stream()
                                    .filter(o ->
                                            o.changed() && o.setting().location() instanceof SettingLocation.Running)
                                    .map(o -> o.replacements().isEmpty()
                                            ? "remove --" + o.setting().name()
                                            : "replace --" + o.setting().name() + " with "
                                                    + String.join(" ", flagsOf(o)))
                                    .collect(Collectors.joining(", "))));
            return;
        }
        if (!config.wrapper() || process.isEmpty()) {
            refusal = Optional.of(new Refusal(
                    "the command line",
                    config.source().unit(),
                    "its flags come from a variable whose value cannot be edited safely",
                    "put its flags into ExecStart, or into a variable without" + " escaped quotes, and try again"));
            return;
        }
        heading = "# Starts etcd itself, without " + currentWrapper() + ", whose options had to change (rappel).\n";
        bypass = Optional.of(new ConfigTranslation.Rewrite(
                config.source().unit(),
                "the start through " + currentWrapper(),
                "",
                "systemd starts etcd directly from now on, so nothing else in that script runs"));
        lines.add("ExecStart=");
        List<String> words = new ArrayList<>();
        words.add(UnitWordSplitter.literal(process.get().command().getFirst()));
        for (ConfigTranslator.Outcome outcome : outcomes) {
            if (outcome.setting().location() instanceof SettingLocation.Running) {
                flagsOf(outcome).forEach(flag -> words.add(UnitWordSplitter.literal(flag)));
            }
        }
        lines.add("ExecStart=" + String.join(" \\\n  ", words));
        unsetShadowed();
        preserveWrapperContext(process.get());
    }

    /**
     * Unsets the unit's variables that the wrapper passed as flags, because etcd rejects an option
     * given both ways.
     */
    private void unsetShadowed() {
        Set<String> given =
                UnitEnvironment.of(config.source(), units()).values().keySet();
        outcomes.stream()
                .filter(o -> o.setting().location() instanceof SettingLocation.Running)
                .flatMap(o -> Stream.concat(
                        Stream.of(o.setting().name()), o.replacements().stream().map(ReplacementOption::name)))
                .map(ReplacementOption::variable)
                .filter(given::contains)
                .distinct()
                .forEach(name -> lines.add("UnsetEnvironment=" + name));
    }

    private List<ParsedUnitFile> units() {
        return config.source().unitFiles().stream()
                .map(f -> ParsedUnitFile.of(f.path(), f.text()))
                .toList();
    }

    /** Returns the wrapper that the unit currently starts. */
    private String currentWrapper() {
        return config.source().unitFiles().stream()
                .map(f -> execs(ParsedUnitFile.of(f.path(), f.text())))
                .flatMap(String::lines)
                .filter(exec -> !exec.isBlank())
                .reduce((_, last) -> last)
                .map(exec -> exec.strip().split("\\s", 2)[0].replaceFirst("^[-+!:@]+", ""))
                .orElse("the shell around it");
    }

    /** Preserves the environment, working directory and user that the removed wrapper provided. */
    private void preserveWrapperContext(ConfigSources.Running process) {
        List<ParsedUnitFile> units = units();
        process.environment().stream()
                .filter(v -> v.startsWith("GO") || v.startsWith("ETCD_UNSUPPORTED_ARCH="))
                .filter(v -> units.stream().noneMatch(u -> u.variables().contains(v)))
                .forEach(v -> lines.add("Environment=" + UnitWordSplitter.literal(v)));
        if (!process.workingDirectory().equals("/")) {
            lines.add("WorkingDirectory=" + process.workingDirectory().replace("%", "%%"));
        }
        boolean named = units.stream().anyMatch(u -> !u.service("User").isEmpty());
        if (!named && !process.owner().startsWith("0:")) {
            String[] ids = process.owner().split(":", 2);
            lines.add("User=" + ids[0]);
            lines.add("Group=" + ids[1]);
        }
    }

    /** Moves edits of a package-owned unit file into the drop-in. */
    private void overridePackagedUnits() {
        for (ConfigSources.TextFile file : config.source().unitFiles()) {
            List<TextEdit> fileEdits = edits.get(file.path());
            if (fileEdits == null || !ConfigSources.isPackaged(file.path())) {
                continue;
            }
            edits.remove(file.path());
            ParsedUnitFile old = ParsedUnitFile.of(file.path(), file.text());
            ParsedUnitFile now = ParsedUnitFile.of(file.path(), TextEdit.apply(file.text(), fileEdits));
            String before = execs(old);
            String after = execs(now);
            if (!before.equals(after)) {
                lines.add("ExecStart=");
                lines.add("ExecStart=" + after);
            }
            now.variables().stream()
                    .filter(variable -> !old.variables().contains(variable))
                    .forEach(variable -> lines.add("Environment=" + UnitWordSplitter.quoted(variable)));
        }
    }

    private void unset() {
        UnsetEnvironmentUpdate unsetting = UnsetEnvironmentUpdate.of(outcomes, added);
        for (ConfigSources.TextFile file : config.source().unitFiles()) {
            ParsedUnitFile unit = ParsedUnitFile.of(file.path(), file.text());
            if (ConfigSources.isPackaged(file.path())) {
                unsetting.over(unit).forEach(name -> lines.add("UnsetEnvironment=" + name));
            } else {
                edit(unsetting.within(unit));
            }
        }
    }

    private static String execs(ParsedUnitFile unit) {
        return unit.service("ExecStart").stream()
                .map(d -> unit.text().substring(d.start(), d.end()).strip())
                .collect(Collectors.joining("\n"));
    }

    List<FileChange> files() {
        List<FileChange> files = new ArrayList<>();
        edits.forEach((path, fileEdits) -> {
            String before = config.text(path).orElse("");
            files.add(new FileChange(path, before, TextEdit.apply(before, fileEdits)));
        });
        config.configFile().ifPresent(path -> addKeys(files, path));
        if (!lines.isEmpty()) {
            addToDropIn(files);
        }
        return files.stream().filter(f -> !f.before().equals(f.after())).toList();
    }

    private void addKeys(List<FileChange> files, String path) {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        for (ReplacementOption given : added) {
            int dot = given.key().indexOf('.');
            if (sibling(given.key()).isEmpty()) {
                sections.computeIfAbsent(given.key().substring(0, Math.max(0, dot)), _ -> new ArrayList<>())
                        .add(line(given));
            }
        }
        if (!sections.isEmpty()) {
            String indent = indent();
            StringBuilder addition = new StringBuilder();
            sections.forEach((section, keys) -> {
                String own = section.isEmpty() ? indent : indent + "  ";
                addition.append(section.isEmpty() ? "" : indent + section + ":\n");
                keys.forEach(key -> addition.append(own).append(key).append('\n'));
            });
            addTo(files, path, config.text(path).orElse(""), addition.toString());
        }
    }

    /** Formats a {@code key: value} line without the parent mapping's name. */
    private static String line(ReplacementOption given) {
        return given.key().substring(given.key().indexOf('.') + 1) + ": " + given.yaml();
    }

    /**
     * Returns an existing key in the same nested mapping as the given key, or empty if the given key is at the top
     * level.
     */
    private Optional<SettingLocation.FileKey> sibling(String key) {
        String section = key.substring(0, key.indexOf('.') + 1);
        return section.isEmpty()
                ? Optional.empty()
                : keys().filter(other -> other.key().startsWith(section)).findFirst();
    }

    private Stream<SettingLocation.FileKey> keys() {
        return config.settings().stream()
                .map(ConfigSetting::location)
                .filter(SettingLocation.FileKey.class::isInstance)
                .map(SettingLocation.FileKey.class::cast);
    }

    /** Returns the indentation of the configuration file's top-level keys, usually none. */
    private String indent() {
        return keys().filter(key -> !key.key().contains("."))
                .map(key -> key.entry().indent())
                .findFirst()
                .orElse("");
    }

    private void addToDropIn(List<FileChange> files) {
        String addition = String.join("\n", lines) + "\n";
        Optional<String> existing = config.text(dropIn);
        if (existing.isPresent()) {
            addTo(files, dropIn, existing.get(), heading.equals(HEADING) ? addition : heading + addition);
        } else {
            files.add(new FileChange(dropIn, "", heading + "[Service]\n" + addition));
        }
    }

    private static void addTo(List<FileChange> files, String path, String before, String addition) {
        for (int i = 0; i < files.size(); i++) {
            FileChange file = files.get(i);
            if (file.path().equals(path)) {
                files.set(i, new FileChange(path, before, joined(file.after(), addition)));
                return;
            }
        }
        files.add(new FileChange(path, before, joined(before, addition)));
    }

    private static String joined(String text, String addition) {
        Matcher end = END_OF_YAML.matcher(text);
        if (end.find()) {
            return text.substring(0, end.start()) + addition + end.group();
        }
        return text.isEmpty() || text.endsWith("\n") ? text + addition : text + "\n" + addition;
    }

    /** Returns the resulting options as flags, omitting values that only systemd can expand. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        boolean file = config.configFile().isPresent();
        for (ConfigTranslator.Outcome outcome : outcomes) {
            ConfigSetting.Form form = outcome.setting().form();
            // etcd ignores an empty or unknown variable, but would reject the equivalent flag.
            boolean counts = form == ConfigSetting.Form.FLAG
                    || (!file
                            && form == ConfigSetting.Form.VARIABLE
                            && !outcome.setting().value().isEmpty()
                            && (outcome.changed()
                                    || after.knowsFlag(outcome.setting().name())));
            if (counts && !outcome.setting().name().equals("version")) {
                flagsOf(outcome).stream()
                        .filter(f -> !SpecifierExpansion.hasUnexpanded(f))
                        .forEach(flags::add);
            }
        }
        if (!file) {
            added.forEach(g -> flags.add("--" + g.name() + "=" + g.value().orElse("")));
        }
        return flags;
    }

    private static List<String> flagsOf(ConfigTranslator.Outcome outcome) {
        ConfigSetting setting = outcome.setting();
        return outcome.changed()
                ? outcome.replacements().stream()
                        .map(g -> "--" + g.name() + "=" + g.value().orElse(setting.value()))
                        .toList()
                : List.of("--" + setting.name() + "=" + setting.value());
    }
}
