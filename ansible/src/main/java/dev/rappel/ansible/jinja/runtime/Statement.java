package dev.rappel.ansible.jinja.runtime;

/** Compiled text or a compiled statement. */
@FunctionalInterface
public interface Statement {
    void execute(Scope scope, Output output);
}
