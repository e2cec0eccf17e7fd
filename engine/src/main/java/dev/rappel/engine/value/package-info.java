/**
 * Typed values for variables, arguments and facts, and their decoding from YAML.
 *
 * <p>A YAML document is read into nodes with positions, and each scalar's text is decoded to the
 * expected type: {@code 3.10} stays a version, {@code on} and {@code no} stay strings where a
 * string is expected, and {@code 0755} is a mode.
 *
 * <p>Must not depend on inventories, playbooks, modules or expressions.
 */
@NullMarked
package dev.rappel.engine.value;

import org.jspecify.annotations.NullMarked;
