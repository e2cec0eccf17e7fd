/**
 * Typed values for variables, arguments and facts, and the YAML reader that produces them.
 *
 * <p>{@link dev.rappel.engine.value.YamlReader} reads a document into nodes with positions. {@link
 * dev.rappel.engine.value.NodeDecoder} then decodes each scalar's text to the expected type: {@code 3.10} stays a
 * version, {@code on} and {@code no} stay strings where a string is expected, and {@code 0755} is a mode.
 *
 * <p>The reader cannot have a package of its own without a cycle. It produces a {@link
 * dev.rappel.engine.value.YamlNode}, and {@link dev.rappel.engine.value.RecordSchema} reads the defaults of arguments
 * with it; both belong to the API.
 *
 * <p>Must not depend on inventories, playbooks, modules or expressions.
 */
@NullMarked
package dev.rappel.engine.value;

import org.jspecify.annotations.NullMarked;
