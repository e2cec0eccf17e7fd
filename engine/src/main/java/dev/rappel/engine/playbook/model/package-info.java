/** Plays, tasks and strategies as the planner uses them, and the evaluation of their templated values. */
@NullMarked
package dev.rappel.engine.playbook.model;

import org.jspecify.annotations.NullMarked;
