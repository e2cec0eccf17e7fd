package dev.rappel.engine.inventory;

import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Optional;
import java.util.function.Function;

/** The Jinja interpreter for connection variables, found with {@link java.util.ServiceLoader}. */
public interface InventoryTemplates {
    /** Returns the value of a template, or empty if it is invalid or reads an undefined or unknown variable. */
    Optional<Value> render(
            String text,
            NameBindings variables,
            Function<String, Optional<NameBindings>> hostvars,
            Function<String, Optional<String>> environment);
}
