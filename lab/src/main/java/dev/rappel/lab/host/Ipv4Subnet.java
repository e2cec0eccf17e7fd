package dev.rappel.lab.host;

import com.google.common.net.InetAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An IPv4 subnet.
 *
 * @param base the network address, as an unsigned 32-bit value
 * @param bits the prefix length
 */
record Ipv4Subnet(long base, int bits) {

    /** Returns the subnets that a lab may use, in order of preference. */
    static List<Ipv4Subnet> candidates() {
        List<Ipv4Subnet> all = new ArrayList<>();
        for (String prefix : List.of("172.30", "10.213", "192.168")) {
            IntStream.range(0, 256)
                    .forEach(third ->
                            all.add(of("%s.%d.0/24".formatted(prefix, third)).orElseThrow()));
        }
        return all;
    }

    /** Parses CIDR notation such as {@code 172.30.4.0/24}. A bare address is a /32. */
    static Optional<Ipv4Subnet> of(String text) {
        String[] halves = text.strip().split("/", 2);
        Optional<Long> address = number(halves[0]);
        try {
            int bits = halves.length == 2 ? Integer.parseInt(halves[1]) : 32;
            return address.filter(a -> bits >= 0 && bits <= 32).map(a -> new Ipv4Subnet(a & mask(bits), bits));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    boolean overlaps(Ipv4Subnet other) {
        long mask = mask(Math.min(bits, other.bits));
        return (base & mask) == (other.base & mask);
    }

    /** Returns the address at this offset from the network address. */
    String address(int number) {
        return InetAddresses.toAddrString(InetAddresses.fromInteger((int) (base + number)));
    }

    @Override
    public String toString() {
        return address(0) + "/" + bits;
    }

    private static long mask(int bits) {
        return bits == 0 ? 0 : (0xffffffffL << (32 - bits)) & 0xffffffffL;
    }

    private static Optional<Long> number(String dotted) {
        if (dotted.contains(":") || !InetAddresses.isInetAddress(dotted)) {
            return Optional.empty();
        }
        return Optional.of(
                InetAddresses.toBigInteger(InetAddresses.forString(dotted)).longValue());
    }
}
