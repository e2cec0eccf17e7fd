/**
 * Runs the installed ansible-core as one long-lived process, and sends it requests. Knows nothing of playbooks,
 * variables or Jinja.
 *
 * <p>{@code AnsibleProcess} is that process, and {@code AnsibleWorker} one of its forked workers, with their protocol.
 * The Python is in this package's resources.
 */
@NullMarked
package dev.rappel.ansible.bridge;

import org.jspecify.annotations.NullMarked;
