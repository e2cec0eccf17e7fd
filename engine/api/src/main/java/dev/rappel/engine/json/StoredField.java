package dev.rappel.engine.json;

import com.google.common.base.CaseFormat;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Declares a field of a record in a {@link Schema}, where its name alone is not enough. */
public final class StoredField {
    final String name;
    String component;
    boolean inline;
    boolean derived;
    boolean omitEmpty;
    boolean journalOnly;
    Codec<String> strings = Codec.TEXT;

    @Nullable
    Codec<?> codec;

    @Nullable
    Function<JsonNode, ?> fallback;

    private StoredField(String name) {
        this.name = name;
        this.component = CaseFormat.LOWER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, name);
    }

    public static StoredField field(String name) {
        return new StoredField(name);
    }

    /** A field whose strings are digests or names, which masking must not alter. */
    public static StoredField unmasked(String name) {
        return field(name).unmasked();
    }

    /**
     * A component whose fields are stored in the parent object. The name is not stored, but an {@code
     * Optional} is read as present if the parent has a field of that name.
     */
    public static StoredField inline(String name) {
        StoredField field = field(name);
        field.inline = true;
        return field;
    }

    /** A field that is computed from the record and never read. */
    public static <R, T> StoredField derived(String name, Codec<T> codec, Function<R, T> value) {
        StoredField field = field(name);
        field.derived = true;
        return field.using(new Codec<R>((record, to) -> codec.write(value.apply(record), to), _ -> {
            throw new UnsupportedOperationException(name);
        }));
    }

    /** A component that is not stored, and is computed from the parent object when read. */
    public static StoredField unstored(String name, Function<JsonNode, ?> value) {
        return inline(name).using(new Codec<>((_, _) -> Codec.JSON.missingNode(), value::apply));
    }

    /** A field that is omitted if it is false or an empty collection. */
    public static StoredField omitEmpty(String name) {
        StoredField field = field(name);
        field.omitEmpty = true;
        return field;
    }

    /** Names the record's component, where that is not the stored name in camel case. */
    public StoredField of(String componentName) {
        component = componentName;
        return this;
    }

    public StoredField unmasked() {
        strings = Codec.UNMASKED;
        return this;
    }

    public StoredField journalOnly() {
        journalOnly = true;
        return this;
    }

    /** Replaces the codec that the schema has for the component's type. */
    public StoredField using(Codec<?> codec) {
        this.codec = codec;
        return this;
    }

    /** Computes the value from the parent object if the field is absent. */
    public StoredField orElse(Function<JsonNode, ?> fallback) {
        this.fallback = fallback;
        return this;
    }
}
