package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.inventory.read.PythonLiteral;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Where the templating of ansible-core before 2.19 differs from the present one. Then, every template was rendered as
 * text, and text that looked like a list, a dictionary or a boolean was parsed as a Python literal. Not thread-safe.
 */
public final class TemplateRules {
    public static final TemplateRules CURRENT = new TemplateRules(false, true);

    /** Every supported minor version has two digits, so versions sort as text. */
    private static final String FIRST_CURRENT = "2.19";

    private static final Set<String> TEXT_FILTERS =
            Set.of("string", "to_json", "to_nice_json", "to_yaml", "to_nice_yaml");

    private final boolean earlier;
    private final boolean keepsTypes;

    /** The very strings that are not parsed, where Ansible has a subclass of {@code str} for them. */
    private final Set<String> texts = Collections.newSetFromMap(new IdentityHashMap<>());

    private TemplateRules(boolean earlier, boolean keepsTypes) {
        this.earlier = earlier;
        this.keepsTypes = keepsTypes;
    }

    /** Returns the rules for one evaluation, with the variables that it reads. */
    public static TemplateRules of(AnsibleConfig config) {
        return config.text(AnsibleSetting.ANSIBLE_VERSION)
                        .filter(version -> version.compareTo(FIRST_CURRENT) < 0)
                        .isEmpty()
                ? CURRENT
                : new TemplateRules(true, config.isTrue(AnsibleSetting.JINJA2_NATIVE));
    }

    /** Whether a macro that changes its argument changes the caller's list or dictionary. */
    boolean passesByReference() {
        return earlier;
    }

    /** Returns the value of a macro or a {@code set} block with this output. */
    Object ofBlock(Object output, Evaluation evaluation) {
        if (keepsTypes || output == Py.Constant.OMIT) {
            return output;
        }
        return output == Py.Constant.NONE || output == Py.Constant.NO_ELSE ? "" : Output.print(output, evaluation);
    }

    /** Returns the result of a filter, which for some stays text whatever it looks like. */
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

    /** Notes a value that a task has stored. If it is text, its template has already left it as that. */
    public void noteStored(Value value) {
        if (earlier && value instanceof Value.Text(String text)) {
            texts.add(text);
        }
    }

    /**
     * Returns the value of a string in a playbook with this output.
     *
     * @param isVariable whether the string is nothing but the name of a variable in braces
     */
    public Object ofString(Object output, boolean isVariable, Evaluation evaluation) {
        if (!earlier) {
            return output;
        }
        return switch (evaluation.read(output)) {
            case String text
            when text.matches("(?s)[\\[{].*|True|False") && !texts.contains(text) ->
                PythonLiteral.literalOrJson(text)
                        .map(value -> evaluation.select(new Binding.Known(value)))
                        .orElse(output);
            case Py.Range range -> new ArrayList<>(range);
            case Number _ when !isVariable -> ofBlock(output, evaluation);
            case Py.Constant constant
            when !isVariable || constant == Py.Constant.NO_ELSE -> ofBlock(constant, evaluation);
            default -> output;
        };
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
        return earlier;
    }

    /** Returns the value of a quoted template in a condition, which was rendered together with its quotes. */
    public Object ofQuoted(Object output, Evaluation evaluation) {
        return earlier ? evaluation.print(Py.defined(output)) : output;
    }

    /** Returns a variable as a template reads it. It was templated as a whole, so one undefined part made it undefined. */
    public Binding ofVariable(Binding variable) {
        return earlier
                        && (variable instanceof Binding.Mapping || variable instanceof Binding.Sequence)
                        && variable.force() instanceof Binding.Undefined undefined
                ? undefined
                : variable;
    }
}
