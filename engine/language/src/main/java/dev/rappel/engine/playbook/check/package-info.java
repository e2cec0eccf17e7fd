/** Static checks of a playbook: uses of variables, argument values, unguarded commands, and hints for Ansible syntax. */
@NullMarked
package dev.rappel.engine.playbook.check;

import org.jspecify.annotations.NullMarked;
