package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An IPv4 or IPv6 address with a prefix length.
 *
 * @param bits the length of the address: 32 or 128
 * @param hasPrefix whether the prefix length was written
 */
record Network(BigInteger address, int bits, int prefix, boolean hasPrefix) {
    private static final Pattern IPV4 = Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?:\\.(?!$)|$)){4}");
    private static final Pattern ZERO_GROUPS = Pattern.compile("(?:^|:)0(?::0)+(?::|$)");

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
        return (numeric ? Optional.of(join(parts[0].split("\\.", -1), 10, 8)) : parseIpv6(parts[0]))
                .flatMap(address -> withPrefix(address, numeric ? 32 : 128, parts));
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

    private static Optional<BigInteger> parseIpv6(String text) {
        String[] halves = text.split("::", -1);
        List<List<String>> groups = Arrays.stream(halves)
                .map(half -> half.isEmpty() ? List.<String>of() : List.of(half.split(":", -1)))
                .toList();
        int missing = 8 - groups.stream().mapToInt(List::size).sum();
        if (halves.length > 2 || (halves.length == 1 ? missing != 0 : missing < 1)) {
            return Optional.empty();
        }
        List<String> all = new ArrayList<>(groups.getFirst());
        all.addAll(Collections.nCopies(missing, "0"));
        all.addAll(halves.length == 2 ? groups.getLast() : List.of());
        return all.stream().allMatch(group -> group.matches("\\p{XDigit}{1,4}"))
                ? Optional.of(join(all.toArray(String[]::new), 16, 16))
                : Optional.empty();
    }

    private static BigInteger join(String[] groups, int radix, int groupBits) {
        return Arrays.stream(groups)
                .map(group -> new BigInteger(group, radix))
                .reduce(
                        BigInteger.ZERO,
                        (high, low) -> high.shiftLeft(groupBits).or(low));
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
            return split(value, 10, 8, ".");
        }
        long high = value.shiftRight(32).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
        if (high == 0xffff || (high == 0 && value.bitLength() > 16)) {
            throw JinjaException.unimplemented("an IPv6 address that embeds an IPv4 address");
        }
        String text = split(value, 16, 16, ":");
        return ZERO_GROUPS
                .matcher(text)
                .results()
                .max(Comparator.comparingInt(run -> run.group().replace(":", "").length()))
                .map(run -> text.substring(0, run.start()) + "::" + text.substring(run.end()))
                .orElse(text);
    }

    private String split(BigInteger value, int radix, int groupBits, String separator) {
        return IntStream.rangeClosed(1, bits / groupBits)
                .mapToObj(i -> Integer.toString(
                        value.shiftRight(bits - i * groupBits).intValue() & ((1 << groupBits) - 1), radix))
                .collect(Collectors.joining(separator));
    }
}
