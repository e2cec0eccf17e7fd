/** The {@code unarchive} module. */
@NullMarked
package dev.rappel.modules.file.archive;

import org.jspecify.annotations.NullMarked;
