/**
 * The {@code rappel_*} variables that configure the engine, as records.
 *
 * <p>Must not depend on the code that reads them.
 */
@NullMarked
package dev.rappel.engine.settings;

import org.jspecify.annotations.NullMarked;
