package dev.rappel.modules.etcd.access.rpc;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Turns off the console logging of gRPC and Netty. Relevant errors are reported as failures. */
final class GrpcLogSilencer {
    // Strong references: java.util.logging loses the level of a logger that is garbage collected.
    private static final Logger GRPC = Logger.getLogger("io.grpc");
    private static final Logger NETTY = Logger.getLogger("io.netty");

    private GrpcLogSilencer() {}

    static void silence() {
        GRPC.setLevel(Level.OFF);
        NETTY.setLevel(Level.OFF);
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    }
}
