/**
 * Reads Ansible's playbooks and roles into the engine's model. Plays, roles, blocks, includes and handlers are expanded
 * into one list of tasks before any host is contacted, so that a plan, its run and a resumed run number them alike.
 *
 * <p>A dynamic include becomes a task that stores its choice, followed by every file that it may choose
 * ({@code Selection}).
 */
@NullMarked
package dev.rappel.ansible.playbook;

import org.jspecify.annotations.NullMarked;
