package dev.rappel.engine.inventory;

import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Renders Jinja templates in one host's connection variables. A string is left unchanged if it uses syntax that
 * {@link JinjaExpression} does not support, refers to an undefined value, or exceeds the size limits. In practice,
 * such templates are one line long and use only a few variables.
 */
public final class JinjaRenderer implements UnaryOperator<Value> {
    /** The maximum depth of variable references and of nested brackets or conditions. */
    static final int MAX_DEPTH = 20;

    private static final int MAX_LOOKUPS = 1000;
    private static final int MAX_LENGTH = 100_000;

    private final Inventory inventory;
    private final Host host;
    private final VariableLayers vars;
    private final Function<String, Optional<String>> environment;

    private final Lookups lookups;

    /** Tracks variable lookups across all hosts. */
    static final class Lookups {
        /** The variables being rendered, for cycle detection. */
        private final Set<String> open = new HashSet<>();

        private int count;

        private boolean begin(String variable) {
            count++;
            return count <= MAX_LOOKUPS && open.size() < MAX_DEPTH && open.add(variable);
        }
    }

    /**
     * @param vars the host's variables, including the play's
     */
    public JinjaRenderer(Inventory inventory, Host host, VariableLayers vars) {
        this(inventory, host, vars, n -> Optional.ofNullable(System.getenv(n)), new Lookups());
    }

    JinjaRenderer(
            Inventory inventory,
            Host host,
            VariableLayers vars,
            Function<String, Optional<String>> environment,
            Lookups lookups) {
        this.inventory = inventory;
        this.host = host;
        this.vars = vars;
        this.environment = environment;
        this.lookups = lookups;
    }

    /** Whether a string contains Jinja syntax. */
    static boolean isTemplate(String text) {
        return text.contains("{{") || (text.contains("{%") && text.contains("%}"));
    }

    @Override
    public Value apply(Value value) {
        try {
            return rendered(value);
        } catch (JinjaExpression.UnresolvedException e) {
            return value;
        }
    }

    private Value rendered(Value value) throws JinjaExpression.UnresolvedException {
        if (value instanceof Value.Secret secret) {
            return new Value.Secret(rendered(secret.reveal()));
        }
        return value instanceof Value.Text(String text) && isTemplate(text) ? new JinjaText(text, this).value() : value;
    }

    /** Returns the rendered value of a variable on this host, or empty if it is undefined. */
    Optional<Value> find(String name) throws JinjaExpression.UnresolvedException {
        Optional<Value> given = vars.value(name);
        if (given.isEmpty()) {
            return switch (name) {
                case "groups" -> Optional.of(inventory.groupsValue());
                case "inventory_dir" ->
                    Optional.of(new Value.Text(inventoryDirectory().toString()));
                default -> Optional.empty();
            };
        }
        String lookupKey = host.name() + " " + name;
        if (!lookups.begin(lookupKey)) {
            throw new JinjaExpression.UnresolvedException();
        }
        try {
            return Optional.of(rendered(given.get()));
        } finally {
            lookups.open.remove(lookupKey);
        }
    }

    /** Returns the directory of the file that first declares the host, as Ansible does. */
    private Path inventoryDirectory() {
        Path file = Path.of(host.declared().source().name()).toAbsolutePath().normalize();
        return Optional.ofNullable(file.getParent()).orElse(file);
    }

    /** Returns the renderer for the named host. */
    Optional<JinjaRenderer> of(String name) {
        return name.equals(host.name())
                ? Optional.of(this)
                : inventory
                        .host(name)
                        .map(other -> new JinjaRenderer(inventory, other, inventory.vars(other), environment, lookups));
    }

    /** Returns the string, or throws if it exceeds the length limit. */
    static String checkLength(String text) throws JinjaExpression.UnresolvedException {
        if (text.length() > MAX_LENGTH) {
            throw new JinjaExpression.UnresolvedException();
        }
        return text;
    }

    /** Returns an environment variable, or an empty string if it is unset. */
    Value environment(String name) {
        return new Value.Text(environment.apply(name).orElse(""));
    }
}
