/** Times as Python writes them, for the arguments and results of Ansible's modules. */
@NullMarked
package dev.rappel.ansible.modules.time;

import org.jspecify.annotations.NullMarked;
