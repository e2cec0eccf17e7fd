package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The state of one evaluation. A value is first <em>selected</em>, which leaves an engine scalar or a secret as it is,
 * and then <em>read</em> as a Python value. Once a secret has been read, the result is secret and errors are masked.
 */
public final class Evaluation {
    /** Ends the evaluation at a variable that has failed or is not yet known. */
    public static final class Abort extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient Binding result;

        Abort(Binding result) {
            super(null, null, false, false);
            this.result = result;
        }
    }

    /** An element of a lazy container that has not been evaluated. */
    public record Pending(Supplier<Binding> binding) {}

    /**
     * What a template file adds to the context.
     *
     * @param variables takes precedence over the context's variables, and caches those that have been used
     * @param others has the variables that {@code variables} does not
     * @param overrides the variables that {@code others} has replaced
     */
    private record Frame(
            Map<String, Object> variables,
            Function<String, Binding> others,
            Map<String, Object> overrides,
            Optional<List<Path>> includePath) {}

    private static final int MAX_CALL_DEPTH = 20;

    private final JinjaContext context;
    private final boolean lenient;
    private final Budget budget = new Budget();
    private final KeyTypes keyTypes = new KeyTypes();
    private final IdentityHashMap<Value.Secret, Object> revealed = new IdentityHashMap<>();
    private final ExternalCalls externalCalls = new ExternalCalls(this);
    private Frame frame;
    private boolean secret;
    private boolean mutated;
    private int calls;
    private int randomDraws;

    /**
     * @param lenient whether to apply the rules of connection variables: undefined is false, and scalars print and
     *     compare as written
     */
    public Evaluation(JinjaContext context, boolean lenient) {
        this.context = context;
        this.lenient = lenient;
        this.frame = new Frame(new HashMap<>(), context.variables(), Map.of(), Optional.empty());
    }

    public JinjaContext context() {
        return context;
    }

    public Budget budget() {
        return budget;
    }

    public KeyTypes keyTypes() {
        return keyTypes;
    }

    public ExternalCalls externalCalls() {
        return externalCalls;
    }

    public boolean isLenient() {
        return lenient;
    }

    public void markSecret() {
        secret = true;
    }

    /** Notes that the same variables may give another result next time, which must therefore not be kept. */
    public void markImpure() {
        context.impurity().run();
    }

    void markMutated() {
        mutated = true;
    }

    public int nextRandomDraw() {
        markImpure();
        return randomDraws++;
    }

    /** Runs the body and converts its result or its error. */
    public Binding run(Supplier<Object> body, SourceSpan span, boolean allowUndefined) {
        try {
            Object result = budget.charge(Py.defined(body.get()));
            Binding binding = result == Py.Constant.NO_ELSE
                    ? new Binding.NoElse(JinjaException.missingElse().toDiagnostic(span, false))
                    : new ResultExporter(!mutated).export(result);
            return secret ? conceal(binding.force()) : binding;
        } catch (JinjaException e) {
            return e.undefined()
                    .filter(_ -> allowUndefined)
                    .map(undefined -> conceal(new Binding.Undefined(undefined.name())))
                    .orElseGet(() -> new Binding.Failed(e.toDiagnostic(span, secret)));
        } catch (Abort e) {
            return e.result;
        } catch (StackOverflowError _) {
            return new Binding.Failed(
                    JinjaException.limit("nested too deeply", Budget.MAX_DEPTH).toDiagnostic(span, false));
        }
    }

    private Binding conceal(Binding result) {
        return switch (result) {
            case Binding.Known(Value value) when secret -> new Binding.Known(new Value.Secret(value));
            case Binding.Undefined _ when secret -> new Binding.Undefined(Value.Secret.MASK);
            default -> result;
        };
    }

    /** Selects a variable. Changes that the template makes to it last until the end of the template. */
    public Object variable(String name) {
        Object value = resolve(frame.variables()
                .getOrDefault(name, new Pending(() -> frame.others().apply(name))));
        frame.variables().put(name, value);
        return value;
    }

    /** Returns the directories in which lookups search for files. */
    public List<Path> searchPath() {
        Object directories = read(variable("ansible_search_path"));
        return directories instanceof Py.Undefined
                ? List.of()
                : Py.items(directories).stream().map(Py::string).map(Path::of).toList();
    }

    /** Returns the directories for {@code include} and {@code import}: by default, the playbook's. */
    public List<Path> includePath() {
        return frame.includePath()
                .orElseGet(() -> searchPath().reversed().stream().limit(1).toList());
    }

    /** Whether a template file is being rendered, and not a string of a playbook. */
    boolean isInFile() {
        return frame.includePath().isPresent();
    }

    /** Runs a template file with additional variables. */
    public Object inFile(Map<String, Object> variables, List<Path> includePath, Supplier<Object> body) {
        Frame outer = frame;
        frame = new Frame(
                new HashMap<>(outer.variables()), outer.others(), outer.overrides(), Optional.of(includePath));
        frame.variables().putAll(variables);
        try {
            return call(body);
        } finally {
            frame = outer;
        }
    }

    /** Runs a body with variables that the templates of all other variables see too, as {@code template_vars} are. */
    public Object overriding(Map<String, Object> variables, Supplier<Object> body) {
        if (variables.isEmpty()) {
            return body.get();
        }
        Frame outer = frame;
        Map<String, Object> all = new HashMap<>(outer.overrides());
        all.putAll(variables);
        Map<String, Binding> exported = new HashMap<>();
        all.forEach((name, value) -> exported.put(name, new ResultExporter(!mutated).export(value)));
        // The values that have been used so far may depend on the replaced ones.
        frame = new Frame(new HashMap<>(all), context.overriding().apply(exported), all, outer.includePath());
        try {
            return body.get();
        } finally {
            frame = outer;
        }
    }

    /** Runs a macro or another template. */
    public Object call(Supplier<Object> body) {
        budget.iterate();
        if (calls == MAX_CALL_DEPTH) {
            throw JinjaException.limit("too many nested macros and includes", MAX_CALL_DEPTH);
        }
        calls++;
        try {
            return body.get();
        } finally {
            calls--;
        }
    }

    public Object select(Binding binding) {
        return switch (binding) {
            case Binding.Known(Value.ListValue list) ->
                lazyList(list.items().stream().map(item -> () -> new Binding.Known(item)), binding);
            case Binding.Known(Value.MapValue map) -> new LazyDict(mapping(map), binding, this);
            case Binding.Known(Value value) -> value;
            case Binding.Sequence sequence -> lazyList(sequence.items().stream(), binding);
            case Binding.Mapping mapping -> new LazyDict(mapping, binding, this);
            case Binding.Undefined(String name) -> new Py.Undefined(name);
            case Binding.Omitted _ -> Py.Constant.OMIT;
            case Binding.NoElse _ -> Py.Constant.NO_ELSE;
            case Binding.Unknown _, Binding.Failed _ -> throw new Abort(binding);
        };
    }

    private LazyList lazyList(Stream<Supplier<Binding>> items, Binding origin) {
        return new LazyList(items.map(Pending::new).toList(), Optional.of(origin), this);
    }

    private static Binding.Mapping mapping(Value.MapValue map) {
        return new Binding.Mapping(
                key -> {
                    Value field = map.fields().get(key);
                    return field == null ? new Binding.Undefined(key) : new Binding.Known(field);
                },
                () -> List.copyOf(map.fields().keySet()));
    }

    /** Selects the content of a slot of a lazy container. */
    Object resolve(Object slot) {
        return slot instanceof Pending pending ? select(pending.binding().get()) : share(slot);
    }

    /**
     * Prepares a value for a call or for the output. As in Ansible, a container that the template has built is copied
     * into a lazy one, and a lazy one is passed by reference.
     */
    public Object share(Object value) {
        return switch (value) {
            case LazyList _, LazyDict _, Py.Tuple _, Py.Range _ -> value;
            case List<?> list -> new LazyList(list, Optional.empty(), this);
            case Map<?, ?> map -> new LazyDict(map, this);
            default -> value;
        };
    }

    public Object reveal(Object value) {
        if (!(value instanceof Value.Secret hidden)) {
            return value;
        }
        secret = true;
        return revealed.computeIfAbsent(hidden, _ -> select(new Binding.Known(hidden.reveal())));
    }

    /** Converts a selected value to a Python value, which may be undefined. */
    public Object read(Object value) {
        return switch (reveal(value)) {
            case Value.Text text
            when text.text().stripLeading().startsWith(VaultDetector.HEADER) ->
                throw JinjaException.badValue("the value is still encrypted");
            case Value.Int number -> number.number();
            case Value.Decimal number
            when number.isLongWhole() -> number.longWhole().orElseThrow();
            case Value.Decimal number -> number.number();
            case Value.Bool bool -> bool.truth();
            case Value.Scalar scalar -> scalar.written();
            case Value.Nothing _ -> Py.Constant.NONE;
            case Object other -> other;
        };
    }

    public boolean isTrue(Object value) {
        return !(lenient && value instanceof Py.Undefined) && Py.isTrue(read(value));
    }

    public String print(Object value) {
        if (lenient && reveal(value) instanceof Value.Scalar scalar && !(scalar instanceof Value.Text)) {
            return scalar.written();
        }
        return lenient && value instanceof Boolean ? value.toString() : Printer.str(read(value));
    }
}
