package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A module that tasks in Ansible's language can use. Its arguments, behavior and result are those of ansible-core.
 *
 * <p>The result may set {@code changed} to override what its acts imply, {@code failed} and {@code msg} to fail the
 * task unless {@code failed_when} decides otherwise, and {@code ansible_facts} to publish facts.
 *
 * @param names its fully qualified names, such as {@code ansible.builtin.copy}; the last part alone also selects it
 * @param aliases maps other names of arguments to the declared ones
 * @param source what the argument {@code src} refers to
 */
public record AnsibleModule(
        List<String> names, ModuleRegistration registration, Map<String, String> aliases, Source source) {

    /** Stands for {@code omit} in an argument that is a variable, for which null is a value like any other. */
    public static final Value OMITTED =
            new Value.MapValue(new LinkedHashMap<>(Map.of("an omitted value", new Value.Bool(true))));

    /**
     * Starts the name of an argument that stands for a variable whose name is a template. Its value is a mapping from
     * the evaluated name. No variable can have such a name.
     */
    public static final String TEMPLATED_NAME_PREFIX = "the variable named at ";

    /** The meaning of a module's {@code src} argument. */
    public enum Source {
        /** It is passed as written. */
        OTHER,
        /**
         * Unless {@code remote_src} is true, it is a local path that is searched under {@code files/} and passed as an
         * absolute path. The plaintext of an encrypted file is also passed, as {@code content}.
         */
        FILE,
        /** It is searched under {@code templates/} and passed as an absolute path, and rendered as {@code content}. */
        TEMPLATE
    }

    public AnsibleModule {
        names = List.copyOf(names);
        aliases = Map.copyOf(aliases);
    }

    /** Registers a module under its spec's name and any others. A short spec name is in {@code ansible.builtin}. */
    public static AnsibleModule of(ModuleSpec<?> spec, Supplier<Module<?, ?>> maker, String... otherNames) {
        String name = spec.name().contains(".") ? spec.name() : "ansible.builtin." + spec.name();
        List<String> names =
                Stream.concat(Stream.of(name), Stream.of(otherNames)).toList();
        return new AnsibleModule(names, new ModuleRegistration(spec, maker), Map.of(), Source.OTHER);
    }

    public AnsibleModule withAliases(Map<String, String> others) {
        return new AnsibleModule(names, registration, others, source);
    }

    public AnsibleModule withSource(Source meaning) {
        return new AnsibleModule(names, registration, aliases, meaning);
    }

    public ModuleSpec<?> spec() {
        return registration.spec();
    }
}
