package dev.rappel.modules.probe;

/**
 * The result of one probe of a port or file.
 *
 * @param so whether the condition is met
 * @param seen a short description of what was observed
 * @param stamp identifies the file's content; empty for a port
 */
record ProbeResult(boolean so, String seen, String stamp) {}
