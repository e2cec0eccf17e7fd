package dev.rappel.lab.load;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Disables console logging by gRPC and Netty. Their errors are already reported through the failed
 * calls.
 */
final class LibraryLogSilencer {
    // Keep strong references: java.util.logging loses the level of a garbage-collected logger.
    private static final Logger GRPC = Logger.getLogger("io.grpc");
    private static final Logger NETTY = Logger.getLogger("io.netty");

    private LibraryLogSilencer() {}

    static void silence() {
        GRPC.setLevel(Level.OFF);
        NETTY.setLevel(Level.OFF);
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    }
}
