package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;

/** An address on which a process listens, as reported by the kernel. */
public record ListeningSocket(InetAddress address, int port) {
    private static final int WORD = 4;

    /**
     * Parses an address such as {@code 0B011EAC:094B} from {@code /proc/net/tcp}. Each 32-bit word
     * is in host byte order, which is assumed to be little-endian.
     */
    static ListeningSocket parse(String text) {
        String[] part = text.split(":", 2);
        byte[] bytes = HexFormat.of().parseHex(part[0]);
        byte[] address = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            address[i] = bytes[i - i % WORD + WORD - 1 - i % WORD];
        }
        try {
            return new ListeningSocket(InetAddress.getByAddress(address), HexFormat.fromHexDigits(part[1]));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    /**
     * Returns the client addresses of a member whose configuration file may have changed since it
     * started.
     *
     * @param written the client URLs in the file
     * @param others the peer and metrics URLs in the file
     */
    static List<Endpoint.Url> forClients(
            List<ListeningSocket> all, List<Endpoint.Url> written, List<Endpoint.Url> others) {
        List<Endpoint.Url> same = written.stream()
                .filter(u -> all.stream().anyMatch(l -> l.isAt(u)))
                .toList();
        if (!same.isEmpty()) {
            return same;
        }
        List<Endpoint.Url> remaining = all.stream()
                .filter(l -> others.stream().noneMatch(o -> o.port() == l.port()))
                .map(ListeningSocket::url)
                .toList();
        return remaining.isEmpty() ? written : remaining;
    }

    boolean isAt(Endpoint.Url url) {
        if (url.port() != port || address.isAnyLocalAddress()) {
            return url.port() == port;
        }
        try {
            return InetAddress.ofLiteral(url.host()).equals(address);
        } catch (IllegalArgumentException name) {
            return true; // a host name, which cannot be resolved locally
        }
    }

    private Endpoint.Url url() {
        String host = address.isAnyLocalAddress() ? "0.0.0.0" : address.getHostAddress();
        return new Endpoint.Url(false, host, port);
    }
}
