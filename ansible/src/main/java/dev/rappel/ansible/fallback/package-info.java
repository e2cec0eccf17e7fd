/**
 * Has ansible-core execute a task whose module or argument Rappel does not implement, over Rappel's own connection.
 * Knows nothing of the task's YAML and keywords.
 */
@NullMarked
package dev.rappel.ansible.fallback;

import org.jspecify.annotations.NullMarked;
