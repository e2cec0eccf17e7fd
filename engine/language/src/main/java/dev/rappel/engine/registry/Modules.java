package dev.rappel.engine.registry;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.RollbackAdvisor;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.settings.CommandTurnSettings;
import dev.rappel.engine.settings.ReservationSettings;
import dev.rappel.engine.settings.RestartWatch;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.RecordSchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The registry of modules available to playbooks. */
public final class Modules {
    /** The collection prefixes of Ansible's fully qualified module names. */
    private static final List<String> ANSIBLE_PREFIXES =
            List.of("ansible.builtin.", "ansible.legacy.", "ansible.posix.");

    /** Ansible module names that map to a differently named module here. */
    private static final Map<String, String> ALIASES = Map.of(
            "systemd_service", "systemd",
            "setup", "facts",
            "gather_facts", "facts",
            "apt", "package",
            "dnf", "package",
            "dnf5", "package",
            "yum", "package",
            "zypper", "package",
            "community.general.zypper", "package");

    private final SortedMap<String, ModuleRegistration> byName;

    private final Supplier<List<ServiceGuard>> guards;

    private final Supplier<SortedMap<String, AnsibleModule>> ansibleModules;

    private final List<Plugin> plugins;
    private final GuardFileLoader guardFiles;

    private Modules(
            SortedMap<String, ModuleRegistration> byName,
            Supplier<List<ServiceGuard>> guards,
            Supplier<SortedMap<String, AnsibleModule>> ansibleModules,
            List<Plugin> plugins,
            GuardFileLoader guardFiles) {
        this.guardFiles = guardFiles;
        this.byName = Collections.unmodifiableSortedMap(byName);
        this.guards = guards;
        this.ansibleModules = ansibleModules;
        this.plugins = List.copyOf(plugins);
    }

    /** Every module and service guard on the class path. */
    public static Modules installed() {
        Modules found = from(ServiceLoader.load(ModuleSource.class));
        return new Modules(
                found.byName, () -> InstalledGuards.ALL, found.ansibleModules, List.of(), GuardFileLoader.installed());
    }

    /**
     * Returns these modules and guards together with those of the plug-ins.
     *
     * @throws Failure of kind INVALID if a name is taken; a plug-in never replaces a module or a guard
     */
    public Modules with(List<Plugin> added) throws Failure {
        if (added.isEmpty()) {
            return this;
        }
        SortedMap<String, ModuleRegistration> allModules = new TreeMap<>(byName);
        SortedMap<String, AnsibleModule> allAnsible = new TreeMap<>();
        List<ServiceGuard> allGuards = new ArrayList<>(guards());
        if (added.stream().anyMatch(plugin -> !plugin.ansibleModules().isEmpty())) {
            allAnsible.putAll(ansibleModules());
        }
        Map<String, Path> owners = new HashMap<>();
        for (Plugin plugin : added) {
            for (ModuleRegistration module : plugin.modules()) {
                String name = module.spec().name();
                boolean taken = allModules.putIfAbsent(name, module) != null
                        || !plainName(name).equals(name);
                claim("the module " + name, taken, plugin, owners);
            }
            for (AnsibleModule module : plugin.ansibleModules()) {
                for (String name : module.names()) {
                    claim("the Ansible module " + name, allAnsible.putIfAbsent(name, module) != null, plugin, owners);
                    allAnsible.putIfAbsent(shortName(name), module);
                }
            }
            for (ServiceGuard guard : plugin.guards()) {
                boolean taken = allGuards.stream().map(ServiceGuard::service).anyMatch(guard.service()::equals);
                claim("the guard of " + guard.service(), taken, plugin, owners);
                allGuards.add(guard);
            }
        }
        List<ServiceGuard> combined = List.copyOf(allGuards);
        return new Modules(
                allModules,
                () -> combined,
                allAnsible.isEmpty() ? ansibleModules : () -> Collections.unmodifiableSortedMap(allAnsible),
                added,
                guardFiles);
    }

