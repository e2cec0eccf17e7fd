package dev.rappel.engine.module;

import dev.rappel.engine.value.ValueType;

/**
 * The declaration of a module output: a host fact for use in expressions ({@code service.version}),
 * or a field of the registered result ({@code stdout}).
 *
 * @param name the full dotted name of a fact, or the simple name of a result field
 * @param type its type, against which expressions are checked before anything runs
 * @param doc one sentence, including the unit if any
 */
public record DeclaredOutput(String name, ValueType type, String doc) {}
