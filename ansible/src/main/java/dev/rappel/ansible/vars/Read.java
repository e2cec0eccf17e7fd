package dev.rappel.ansible.vars;

/** What an evaluation has read of the values that tasks store: one of them, or all that a kept value depends on. */
sealed interface Read permits Trace.Learned, Inputs {}