    private static void claim(String what, boolean taken, Plugin plugin, Map<String, Path> owners) throws Failure {
        Path owner = owners.putIfAbsent(what, plugin.jar());
        if (taken) {
            throw Plugin.cannotLoad(plugin.jar())
                    .why(what + " is already provided by " + (owner == null ? "Rappel" : owner))
                    .help(owner == null ? "give it another name" : "remove one of the two jars");
        }
    }

    public List<Plugin> plugins() {
        return plugins;
    }

    public boolean isFromPlugin(String module) {
        return plugins.stream()
                .flatMap(plugin -> plugin.modules().stream())
                .anyMatch(registration -> registration.spec().name().equals(module));
    }

    /** Returns the services that plug-ins guard. */
    public List<String> pluginGuards() {
        return plugins.stream()
                .flatMap(plugin -> plugin.guards().stream())
                .map(ServiceGuard::service)
                .toList();
    }

    public List<RollbackAdvisor> rollbackAdvisors() {
        return Stream.concat(
                        ServiceLoader.load(RollbackAdvisor.class).stream().map(ServiceLoader.Provider::get),
                        plugins.stream().flatMap(plugin -> plugin.advisors().stream()))
                .toList();
    }

    /** Returns the kinds of hazards that Rappel and the plug-ins declare, by name. */
    public SortedMap<String, HazardKind> hazards() {
        SortedMap<String, HazardKind> kinds = new TreeMap<>();
        HazardSource.installed().forEach(kind -> kinds.put(kind.name(), kind));
        plugins.forEach(plugin -> plugin.hazards().forEach(kind -> kinds.putIfAbsent(kind.name(), kind)));
        return kinds;
    }

