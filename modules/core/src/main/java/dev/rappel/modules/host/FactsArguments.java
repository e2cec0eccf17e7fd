package dev.rappel.modules.host;

/** {@code facts} takes no arguments: a single script gathers all facts. */
public record FactsArguments() {}
