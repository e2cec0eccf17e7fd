/** The filters and tests, which {@code Plugins} finds by name. Must not depend on parsers or lookups. */
@NullMarked
package dev.rappel.ansible.jinja.filter;

import org.jspecify.annotations.NullMarked;
