package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Ansible's facts, both as variables and under {@code ansible_facts}.
 *
 * <p>The result of each fact module is stored under its own run-time name, so that a plan that cannot know the installed
 * packages still knows the distribution.
 */
public final class Facts {
    private static final String PREFIX = "ansible_";
    private static final String STORED = "the fact ";
    private static final String SETUP = "fact gathering";
    private static final String OF_MODULE = "the facts of ";
    private static final String GETENT = "getent ";
    private static final String INTERPRETER = "discovered_interpreter_python";

    /** Unknown in a plan, and absent in a run. */
    private static final String CLOCK = "the current time";

    /** The facts of {@code setup} that have no prefix. */
    private static final Set<String> OF_GATHERING = Set.of("gather_subset", "module_setup");

    private static final List<String> OTHER_FACTS =
            List.of("packages", "services", "getent_passwd", "getent_group", "getent_shadow", "getent_hosts");

    static final Layer LAYER = new Layer() {
        @Override
        public Optional<Binding> find(String name, HostScope scope) {
            Optional<Binding> fromModule = scope.learned(STORED + name);
            if (fromModule.isPresent()) {
                return fromModule;
            } else if (!name.startsWith(PREFIX)) {
                return isOtherFact(name) ? other(name, scope) : Optional.empty();
            }
            return ConnectionVariables.NAMES.contains(name)
                    ? Optional.empty()
                    : gathered(name.substring(PREFIX.length()), scope);
        }

        @Override
        public Collection<String> names(HostScope scope) {
            return Stream.concat(gatheredNames(scope).stream(), OTHER_FACTS.stream())
                    .toList();
        }
    };

    /** The weakest layer: until a module that sets facts has run through Ansible, any undefined name may be one. */
    static final Layer PENDING = new Layer() {
        @Override
        public Optional<Binding> find(String name, HostScope scope) {
            return pending(name, scope);
        }

        @Override
        public Collection<String> names(HostScope scope) {
            return List.of();
        }
    };

    private Facts() {}

    private static Optional<Binding> pending(String fact, HostScope scope) {
        return scope.play().playbook().bridge().modules().stream()
                .filter(module -> module.maySet(fact))
                .flatMap(module -> scope.learned(OF_MODULE + module.specName()).stream())
                .findFirst();
    }

    /** Returns an unknown value if a module that is known to set this fact has yet to run, as {@code hostname} may. */
    private static Optional<Binding> replaced(String fact, HostScope scope) {
        return scope.play().playbook().bridge().modules().stream()
                .filter(module -> module.isKnownToSet(fact))
                .flatMap(module -> scope.learned(OF_MODULE + module.specName()).stream())
                .filter(Binding.Unknown.class::isInstance)
                .findFirst();
    }

    /** Returns the run-time names under which a module stores facts; empty if it has none. */
    public static Set<String> namesSetBy(String module) {
        return switch (module.substring(module.lastIndexOf('.') + 1)) {
            case "setup" -> Set.of(SETUP);
            case "package_facts" -> Set.of(STORED + "packages");
            case "service_facts" -> Set.of(STORED + "services");
            case "getent" -> Set.of(GETENT);
            default -> module.startsWith(ModuleSpec.THROUGH_ANSIBLE) ? Set.of(OF_MODULE + module) : Set.of();
        };
    }

    /** Returns the run-time names that a plan cannot know even after the module has been observed. */
    public static Set<String> volatileNamesSetBy(String module) {
        return namesSetBy(module).contains(SETUP) ? Set.of(CLOCK) : Set.of();
    }

    /** Returns the facts in a module's result, by run-time name. */
    public static Map<String, Value> stored(String module, Value.MapValue result) {
        if (namesSetBy(module).isEmpty() || !(result.fields().get("ansible_facts") instanceof Value.MapValue facts)) {
            return Map.of();
        }
        if (namesSetBy(module).contains(SETUP)) {
            return Map.of(SETUP, result);
        }
        Map<String, Value> stored = new HashMap<>();
        facts.fields().forEach((name, value) -> stored.put(STORED + name, value));
        return Collections.unmodifiableMap(stored);
    }

