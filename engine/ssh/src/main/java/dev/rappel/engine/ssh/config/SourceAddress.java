package dev.rappel.engine.ssh.config;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The local address to connect from, as set in the ssh configuration. Firewalls often allow only one source address.
 *
 * @param family {@code AddressFamily}, which applies to both the local and the remote address
 * @param address {@code BindAddress}: a name or an IP address
 * @param networkInterface {@code BindInterface}; ignored if {@code BindAddress} is set
 */
public record SourceAddress(Family family, Optional<String> address, Optional<String> networkInterface) {
    /** Lets the kernel choose the source address. */
    public static final SourceAddress ANY = new SourceAddress(Family.ANY, Optional.empty(), Optional.empty());

    /** The allowed IP versions. */
    public enum Family {
        ANY,
        IPV4,
        IPV6;

        boolean has(InetAddress address) {
            return this == ANY || (this == IPV4) == address instanceof Inet4Address;
        }
    }

    /** Thrown if the source address does not exist on this machine. */
    public static final class Missing extends SocketException {
        private static final long serialVersionUID = 1L;

        Missing(String message) {
            super(message);
        }
    }

    /** Filters a host's addresses by family, preserving their order. */
    public List<InetAddress> reachable(InetAddress[] all) {
        return Arrays.stream(all).filter(family::has).toList();
    }

    /** Binds a socket to the source address for the given destination. */
    public void bind(Socket socket, InetAddress host) throws Missing {
        if (address.isEmpty() && networkInterface.isEmpty()) {
            return;
        }
        Family same = host instanceof Inet4Address ? Family.IPV4 : Family.IPV6;
        try {
            InetAddress from = named().filter(same::has)
                    // Like ssh, use a loopback or link-local address only as a last resort.
                    .min(Comparator.comparing(a -> a.isLoopbackAddress() || a.isLinkLocalAddress()))
                    .orElseThrow(() -> new SocketException("no address for " + same));
            socket.bind(new InetSocketAddress(from, 0));
        } catch (IOException e) {
            throw new Missing(this + ": " + e.getMessage());
        }
    }

    private Stream<InetAddress> named() throws IOException {
        if (address.isPresent()) {
            return Arrays.stream(InetAddress.getAllByName(address.get()));
        }
        NetworkInterface found = NetworkInterface.getByName(networkInterface.orElseThrow());
        return found == null ? Stream.empty() : found.inetAddresses();
    }

    /** Returns the setting in ssh_config syntax. */
    @Override
    public String toString() {
        return address.map(a -> "BindAddress " + a)
                .or(() -> networkInterface.map(i -> "BindInterface " + i))
                .orElse("AddressFamily " + family);
    }
}
