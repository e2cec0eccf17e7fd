/**
 * The file modules with Ansible's arguments, defaults and results. They decide what Ansible would do and leave the acts
 * and their rollback to the planners of the native modules.
 */
@NullMarked
package dev.rappel.modules.file.ansible;

import org.jspecify.annotations.NullMarked;