    /** Holds the installed service guards, which are loaded lazily because most commands do not need them. */
    private static final class InstalledGuards {
        static final List<ServiceGuard> ALL = ServiceLoader.load(ServiceGuard.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Returns the same modules with these service guards. */
    public Modules guardedBy(List<ServiceGuard> others) {
        List<ServiceGuard> copy = List.copyOf(others);
        return new Modules(byName, () -> copy, ansibleModules, plugins, guardFiles);
    }

    /** Returns the same modules and guards with this format of guard files. */
    public Modules with(GuardFileFormat format) {
        return new Modules(byName, guards, ansibleModules, plugins, GuardFileLoader.of(format));
    }

    public GuardFileLoader guardFiles() {
        return guardFiles;
    }

    /** Returns the bundled guards that apply beside these named ones. A guard of the same service replaces one. */
    public List<DeclaredGuard> detectingGuards(List<DeclaredGuard> named) {
        List<String> replaced = Stream.<ServiceGuard>concat(guards().stream(), named.stream())
                .map(ServiceGuard::service)
                .toList();
        return guardFiles.format().stream()
                .flatMap(format -> format.detecting(named).stream())
                .filter(guard -> !replaced.contains(guard.service()))
                .toList();
    }

    /** Returns the guards that are written in Java, and apply to every host. */
    public List<ServiceGuard> guards() {
        return guards.get();
    }

    /** Returns the variables that configure the engine and the guards. */
    public Set<String> settings() {
        return Stream.concat(
                        Stream.of(
                                RetentionPolicy.class,
                                ReservationSettings.class,
                                CommandTurnSettings.class,
                                RestartWatch.class),
                        guards().stream().flatMap(guard -> guard.settingsTypes().stream()))
                .flatMap(type -> RecordSchema.of(type).components().stream())
                .flatMap(component -> component.variable().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Builds a registry from these sources.
     *
     * @throws IllegalStateException if two sources provide a module with the same name, which
     *     indicates a broken installation
     */
    public static Modules from(Iterable<ModuleSource> sources) {
        SortedMap<String, ModuleRegistration> found = new TreeMap<>();
        Map<String, String> origin = new HashMap<>();
        for (ModuleSource source : sources) {
            for (ModuleRegistration module : source.modules()) {
                String name = module.spec().name();
                if (found.putIfAbsent(name, module) != null) {
                    throw new IllegalStateException("module \"%s\" is provided by both %s and %s"
                            .formatted(name, origin.get(name), source.name()));
                }
                origin.put(name, source.name());
            }
        }
        return new Modules(found, List::of, () -> InstalledAnsibleModules.BY_NAME, List.of(), GuardFileLoader.none());
    }

    /** Looks up a module by its name or an Ansible name such as {@code ansible.builtin.copy}. */
    public Optional<ModuleSpec<?>> find(String name) {
        return Optional.ofNullable(byName.get(plainName(name))).map(ModuleRegistration::spec);
    }

    /** Instantiates the module for a spec from this registry. */
    public Module<?, ?> module(ModuleSpec<?> spec) {
        if (spec.implementation().isPresent()) {
            return spec.implementation().get().get();
        }
        ModuleRegistration own = byName.get(spec.name());
        return (own == null ? findAnsible(spec.name()).orElseThrow().registration() : own)
                .maker()
                .get();
    }

    /** Looks up a module for Ansible's language by its fully qualified or short name. */
    public Optional<AnsibleModule> findAnsible(String name) {
        return Optional.ofNullable(ansibleModules().get(name.replace("ansible.legacy.", "")));
    }

    /** Returns the modules for Ansible's language, by fully qualified and by short name. */
    public SortedMap<String, AnsibleModule> ansibleModules() {
        return ansibleModules.get();
    }

    /** Holds the modules for Ansible's language, which native playbooks never load. */
    private static final class InstalledAnsibleModules {
        static final SortedMap<String, AnsibleModule> BY_NAME = load();

        private static SortedMap<String, AnsibleModule> load() {
            SortedMap<String, AnsibleModule> byName = new TreeMap<>();
            for (AnsibleModuleSource source : ServiceLoader.load(AnsibleModuleSource.class)) {
                for (AnsibleModule module : source.modules()) {
                    for (String name : module.names()) {
                        byName.put(name, module);
                        byName.put(shortName(name), module);
                    }
                }
            }
            return Collections.unmodifiableSortedMap(byName);
        }
    }

    private static String shortName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Maps any Ansible name of a module to its Rappel name. */
    public static String plainName(String name) {
        for (String prefix : ANSIBLE_PREFIXES) {
            if (name.startsWith(prefix)) {
                return plainName(name.substring(prefix.length()));
            }
        }
        return ALIASES.getOrDefault(name, name);
    }

    /** Returns a regex that matches all Ansible names of a module except its Rappel name. */
    public static String otherNames(ModuleSpec<?> module) {
        List<String> others = ALIASES.entrySet().stream()
                .filter(e -> e.getValue().equals(module.name()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        String prefixes = String.join("|", ANSIBLE_PREFIXES);
        String prefixed = "(" + prefixes + ")(" + module.name() + or(others) + ")";
        return ("^(" + prefixed + or(others) + ")$").replace(".", "\\.");
    }

    private static String or(List<String> words) {
        return words.stream().map("|"::concat).collect(Collectors.joining());
    }

    /** All modules, sorted by name. */
    public List<ModuleSpec<?>> all() {
        return byName.values().stream()
                .<ModuleSpec<?>>map(ModuleRegistration::spec)
                .toList();
    }

    public Collection<String> names() {
        return byName.keySet();
    }

    /** Returns the name of the first module that publishes a fact and needs no argument. */
    public Optional<String> publisherOf(String fact) {
        return all().stream()
                .filter(spec -> spec.facts().stream()
                        .anyMatch(published -> published.name().equals(fact)))
                .filter(spec -> spec.arguments().stream().noneMatch(DeclaredArgument::required))
                .map(ModuleSpec::name)
                .findFirst();
    }

    /** The facts of all modules, in the order of the modules' names. */
    public List<DeclaredOutput> facts() {
        List<DeclaredOutput> facts = new ArrayList<>();
        all().forEach(spec -> facts.addAll(spec.facts()));
        return facts;
    }
}
