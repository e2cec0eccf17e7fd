/**
 * Ansible's variables: their precedence, lazy templating, facts and magic variables. Knows nothing of how playbooks
 * and roles are structured.
 */
@NullMarked
package dev.rappel.ansible.vars;

import org.jspecify.annotations.NullMarked;
