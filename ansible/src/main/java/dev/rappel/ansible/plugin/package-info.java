/**
 * Evaluates the Jinja plugins that Rappel does not implement with the installed ansible-core.
 *
 * <p>The interpreter sees these filters, tests and lookups ({@code InstalledPlugins}) as {@code ExternalPlugins}. A
 * lookup runs only with bindings that have {@code DeferredLookups}, which {@code HostTaskRun} provides.
 */
@NullMarked
package dev.rappel.ansible.plugin;

import org.jspecify.annotations.NullMarked;
