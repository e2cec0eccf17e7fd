/** The {@code get_url} module. */
@NullMarked
package dev.rappel.modules.file.download;

import org.jspecify.annotations.NullMarked;
