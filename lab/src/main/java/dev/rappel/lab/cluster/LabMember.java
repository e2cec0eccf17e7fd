package dev.rappel.lab.cluster;

/**
 * A cluster member.
 *
 * @param name the member name, which is also the host name
 * @param address the host's IP address
 * @param learner whether it was added as a learner
 */
public record LabMember(String name, String address, String clientUrl, String peerUrl, boolean learner) {
    /** The client port. Every member also listens on this port at 127.0.0.1. */
    public static final int CLIENT_PORT = 2379;

    public static final int PEER_PORT = 2380;

    static LabMember of(String name, String address, TlsMode tls, boolean learner) {
        return new LabMember(
                name,
                address,
                tls.scheme() + "://" + address + ":" + CLIENT_PORT,
                tls.scheme() + "://" + address + ":" + PEER_PORT,
                learner);
    }
}
