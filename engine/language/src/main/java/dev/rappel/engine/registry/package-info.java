/**
 * Finds the installed modules and service guards, and looks them up by name.
 *
 * <p>Must not depend on playbooks, plans or specific modules.
 */
@NullMarked
package dev.rappel.engine.registry;

import org.jspecify.annotations.NullMarked;
