package dev.rappel.lab.cluster;

/** The TLS configuration of a cluster. */
public sealed interface TlsMode {
    /** Plain HTTP, for clients and for peers. */
    record Off() implements TlsMode {}

    /**
     * Mutual TLS on all client and peer connections.
     *
     * @param keyForm the format of every private key, including the local client's
     */
    record Mutual(KeyFormat keyForm) implements TlsMode {}

    static TlsMode off() {
        return new Off();
    }

    static TlsMode mutual(KeyFormat keyForm) {
        return new Mutual(keyForm);
    }

    /** Returns the URL scheme for client and peer connections. */
    default String scheme() {
        return switch (this) {
            case Off() -> "http";
            case Mutual(KeyFormat _) -> "https";
        };
    }
}
