/** The {@code find} module. */
@NullMarked
package dev.rappel.modules.file.find;

import org.jspecify.annotations.NullMarked;
