/**
 * The model of plays, tasks and strategies that the planner consumes, and the evaluation of their templated values.
 */
@NullMarked
package dev.rappel.engine.playbook.model;

import org.jspecify.annotations.NullMarked;
