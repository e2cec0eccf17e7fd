package dev.rappel.ansible.vars;

/** An entry of a {@link Trace}. */
sealed interface Step permits Trace, Trace.Learned, Trace.Masking {}
