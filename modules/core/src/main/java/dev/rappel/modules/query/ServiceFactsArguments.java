package dev.rappel.modules.query;

/** {@code service_facts} takes no arguments. */
public record ServiceFactsArguments() {}
