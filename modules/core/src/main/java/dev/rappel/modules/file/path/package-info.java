/**
 * Shared support for the file modules: querying a path, predicting its state, and changing it atomically with a
 * backup.
 */
@NullMarked
package dev.rappel.modules.file.path;

import org.jspecify.annotations.NullMarked;
