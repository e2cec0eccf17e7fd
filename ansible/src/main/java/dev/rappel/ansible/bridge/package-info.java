/**
 * Runs the installed ansible-core as one long-lived process, and sends it requests. Knows nothing of playbooks,
 * variables or Jinja.
 */
@NullMarked
package dev.rappel.ansible.bridge;

import org.jspecify.annotations.NullMarked;
