/**
 * {@code fetch} and {@code tempfile}, which have Ansible's form in both languages, and what they share with Ansible's
 * other file modules: a snapshot of some paths, and the permissions that Ansible would give a new file.
 */
@NullMarked
package dev.rappel.modules.file.ansible;

import org.jspecify.annotations.NullMarked;
