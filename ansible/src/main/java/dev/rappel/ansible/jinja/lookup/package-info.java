/** The lookup plugins, and the search for local files. Must not depend on parsers. */
@NullMarked
package dev.rappel.ansible.jinja.lookup;

import org.jspecify.annotations.NullMarked;
