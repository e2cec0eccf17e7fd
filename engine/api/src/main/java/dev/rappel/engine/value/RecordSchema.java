package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Describes a mapping by the Java record it decodes to. The record is the single source of argument
 * names, types, defaults, documentation and examples for the decoder, diagnostics, the manual and
 * the JSON Schema.
 *
 * <p>Components may be {@code String}, {@code int}, {@code long}, {@code double}, {@code boolean},
 * {@link VersionNumber}, {@link java.time.Duration}, {@link DataSize}, {@link FileMode}, {@link
 * java.nio.file.Path}, {@link Value} (anything), {@link Value.Secret}, enums, records, and {@code
 * Optional}, {@code List} and {@code Map<String, …>} of these. {@code retryDelay} is written {@code
 * retry_delay}. A component is required unless it is Optional or has a {@link DefaultValue}. The
 * components of a {@link FlattenedRecord} are inlined.
 *
 * <p>A record's compact constructor may reject values with an {@link IllegalArgumentException},
 * whose message is shown to the user.
 */
public final class RecordSchema<R extends Record> {
    /**
     * One argument.
     *
     * @param name the name used in playbooks
     * @param defaultText the default value in playbook syntax, if any
     * @param doc a one-sentence description
     * @param example an example in playbook syntax, if any
     * @param variable the variable that supplies the value when the argument is omitted, if any
     */
    public record Component(
            String name,
            ValueType type,
            boolean required,
            Optional<String> defaultText,
            String doc,
            Optional<String> example,
            Optional<String> variable) {}

    /** A record component: a single argument or a flattened record. */
    private sealed interface Part {
        record Own(String name) implements Part {}

        record Whole(RecordSchema<?> schema) implements Part {}
    }

    private final Class<R> record;
    private final Constructor<R> constructor;
    private final List<Part> parts = new ArrayList<>();
    private final SequencedMap<String, RecordComponent> declared = new LinkedHashMap<>();
    private final SequencedMap<String, Component> components = new LinkedHashMap<>();
    private final SequencedMap<String, DecodingTarget> shapes = new LinkedHashMap<>();
    private final Map<String, Value> defaults = new ConcurrentHashMap<>();
    private final List<MutuallyExclusive> exclusiveGroups;

