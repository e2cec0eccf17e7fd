package dev.rappel.engine.download;

import java.util.Optional;

/**
 * An HTTP proxy.
 *
 * @param authorization the Proxy-Authorization header
 */
public record HttpProxy(String host, int port, Optional<String> authorization) {
    /** Omits the credentials. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
