/** Evaluates the Jinja plugins that Rappel does not implement with the installed ansible-core. */
@NullMarked
package dev.rappel.ansible.plugin;

import org.jspecify.annotations.NullMarked;
