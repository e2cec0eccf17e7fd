/** The state of an evaluation, and Python's values and operations. Must not depend on parsers, filters or lookups. */
@NullMarked
package dev.rappel.ansible.jinja.runtime;

import org.jspecify.annotations.NullMarked;
