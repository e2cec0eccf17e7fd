/**
 * Reads Ansible's language for the engine.
 *
 * <p>This module implements the engine's {@code AnsibleFrontEnd}, {@code InventoryTemplates} and {@code VaultCipher}.
 * The engine sees the language only through {@code Expression}, {@code TaskScope} and {@code ResultFormat}. A module
 * with Ansible's semantics is an ordinary {@code Module} with its own argument record, registered as an
 * {@code AnsibleModule}; it shares its planner and scripts with the native one.
 *
 * <p>{@code DifferentialIT} runs the roles in {@code tests/e2e/src/test/resources/ansible} with both programs.
 * {@code ThroughAnsibleIT} does the same for modules through ansible-core, a role's own module, action plugin and
 * filter, a kill and resume between such tasks, runtime groups, {@code async} and lookups. {@code AnsiblePluginsIT}
 * covers the other rules for filters, tests and lookups, and {@code AnsibleListsIT} Ansible's lists of keywords,
 * settings, facts and actions.
 *
 * <p>{@code PlaybookCorpusTest} compares the playbooks in {@code cli/src/test/resources/ansible} with traces that
 * {@code record.py} there has recorded from ansible-core 2.19. To add a Jinja case, append it to
 * {@code ansible/src/test/resources/jinja/cases.txt}, where {@code ¶} is a line feed and {@code ␍} a carriage return,
 * and run {@code record.py} in that directory with a Python that has ansible 12 and netaddr.
 *
 * <p>Must not contact hosts, or depend on any task module.
 */
@NullMarked
package dev.rappel.ansible;

import org.jspecify.annotations.NullMarked;
