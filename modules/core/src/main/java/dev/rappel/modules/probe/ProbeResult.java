package dev.rappel.modules.probe;

/**
 * The result of one probe of a port or file.
 *
 * @param satisfied whether the condition is met
 * @param seen a short description of what was observed
 * @param stamp identifies the file's content; empty for a port
 */
record ProbeResult(boolean satisfied, String seen, String stamp) {}
