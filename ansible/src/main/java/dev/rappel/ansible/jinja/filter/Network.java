package dev.rappel.ansible.jinja.filter;

import com.google.common.net.InetAddresses;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An IPv4 or IPv6 address with a prefix length.
 *
 * @param bits the length of the address: 32 or 128
 * @param hasPrefix whether the prefix length was written
 */
record Network(BigInteger address, int bits, int prefix, boolean hasPrefix) {
    private static final Pattern IPV4 = Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?:\\.(?!$)|$)){4}");
    private static final BigInteger MAPPED_PREFIX = BigInteger.valueOf(0xffffL << 32);

    /** Returns empty for text that is not an address. Notations that netaddr versions read differently are refused. */
    static Optional<Network> parse(String text) {
        String[] parts = text.split("/", 2);
        boolean numeric = parts[0].matches("[\\d.]+");
        if ((numeric && !IPV4.matcher(parts[0]).matches())
                || (parts[0].contains(":") && parts[0].matches("[\\p{XDigit}:]+\\.[\\d.]+"))) {
            if (parts[0].matches("[1-9]\\d*(\\.(0|[1-9]\\d*)){3,}")) {
                return Optional.empty();
            }
            throw JinjaException.unimplemented("the address notation `" + text + "`");
        }
        return number(parts[0]).flatMap(address -> withPrefix(address, numeric ? 32 : 128, parts));
    }

    private static Optional<Network> withPrefix(BigInteger address, int bits, String[] parts) {
        if (parts.length == 1) {
            return Optional.of(new Network(address, bits, bits, false));
        }
        if (parts[1].matches("\\d{1,9}")) {
            return Optional.of(Integer.parseInt(parts[1]))
                    .filter(prefix -> prefix <= bits)
                    .map(prefix -> new Network(address, bits, prefix, true));
        }
        return Optional.of(parse(parts[1])
                .map(mask -> new Network(address, bits, mask.address().bitCount(), true))
                .filter(network -> network.format(network.netmask()).equals(parts[1]))
                .orElseThrow(() -> JinjaException.unimplemented("the netmask `" + parts[1] + "`")));
    }

    private static Optional<BigInteger> number(String text) {
        // Guava would accept a zone, and shorten ::ffff:0:1 to four bytes.
        if (!InetAddresses.isInetAddress(text.replace('%', ' '))) {
            return Optional.empty();
        }
        InetAddress address = InetAddresses.forString(text);
        boolean isMapped = text.contains(":") && address instanceof Inet4Address;
        return Optional.of(InetAddresses.toBigInteger(address).or(isMapped ? MAPPED_PREFIX : BigInteger.ZERO));
    }

    int version() {
        return bits == 32 ? 4 : 6;
    }

    BigInteger size() {
        return BigInteger.ONE.shiftLeft(bits - prefix);
    }

    BigInteger netmask() {
        return BigInteger.ONE.shiftLeft(bits).subtract(size());
    }

    BigInteger first() {
        return address.and(netmask());
    }

    BigInteger last() {
        return first().add(size()).subtract(BigInteger.ONE);
    }

    String formatWithPrefix(BigInteger value) {
        return format(value) + "/" + prefix;
    }

    /** Prints an address of this family in its canonical form. */
    String format(BigInteger value) {
        if (version() == 4) {
            return InetAddresses.toAddrString(InetAddresses.fromIPv4BigInteger(value));
        }
        long high = value.shiftRight(32).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
        if (high == 0xffff || (high == 0 && value.bitLength() > 16)) {
            throw JinjaException.unimplemented("an IPv6 address that embeds an IPv4 address");
        }
        return InetAddresses.toAddrString(InetAddresses.fromIPv6BigInteger(value));
    }
}
