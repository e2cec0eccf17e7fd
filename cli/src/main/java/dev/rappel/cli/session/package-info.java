/** Loads playbooks and inventories, plans and executes a run, and stores plans and run history. */
@NullMarked
package dev.rappel.cli.session;

import org.jspecify.annotations.NullMarked;
