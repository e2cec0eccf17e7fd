package dev.rappel.engine.registry;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.settings.ReservationSettings;
import dev.rappel.engine.settings.RestartWatch;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.settings.TurnSettings;
import dev.rappel.engine.value.RecordSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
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

    private Modules(SortedMap<String, ModuleRegistration> byName, Supplier<List<ServiceGuard>> guards) {
        this.guards = guards;
        this.byName = Collections.unmodifiableSortedMap(byName);
    }

    /** Every module and service guard on the class path. */
    public static Modules installed() {
        return new Modules(from(ServiceLoader.load(ModuleSource.class)).byName, () -> InstalledGuards.ALL);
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
        return new Modules(byName, () -> copy);
    }

    public List<ServiceGuard> guards() {
        return guards.get();
    }

    /** Whether the engine or a service guard reads this variable. */
    public boolean isSetting(String name) {
        return Stream.concat(
                        Stream.of(
                                RetentionPolicy.class,
                                ReservationSettings.class,
                                TurnSettings.class,
                                RestartWatch.class),
                        guards().stream().flatMap(guard -> guard.settingsTypes().stream()))
                .flatMap(type -> RecordSchema.of(type).components().stream())
                .anyMatch(component -> component.variable().equals(Optional.of(name)));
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
        return new Modules(found, List::of);
    }

    /** Looks up a module by its name or an Ansible name such as {@code ansible.builtin.copy}. */
    public Optional<ModuleSpec<?>> find(String name) {
        return Optional.ofNullable(byName.get(plainName(name))).map(ModuleRegistration::spec);
    }

    /** Instantiates the module for a spec from this registry. */
    public Module<?, ?> module(ModuleSpec<?> spec) {
        ModuleRegistration own = byName.get(spec.name());
        return (own == null ? findAnsible(spec.name()).orElseThrow().registration() : own)
                .maker()
                .get();
    }

    /** Looks up a module for Ansible's language by its fully qualified or short name. */
    public Optional<AnsibleModule> findAnsible(String name) {
        return Optional.ofNullable(InstalledAnsibleModules.BY_NAME.get(name.replace("ansible.legacy.", "")));
    }

    /** Returns the modules for Ansible's language, by fully qualified and by short name. */
    public SortedMap<String, AnsibleModule> ansibleModules() {
        return InstalledAnsibleModules.BY_NAME;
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
                        byName.put(name.substring(name.lastIndexOf('.') + 1), module);
                    }
                }
            }
            return Collections.unmodifiableSortedMap(byName);
        }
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

    /** The facts of all modules, in the order of the modules' names. */
    public List<DeclaredOutput> facts() {
        List<DeclaredOutput> facts = new ArrayList<>();
        all().forEach(spec -> facts.addAll(spec.facts()));
        return facts;
    }
}
