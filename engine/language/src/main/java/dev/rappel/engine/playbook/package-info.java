/**
 * Reads and validates playbooks before any host is contacted.
 *
 * <p>{@link dev.rappel.engine.playbook.read.PlaybookReader} turns files into a {@link
 * dev.rappel.engine.playbook.model.Playbook}: plays, tasks and strategies as records in which every name
 * is resolved, every expression compiled and every constant decoded to the type that its module
 * declares. Diagnostics are collected across all files, with their positions.
 *
 * <p>Must not depend on plans, runs, connections or any specific module.
 */
@NullMarked
package dev.rappel.engine.playbook;

import org.jspecify.annotations.NullMarked;
