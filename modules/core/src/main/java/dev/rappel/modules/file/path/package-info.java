/** What all file modules share: querying a path, predicting its state, and changing it atomically with a backup. */
@NullMarked
package dev.rappel.modules.file.path;

import org.jspecify.annotations.NullMarked;
