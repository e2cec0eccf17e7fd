/**
 * Maps records and values to JSON, with secrets masked.
 *
 * <p>Plans, journals and fleet logs each declare their records in a {@link dev.rappel.engine.json.Schema}, from which
 * both writing and reading follow. This package knows none of those formats.
 */
@NullMarked
package dev.rappel.engine.json;

import org.jspecify.annotations.NullMarked;