    /** Returns the variable {@code ansible_facts}. */
    static Binding namespace(HostScope scope) {
        return new Binding.Mapping(
                key -> (isOtherFact(key)
                                ? other(key, scope)
                                : scope.learned(STORED + key)
                                        .or(() -> scope.learned(STORED + PREFIX + key))
                                        .or(() -> gathered(key.equals("ansible_local") ? "local" : key, scope)))
                        .or(() -> pending(key, scope))
                        .or(() -> pending(PREFIX + key, scope))
                        .orElseGet(() -> new Binding.Undefined("ansible_facts." + key)),
                () -> keys(scope));
    }

    private static List<String> keys(HostScope scope) {
        if (scope.learned(SETUP).orElse(null) instanceof Binding.Unknown) {
            return List.of("system"); // One fact that is known later makes the whole mapping so.
        }
        return Stream.concat(
                        gatheredNames(scope).stream()
                                .map(name -> name.equals("ansible_local") ? name : name.replaceFirst("^" + PREFIX, "")),
                        OTHER_FACTS.stream().filter(name -> other(name, scope).isPresent()))
                .toList();
    }

    private static boolean isOtherFact(String name) {
        return OTHER_FACTS.contains(name)
                || name.startsWith("getent_")
                || name.equals(INTERPRETER)
                || OF_GATHERING.contains(name);
    }

    private static Optional<Binding> other(String name, HostScope scope) {
        if (OF_GATHERING.contains(name)) {
            return scope.learned(SETUP)
                    .flatMap(setup -> setup instanceof Binding.Known(Value.MapValue result)
                            ? Optional.ofNullable(factsIn(result).get(name)).map(Binding.Known::new)
                            : Optional.of(setup));
        } else if (name.equals(INTERPRETER)) {
            // Ansible finds it for its first module. Rappel's own modules need none, but the facts have the same one.
            return gathered("python", scope)
                    .map(python -> python instanceof Binding.Known(Value.MapValue(var fields))
                            ? new Binding.Known(fields.getOrDefault("executable", new Value.Nothing()))
                            : python);
        }
        return (name.startsWith("getent_") ? scope.learned(GETENT) : Optional.<Binding>empty())
                .or(() -> scope.learned(STORED + name));
    }

    private static Optional<Binding> gathered(String name, HostScope scope) {
        Optional<Binding> setup = replaced(PREFIX + name, scope).or(() -> scope.learned(SETUP));
        if (!(setup.orElse(null) instanceof Binding.Known(Value.MapValue result))) {
            return setup;
        }
        if (lists(result, "unsupported_facts", name)) {
            return Optional.of(
                    new Binding.Failed(
                            Diagnostic.error(
                                            AnsibleErrorCode.UNSUPPORTED,
                                            "the fact `" + PREFIX + name + "` is not supported")
                                    .help(
                                            "it comes through ansible-core, if that is installed, the host has Python, and a file spells out the fact's name")));
        }
        return (lists(result, "volatile_facts", name) ? scope.learned(CLOCK) : Optional.<Binding>empty())
                .or(() ->
                        Optional.ofNullable(factsIn(result).get(PREFIX + name)).map(Binding.Known::new));
    }

    private static Collection<String> gatheredNames(HostScope scope) {
        return scope.learned(SETUP).orElse(null) instanceof Binding.Known(Value.MapValue result)
                ? factsIn(result).keySet().stream()
                        .filter(name -> name.startsWith(PREFIX))
                        .toList()
                : List.of();
    }

    private static Map<String, Value> factsIn(Value.MapValue result) {
        return result.fields().get("ansible_facts") instanceof Value.MapValue(var facts) ? facts : Map.of();
    }

    private static boolean lists(Value.MapValue result, String field, String name) {
        return result.fields().get(field) instanceof Value.ListValue(var names) && names.contains(new Value.Text(name));
    }
}
