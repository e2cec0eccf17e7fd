package dev.rappel.engine.module;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** All modules that a playbook can name. */
public final class Modules {
    /** Ansible's full names for its own modules; the part after them is the name. */
    private static final List<String> ANSIBLE_PREFIXES =
            List.of("ansible.builtin.", "ansible.legacy.", "ansible.posix.");

    /** Other names that Ansible has for a module, or for several that are one here. */
    private static final Map<String, String> OTHER_NAMES =
            Map.of(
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

    private Modules(
            SortedMap<String, ModuleRegistration> byName, Supplier<List<ServiceGuard>> guards) {
        this.guards = guards;
        this.byName = Collections.unmodifiableSortedMap(byName);
    }

    /** Every module and service guard on the class path. */
    public static Modules installed() {
        return new Modules(
                from(ServiceLoader.load(ModuleSource.class)).byName, () -> InstalledGuards.ALL);
    }

    /** Loaded on first use: most commands interrupt nothing. */
    private static final class InstalledGuards {
        static final List<ServiceGuard> ALL =
                ServiceLoader.load(ServiceGuard.class).stream()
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

    /**
     * The modules of these sources.
     *
     * @throws IllegalStateException when two sources bring a module of the same name: an
     *     installation that is broken, not a mistake in a playbook
     */
    public static Modules from(Iterable<ModuleSource> sources) {
        SortedMap<String, ModuleRegistration> found = new TreeMap<>();
        Map<String, String> origin = new HashMap<>();
        for (ModuleSource source : sources) {
            for (ModuleRegistration module : source.modules()) {
                String name = module.spec().name();
                if (found.putIfAbsent(name, module) != null) {
                    throw new IllegalStateException(
                            "module \"%s\" is brought by %s and again by %s"
                                    .formatted(name, origin.get(name), source.name()));
                }
                origin.put(name, source.name());
            }
        }
        return new Modules(found, List::of);
    }

    /**
     * A module by its name or by Ansible's full name for it, such as {@code ansible.builtin.copy}.
     */
    public Optional<ModuleSpec<?>> find(String name) {
        return Optional.ofNullable(byName.get(plainName(name))).map(ModuleRegistration::spec);
    }

    /** Makes the module of one of these declarations. */
    public Module<?, ?> module(ModuleSpec<?> spec) {
        return Objects.requireNonNull(byName.get(spec.name())).maker().get();
    }

    /** Our name of a module, for any that Ansible has for it. */
    public static String plainName(String name) {
        for (String prefix : ANSIBLE_PREFIXES) {
            if (name.startsWith(prefix)) {
                return plainName(name.substring(prefix.length()));
            }
        }
        return OTHER_NAMES.getOrDefault(name, name);
    }

    /** A pattern of all that Ansible calls a module, but for our own name of it. */
    public static String otherNames(ModuleSpec<?> module) {
        List<String> others =
                OTHER_NAMES.entrySet().stream()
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
        return byName.values().stream().<ModuleSpec<?>>map(ModuleRegistration::spec).toList();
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
