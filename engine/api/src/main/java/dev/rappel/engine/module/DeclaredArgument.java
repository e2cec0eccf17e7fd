package dev.rappel.engine.module;

import dev.rappel.engine.value.ValueType;
import java.util.Optional;

/**
 * The declaration of a module argument, used for messages, validation, the reference and the JSON
 * Schema.
 *
 * @param name the name in playbooks, in snake_case
 * @param type the type of its value
 * @param meaning how the engine interprets it
 * @param required whether every task must set it
 * @param byDefault the default value, in playbook syntax
 * @param doc one or two sentences, including the unit if any
 * @param example an example value, in playbook syntax
 * @param variable a variable that, if defined, supplies the value when the task omits it
 */
public record DeclaredArgument(
        String name,
        ValueType type,
        ArgumentTextKind meaning,
        boolean required,
        Optional<String> byDefault,
        String doc,
        Optional<String> example,
        Optional<String> variable) {}
