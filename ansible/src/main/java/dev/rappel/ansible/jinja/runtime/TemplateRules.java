package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.inventory.read.PythonLiteral;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Where the templating of ansible-core before 2.19 differs from the present one. Then, every template was rendered as
 * text, and text that looked like a list, a dictionary or a boolean was parsed as a Python literal. Not thread-safe.
 */
public final class TemplateRules {
    public static final TemplateRules CURRENT = new TemplateRules(false, true, false);

    /** Every supported minor version has two digits, so versions sort as text. */
    private static final String FIRST_CURRENT = "2.19";

    private static final Set<String> TEXT_FILTERS =
            Set.of("string", "to_json", "to_nice_json", "to_yaml", "to_nice_yaml");

    private final boolean earlier;
    private final boolean keepsTypes;
    private final boolean acceptsAnyCondition;

    /** The very strings that are not parsed, where Ansible has a subclass of {@code str} for them. */
    private final Set<String> texts = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The very values of variables that are templates. Only a literal number or null was passed on without rendering it. */
    private final Set<Value> computed = Collections.newSetFromMap(new IdentityHashMap<>());

    private TemplateRules(boolean earlier, boolean keepsTypes, boolean acceptsAnyCondition) {
        this.acceptsAnyCondition = acceptsAnyCondition;
        this.earlier = earlier;
        this.keepsTypes = keepsTypes;
    }

    /** Returns the rules for one evaluation, with the variables that it reads. */
    public static TemplateRules of(AnsibleConfig config) {
        if (config.text(AnsibleSetting.ANSIBLE_VERSION)
                .filter(version -> version.compareTo(FIRST_CURRENT) < 0)
                .isPresent()) {
            return new TemplateRules(true, config.isTrue(AnsibleSetting.JINJA2_NATIVE), true);
        }
        return config.isTrue(AnsibleSetting.ALLOW_BROKEN_CONDITIONALS) ? new TemplateRules(false, true, true) : CURRENT;
    }

    /** Whether a macro that changes its argument changes the caller's list or dictionary. */
    boolean passesByReference() {
        return earlier;
    }

    /** Returns the value of a macro or a {@code set} block with this output. */
    Object ofBlock(Object output, Evaluation evaluation) {
        Object text = printed(output, evaluation);
        return keepsTypes || evaluation.isInFile() ? text : parsed(text, evaluation);
    }

    private Object printed(Object output, Evaluation evaluation) {
        if (keepsTypes || output == Py.Constant.OMIT) {
            return output;
        }
        return output == Py.Constant.NONE || output == Py.Constant.NO_ELSE ? "" : Output.print(output, evaluation);
    }

    /** Returns the result of a filter, which for some stays text whatever it looks like, unless their name is qualified. */
    public Object ofFilter(String name, Object result) {
        if (earlier && result instanceof String text && (TEXT_FILTERS.contains(name) || name.equals("trim"))) {
            String copy = String.valueOf(text.toCharArray());
            // Python's strip returns a plain string, even if it removes nothing.
            if (!name.equals("trim")) {
                texts.add(copy);
            }
            return copy;
        }
        return result;
    }

    /** Notes a value that a task has stored. If it is text and no literal, its template has already left it as that. */
    public void noteStored(Value value, Set<String> literals) {
        if (earlier && value instanceof Value.Text(String text) && !literals.contains(text)) {
            texts.add(text);
        }
    }

    /** Notes that a value is the result of a template. */
    public Binding ofTemplate(Binding result) {
        if (keepsTypes || !(result instanceof Binding.Known(Value value))) {
            return result;
        }
        // A copy, because the template may have passed on the literal value of another variable.
        Value copy = copyOf(value);
        computed.add(copy);
        return new Binding.Known(copy);
    }

    private static Value copyOf(Value value) {
        return switch (value) {
            case Value.Int number -> new Value.Int(number.number(), number.written());
            case Value.Decimal number -> new Value.Decimal(number.number(), number.written());
            case Value.Nothing _ -> new Value.Nothing();
            default -> value;
        };
    }

    /**
     * Returns the value of a string in a playbook with this output.
     *
     * @param variable present if the string is nothing but this variable's name in braces
     */
    public Object ofString(Object output, Optional<String> variable, Evaluation evaluation) {
        if (!earlier) {
            return output;
        }
        boolean isPassedOn = variable.map(evaluation.context().variables())
                .filter(found -> !(found instanceof Binding.Known(Value value) && computed.contains(value)))
                .isPresent();
        return switch (evaluation.read(output)) {
            case String _ -> parsed(output, evaluation);
            case Py.Range range -> new ArrayList<>(range);
            case Number _ when !isPassedOn -> printed(output, evaluation);
            case Py.Constant constant
            when !isPassedOn || constant == Py.Constant.NO_ELSE -> printed(constant, evaluation);
            default -> output;
        };
    }

    /** Returns the value that text looks like. With {@code jinja2_native}, that is any Python literal but a string. */
    private Object parsed(Object output, Evaluation evaluation) {
        if (!(evaluation.read(output) instanceof String text) || texts.contains(text)) {
            return output;
        }
        Optional<Value> literal = keepsTypes
                ? Optional.of(text)
                        .filter(all -> all.matches("(?s)\\S.*"))
                        .flatMap(all -> PythonLiteral.literal(all.stripTrailing()))
                        .filter(value -> !(value instanceof Value.Text))
                : Optional.of(text)
                        .filter(all -> all.matches("(?s)[\\[{].*|True|False"))
                        .flatMap(PythonLiteral::literalOrJson);
        return literal.map(value -> evaluation.select(new Binding.Known(value))).orElse(output);
    }

    /** Returns the value that {@code set_fact} stores. */
    public Value ofFact(Value value) {
        Value plain = value instanceof Value.Secret secret ? secret.reveal() : value;
        return !keepsTypes && plain instanceof Value.Text(String text) && text.matches("(?i)true|false|yes|no")
                ? new Value.Bool(text.matches("(?i)true|yes"))
                : value;
    }

    /** Whether a condition may have any value, and not only a boolean. */
    public boolean acceptsAnyCondition() {
        return acceptsAnyCondition;
    }

    /** Whether a condition is rendered as a template before it is evaluated. */
    public boolean buildsConditions() {
        return earlier;
    }

    /** Returns the value of a quoted template in a condition, which was rendered together with its quotes. */
    public Object ofQuoted(Object output, Evaluation evaluation) {
        return earlier ? evaluation.print(Py.defined(output)) : output;
    }

    /** Whether a variable is templated as a whole when it is read, so that one undefined part makes it undefined. */
    public boolean templatesWholeVariables() {
        return earlier;
    }

    /** Returns a step that tells the rules of another evaluation what these have noted about a value. */
    public Consumer<TemplateRules> notesOn(Value value) {
        boolean isComputed = computed.contains(value);
        List<String> keptAsText = new ArrayList<>();
        if (!texts.isEmpty()) {
            collectTexts(value, keptAsText);
        }
        return other -> {
            if (isComputed) {
                other.computed.add(value);
            }
            other.texts.addAll(keptAsText);
        };
    }

    private void collectTexts(Value value, List<String> found) {
        switch (value) {
            case Value.Text(String text) when texts.contains(text) -> found.add(text);
            case Value.Secret secret -> collectTexts(secret.reveal(), found);
            case Value.ListValue(var items) -> items.forEach(item -> collectTexts(item, found));
            case Value.MapValue(var fields) -> fields.values().forEach(field -> collectTexts(field, found));
            default -> {}
        }
    }
}
