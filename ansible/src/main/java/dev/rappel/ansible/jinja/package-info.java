/**
 * A Jinja interpreter that follows ansible-core 2.19 and refuses what it does not implement. This package parses
 * templates; the subpackages, which must not depend on it, evaluate them. Must not depend on playbooks or modules.
 *
 * <p>{@code Plugins} has the filters and tests, and {@code Lookups} the lookups.
 */
@NullMarked
package dev.rappel.ansible.jinja;

import org.jspecify.annotations.NullMarked;
