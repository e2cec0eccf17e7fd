/**
 * Service guards that are declared in YAML files, and the bundled files.
 *
 * <p>The Java code knows no particular service.
 */
@NullMarked
package dev.rappel.modules.guards;

import org.jspecify.annotations.NullMarked;
