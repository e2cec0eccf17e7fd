/** Ansible's modules, as dialects of those in {@code dev.rappel.modules}. */
@NullMarked
package dev.rappel.ansible.modules;

import org.jspecify.annotations.NullMarked;
