package dev.rappel.engine.module;

/** The smallest unit of work on a host, represented as data. */
public sealed interface Step {
    /** Runs a script, which must exit with status 0. */
    record Run(Script script) implements Step {}

    /** Uploads a file. */
    record Put(Upload upload) implements Step {}
}
