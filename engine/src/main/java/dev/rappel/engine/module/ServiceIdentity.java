package dev.rappel.engine.module;

/**
 * Which instance of a service a host belongs to.
 *
 * @param service the name of the service
 * @param id what distinguishes this instance from one that replaces it, such as a cluster id
 * @param serving whether it serves clients now
 */
public record ServiceIdentity(String service, String id, boolean serving) {}
