package dev.rappel.engine.module;

/**
 * Identifies the service instance that a host belongs to.
 *
 * @param service the name of the service
 * @param id a value that distinguishes this instance from a replacement, such as a cluster ID
 * @param serving whether the instance is currently serving clients
 */
public record ServiceIdentity(String service, String id, boolean serving) {}
