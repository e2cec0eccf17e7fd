package dev.rappel.lab.host;

/**
 * The labels on every Docker object that a lab creates. These labels are the source of truth for which labs exist,
 * and remain even if the cache directory is deleted.
 */
final class DockerLabels {
    /** The label that holds the lab name on containers and networks. */
    static final String LAB = "dev.rappel.lab";

    /**
     * Identifies the startup attempt that created a network, so that a failed attempt does not
     * remove the resources of a concurrent one with the same lab name.
     */
    static final String ATTEMPT = "dev.rappel.lab.attempt";

    static final String HOST = "dev.rappel.lab.host";
    static final String USER = "dev.rappel.lab.user";
    static final String PORT = "dev.rappel.lab.port";
    static final String JUMP = "dev.rappel.lab.behind-jump";

    private DockerLabels() {}
}
