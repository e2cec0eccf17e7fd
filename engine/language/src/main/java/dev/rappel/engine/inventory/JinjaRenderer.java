package dev.rappel.engine.inventory;

import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Renders Jinja templates in one host's connection variables. A string is left unchanged if it uses syntax that
 * {@link InventoryTemplates} does not support, refers to an undefined value, or exceeds the size limits. In practice,
 * such templates are one line long and use only a few variables.
 */
public final class JinjaRenderer implements UnaryOperator<Value> {
    /** The maximum depth of variable references. */
    private static final int MAX_DEPTH = 20;

    private static final int MAX_LOOKUPS = 1000;

    /** Defers loading the interpreter until a value contains Jinja. */
    private static final class Interpreter {
        static final Optional<InventoryTemplates> INSTANCE = ServiceLoader.load(
                        InventoryTemplates.class, InventoryTemplates.class.getClassLoader())
                .findFirst();
    }

    private final Inventory inventory;
    private final Host host;
    private final VariableLayers vars;
    private final Function<String, Optional<String>> environment;

    private final Lookups lookups;

    /** Tracks variable lookups across all hosts. */
    private static final class Lookups {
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
        this(inventory, host, vars, LocalPaths::variable);
    }

    /** Creates a renderer that reads environment variables from the given function. */
    public JinjaRenderer(
            Inventory inventory, Host host, VariableLayers vars, Function<String, Optional<String>> environment) {
        this(inventory, host, vars, environment, new Lookups());
    }

    private JinjaRenderer(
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
    public static boolean isTemplate(String text) {
        return text.contains("{{") || (text.contains("{%") && text.contains("%}"));
    }

    @Override
    public Value apply(Value value) {
        return render(value).orElse(value);
    }

    private Optional<Value> render(Value value) {
        if (value instanceof Value.Secret secret) {
            return render(secret.reveal()).map(Value.Secret::new);
        }
        if (value instanceof Value.Text(String text) && isTemplate(text)) {
            return Interpreter.INSTANCE.flatMap(
                    jinja -> jinja.render(text, this::find, name -> of(name).map(other -> other::find), environment));
        }
        return Optional.of(value);
    }

    /** Renders a variable of this host. One that cannot be rendered is unknown, so no default replaces it. */
    private NameBindings.Bound find(String name) {
        Optional<Value> given = vars.value(name);
        if (given.isEmpty()) {
            return switch (name) {
                case "groups" -> new NameBindings.Known(inventory.groupsValue());
                case "inventory_dir" ->
                    new NameBindings.Known(new Value.Text(inventoryDirectory().toString()));
                default -> new NameBindings.Absent();
            };
        }
        String lookupKey = host.name() + " " + name;
        if (!lookups.begin(lookupKey)) {
            return new NameBindings.Unknown();
        }
        try {
            return render(given.get())
                    .<NameBindings.Bound>map(NameBindings.Known::new)
                    .orElseGet(NameBindings.Unknown::new);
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
    private Optional<JinjaRenderer> of(String name) {
        return name.equals(host.name())
                ? Optional.of(this)
                : inventory
                        .host(name)
                        .map(other -> new JinjaRenderer(inventory, other, inventory.vars(other), environment, lookups));
    }
}
