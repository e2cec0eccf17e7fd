package dev.rappel.engine.module;

import dev.rappel.engine.value.RecordSchema;
import dev.rappel.engine.value.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/**
 * The declaration of a module: everything needed to validate a playbook that uses it and to
 * generate its reference page, independent of the implementation.
 *
 * @param name the name used in tasks: dot-separated parts of lower-case letters, digits and {@code
 *     _}
 * @param record the record that its arguments are decoded to
 * @param signature the argument schema derived from the record
 * @param doc a paragraph whose first sentence is the summary
 * @param example one or more tasks in playbook syntax
 * @param result the fields of the registered result, in addition to the common ones
 * @param facts the host facts that it publishes, each prefixed with the module's name or its own
 *     namespace
 * @param implementation supplies a module that exists for one task only, and so is in no registry
 * @param <A> the argument record
 */
public record ModuleSpec<A extends Record>(
        String name,
        Class<A> record,
        ArgumentSchema<A> signature,
        String doc,
        String example,
        List<DeclaredOutput> result,
        List<DeclaredOutput> facts,
        Optional<Supplier<Module<?, ?>>> implementation) {

    /** Prefixes the name of a module that the installed ansible-core executes. */
    public static final String THROUGH_ANSIBLE = "ansible_core.";

    /** The fields of every registered result. */
    public static final List<DeclaredOutput> EVERY_RESULT = List.of(
            new DeclaredOutput("changed", ValueType.Simple.BOOL, "Whether the task changed anything."),
            new DeclaredOutput("skipped", ValueType.Simple.BOOL, "Whether the task was skipped by `when`."),
            new DeclaredOutput(
                    "failed", ValueType.Simple.BOOL, "Whether the task has failed, for its `rescue` or `always`."));

    public ModuleSpec {
        result = List.copyOf(result);
        facts = List.copyOf(facts);
        if (!name.matches("[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)*")) {
            throw new IllegalArgumentException("invalid module name: " + name);
        }
    }

    /** Creates the declaration of a registered module. */
    public ModuleSpec(
            String name,
            Class<A> record,
            ArgumentSchema<A> signature,
            String doc,
            String example,
            List<DeclaredOutput> result,
            List<DeclaredOutput> facts) {
        this(name, record, signature, doc, example, result, facts, Optional.empty());
    }

    /**
     * Declares a module whose arguments are the components of a record, with no results or facts
     * yet.
     */
    public static <A extends Record> ModuleSpec<A> of(String name, Class<A> record, String doc, String example) {
        return new ModuleSpec<>(name, record, new ArgumentSchema<>(record), doc, example, List.of(), List.of());
    }

    /** Returns a copy with these result fields. */
    public ModuleSpec<A> results(DeclaredOutput... fields) {
        return new ModuleSpec<>(name, record, signature, doc, example, List.of(fields), facts);
    }

    /** Returns a copy that publishes these facts. */
    public ModuleSpec<A> publishes(DeclaredOutput... published) {
        return new ModuleSpec<>(name, record, signature, doc, example, result, List.of(published));
    }

    /** Returns a copy with another name, for a module that is in no registry. */
    public ModuleSpec<A> implementedBy(String otherName, Supplier<Module<?, ?>> module) {
        return new ModuleSpec<>(otherName, record, signature, doc, example, result, facts, Optional.of(module));
    }

    public boolean isThroughAnsible() {
        return name.startsWith(THROUGH_ANSIBLE);
    }

    /** Returns the schema that decodes the arguments into the record. */
    public RecordSchema<A> schema() {
        return signature.parts().schema();
    }

    /** Returns the arguments in documentation order. */
    public List<DeclaredArgument> arguments() {
        return signature.parts().arguments();
    }

    /** Returns the component that collects undeclared arguments; empty for most modules. */
    public Optional<String> anyName() {
        return signature.parts().anyName();
    }

    /** Returns the argument that may directly follow the module name. */
    public Optional<String> freeForm() {
        return signature.parts().freeForm();
    }

    /** Returns the groups of mutually exclusive arguments. */
    public List<ExclusiveArguments> choices() {
        return signature.parts().choices();
    }

    public Optional<DeclaredArgument> argument(String argument) {
        for (DeclaredArgument declared : arguments()) {
            if (declared.name().equals(argument)) {
                return Optional.of(declared);
            }
        }
        return Optional.empty();
    }

    /** Returns the type of the registered result. */
    public ValueType.RecordType resultType() {
        SequencedMap<String, ValueType> fields = new LinkedHashMap<>();
        EVERY_RESULT.forEach(f -> fields.put(f.name(), f.type()));
        result.forEach(f -> fields.put(f.name(), f.type()));
        return new ValueType.RecordType(fields, false);
    }
}
