/**
 * Static analysis of users' shell commands: which services they interrupt and which data they change.
 *
 * <p>Reads only text. Must not contact hosts or depend on playbooks and plans.
 */
@NullMarked
package dev.rappel.engine.command;

import org.jspecify.annotations.NullMarked;
