/**
 * Builds what users install: Rappel with its own Java runtime, as a tar archive, a deb and an rpm. This code runs
 * during packaging and is not shipped.
 *
 * <p>The build fails if a shipped library declares no licence or its text is missing. If a new library's jar has no
 * {@code LICENSE} and it is not under the Apache License, add the text to {@code dist/src/main/legal/GROUP}.
 */
@NullMarked
package dev.rappel.dist;

import org.jspecify.annotations.NullMarked;
