package dev.rappel.engine.module;

import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.engine.value.RecordSchema;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The schema of a module's arguments, derived from their record. It is built lazily, because a
 * command loads all modules but uses few. Thread-safe.
 */
public final class ArgumentSchema<A extends Record> {
    /**
     * @param schema decodes the arguments into the record
     * @param arguments in the order of the record's components
     * @param anyName the component that collects undeclared arguments
     * @param freeForm the argument that may directly follow the module name
     * @param choices groups of mutually exclusive arguments
     */
    record Parts<A extends Record>(
            RecordSchema<A> schema,
            List<DeclaredArgument> arguments,
            Optional<String> anyName,
            Optional<String> freeForm,
            List<ExclusiveArguments> choices) {
        Parts {
            arguments = List.copyOf(arguments);
            choices = List.copyOf(choices);
        }
    }

    private final Class<A> record;
    private volatile @Nullable Parts<A> parts;

    ArgumentSchema(Class<A> record) {
        this.record = record;
    }

    Parts<A> parts() {
        Parts<A> known = parts;
        if (known == null) {
            // A benign race: concurrent threads compute equal results.
            known = read();
            parts = known;
        }
        return known;
    }

    private Parts<A> read() {
        RecordSchema<A> schema = RecordSchema.of(record);
        List<DeclaredArgument> arguments = new ArrayList<>();
        Optional<String> anyName = Optional.empty();
        Optional<String> freeForm = Optional.empty();
        for (RecordSchema.Component component : schema.components()) {
            RecordComponent declared = schema.declared(component);
            if (declared.isAnnotationPresent(RemainingArguments.class)) {
                anyName = Optional.of(component.name());
                continue;
            }
            if (declared.isAnnotationPresent(FreeForm.class)) {
                freeForm = Optional.of(component.name());
            }
            arguments.add(argument(component, declared));
        }
        return new Parts<>(
                schema,
                arguments,
                anyName,
                freeForm,
                Arrays.stream(record.getAnnotationsByType(MutuallyExclusive.class))
                        .map(o -> new ExclusiveArguments(List.of(o.value()), o.required()))
                        .toList());
    }

    private static DeclaredArgument argument(RecordSchema.Component component, RecordComponent part) {
        InterpretedAs means = part.getAnnotation(InterpretedAs.class);
        return new DeclaredArgument(
                component.name(),
                component.type(),
                means == null ? ArgumentTextKind.VALUE : means.value(),
                component.required(),
                component.defaultText(),
                component.doc(),
                component.example(),
                component.variable());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ArgumentSchema<?> signature && signature.record.equals(record);
    }

    @Override
    public int hashCode() {
        return record.hashCode();
    }

    @Override
    public String toString() {
        return record.getSimpleName();
    }
}