    private RecordSchema(Class<R> record) {
        this.record = record;
        List<MutuallyExclusive> choices =
                new ArrayList<>(List.of(record.getAnnotationsByType(MutuallyExclusive.class)));
        for (RecordComponent part : record.getRecordComponents()) {
            if (part.isAnnotationPresent(FlattenedRecord.class)) {
                RecordSchema<?> whole = of(part.getType().asSubclass(Record.class));
                parts.add(new Part.Whole(whole));
                shapes.putAll(whole.shapes);
                components.putAll(whole.components);
                declared.putAll(whole.declared);
                choices.addAll(whole.exclusiveGroups);
            } else {
                String name = snake(part.getName());
                DecodingTarget shape = DecodingTarget.of(part.getGenericType());
                parts.add(new Part.Own(name));
                shapes.put(name, shape);
                components.put(name, component(name, shape, part));
                declared.put(name, part);
            }
        }
        exclusiveGroups = List.copyOf(choices);
        try {
            constructor = record.getDeclaredConstructor(Arrays.stream(record.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(record + " has no canonical constructor", e);
        }
    }

    public static <R extends Record> RecordSchema<R> of(Class<R> record) {
        return new RecordSchema<>(record);
    }

    private static Component component(String name, DecodingTarget shape, RecordComponent part) {
        Optional<String> byDefault =
                Optional.ofNullable(part.getAnnotation(DefaultValue.class)).map(DefaultValue::value);
        return new Component(
                name,
                shape.type(),
                byDefault.isEmpty() && !(shape instanceof DecodingTarget.Maybe),
                byDefault,
                Optional.ofNullable(part.getAnnotation(Doc.class))
                        .map(Doc::value)
                        .orElse(""),
                Optional.ofNullable(part.getAnnotation(ExampleValue.class)).map(ExampleValue::value),
                Optional.ofNullable(part.getAnnotation(DefaultFromVariable.class))
                        .map(DefaultFromVariable::value));
    }

    private static String snake(String camel) {
        return camel.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
    }

    /**
     * Parses every default and example, throwing if one is invalid. Meant for tests; at run time
     * defaults are parsed lazily to keep startup fast.
     */
    public void check() {
        for (Component component : components.values()) {
            component.example.ifPresent(text -> written(component, text));
            var _ = defaultValue(component);
        }
    }

    private Value written(Component component, String text) {
        DiagnosticCollector problems = new DiagnosticCollector();
        SourceText source = new SourceText("default of " + component.name, text);
        return YamlReader.read(source, YamlReader.Dialect.VARIABLES, problems)
                .flatMap(n -> new NodeDecoder(problems).decode(n, shape(component.name)))
                .orElseThrow(() -> new IllegalArgumentException(record.getName()
                        + ": `"
                        + text
                        + "` is not a valid value for "
                        + component.name
                        + ": "
                        + problems.sorted()));
    }

    Value defaultValue(Component component) {
        return defaults.computeIfAbsent(
                component.name,
                _ -> component.defaultText.map(text -> written(component, text)).orElseGet(Value.Nothing::new));
    }

    /** The arguments in the order of their declaration. */
    public List<Component> components() {
        return List.copyOf(components.values());
    }

    public Optional<Component> component(String name) {
        return Optional.ofNullable(components.get(name));
    }

    /** Returns an argument's record component, for reading other annotations. */
    public RecordComponent declared(Component component) {
        return Objects.requireNonNull(declared.get(component.name));
    }

    /** The record's {@link Doc} text, or an empty string. */
    public String doc() {
        return Optional.ofNullable(record.getAnnotation(Doc.class))
                .map(Doc::value)
                .orElse("");
    }

    public Class<R> record() {
        return record;
    }

    /** This record as a type that expressions and other records can refer to. */
    public ValueType.RecordType type() {
        SequencedMap<String, ValueType> fields = new LinkedHashMap<>();
        components.values().forEach(c -> fields.put(c.name, c.type));
        return new ValueType.RecordType(
                fields,
                false,
                components.values().stream()
                        .filter(c -> !c.required)
                        .map(Component::name)
                        .collect(Collectors.toSet()));
    }

    List<MutuallyExclusive> exclusiveGroups() {
        return exclusiveGroups;
    }

    DecodingTarget shape(String name) {
        DecodingTarget shape = shapes.get(name);
        if (shape == null) {
            throw new IllegalArgumentException("no argument " + name);
        }
        return shape;
    }

    /** Decodes a mapping without templates; empty if an error was reported. */
    public Optional<R> decode(YamlNode node, DiagnosticCollector problems) {
        return decode(node, Map.of(), problems);
    }

    /** Whether a component takes any variables, and decoding these would return them as they are. */
    public boolean decodesUnchanged(String name, Value.MapValue variables) {
        return shape(name).type().equals(new ValueType.MapType(ValueType.Simple.ANY))
                && !UntypedDecoder.anyLeaf(variables, leaf -> !isCanonical(leaf));
    }

    private static boolean isCanonical(Value leaf) {
        return switch (leaf) {
            case Value.Text _, Value.Nothing _ -> true;
            case Value.Int(long number, String written) -> written.equals(Long.toString(number));
            case Value.Bool(boolean truth, String written) -> written.equals(Boolean.toString(truth));
            default -> false;
        };
    }

    /** @param decoded the components that replace those of the node; see {@link #decodesUnchanged} */
    public Optional<R> decode(YamlNode node, Map<String, Value> decoded, DiagnosticCollector problems) {

        DiagnosticCollector own = new DiagnosticCollector();
        Optional<Value> value = new NodeDecoder(own).decode(node, new DecodingTarget.Nested(this));
        problems.addAll(own);
        if (own.hasErrors() || !(value.orElse(null) instanceof Value.MapValue fields)) {
            return Optional.empty();
        }
        SequencedMap<String, Value> all = new LinkedHashMap<>(fields.fields());
        all.putAll(decoded);
        try {
            return Optional.of(construct(new Value.MapValue(all)));
        } catch (IllegalArgumentException e) {
            String reason = e.getMessage();
            problems.add(Diagnostic.error(
                    YamlErrorCode.OUT_OF_RANGE,
                    reason == null ? "these values are incompatible" : reason,
                    node.span()));
            return Optional.empty();
        }
    }

    R construct(Value.MapValue fields) {
        List<Object> arguments = new ArrayList<>();
        for (Part part : parts) {
            switch (part) {
                case Part.Own(String name) -> {
                    Value value = fields.fields().get(name);
                    arguments.add(shape(name).java(value == null ? new Value.Nothing() : value));
                }
                case Part.Whole(RecordSchema<?> whole) -> arguments.add(whole.construct(fields));
            }
        }
        try {
            return constructor.newInstance(arguments.toArray());
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refused) {
                throw refused;
            }
            throw new IllegalStateException(record + " cannot be constructed", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(record + " cannot be constructed", e);
        }
    }
}
