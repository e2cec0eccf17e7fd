/**
 * Builds what users install: Rappel with its own Java runtime, as a tar archive, a deb and an rpm.
 * This code runs during packaging and is not shipped.
 */
@NullMarked
package dev.rappel.dist;

import org.jspecify.annotations.NullMarked;
