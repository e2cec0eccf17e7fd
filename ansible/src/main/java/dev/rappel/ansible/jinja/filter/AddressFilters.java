package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The common queries of the address filters of {@code ansible.utils}. */
final class AddressFilters {
    private AddressFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        for (String collection : List.of("", "ansible.utils.", "ansible.netcommon.")) {
            filters.put(collection + "ipaddr", filter(_ -> true));
            filters.put(collection + "ipv4", filter(network -> network.version() == 4));
            filters.put(collection + "ipv6", filter(network -> network.version() == 6));
            filters.put(
                    collection + "ipwrap",
                    (value, _) -> value instanceof List
                            ? Py.list(Py.items(value).stream().map(AddressFilters::wrap))
                            : wrap(value));
        }
    }

    /** A value that is not an address gives false, or is dropped from a list. */
    private static Plugins.Plugin filter(Predicate<Network> accepted) {
        return (value, arguments) -> {
            String query = Printer.str(arguments.get("query", ""));
            UnaryOperator<Object> answer = item -> parse(item)
                    .filter(accepted)
                    .map(network -> query(network, query, item))
                    .orElse(false);
            return value instanceof List
                    ? Py.list(Py.items(value).stream()
                            .filter(Py::isTrue)
                            .map(answer)
                            .filter(Py::isTrue))
                    : answer.apply(value);
        };
    }

    private static Optional<Network> parse(Object value) {
        return value instanceof Boolean ? Optional.empty() : Network.parse(Py.string(value));
    }

    private static Object wrap(Object value) {
        if (value instanceof String text
                && !text.contains(":")
                && !text.matches("\\d+(/\\d+)?")
                && !text.matches(".*/.*\\..*")) {
            return value;
        }
        return parse(value)
                .map(network -> {
                    String address = network.format(network.address());
                    return (Object) ((network.version() == 6 ? "[" + address + "]" : address)
                            + (network.hasPrefix() ? "/" + network.prefix() : ""));
                })
                .orElse(value);
    }

    private static Object query(Network network, String query, Object given) {
        int hostBits = network.bits() - network.prefix();
        boolean isFirst = network.address().equals(network.first());
        // A network of one or two addresses has no address of its own.
        boolean isHost = !isFirst || hostBits <= 1;
        String address = network.format(network.address());
        String withPrefix = network.formatWithPrefix(network.address());
        return switch (query) {
            case "" -> network.hasPrefix() ? withPrefix : address;
            case "bool" -> true;
            case "address" -> isHost || network.version() == 6 ? address : Py.Constant.NONE;
            case "host" -> isHost ? withPrefix : Py.Constant.NONE;
            case "net" -> isFirst && hostBits > 0 ? withPrefix : Py.Constant.NONE;
            case "network" -> network.format(network.first());
            case "subnet" -> network.formatWithPrefix(network.first());
            case "netmask" -> network.format(network.netmask());
            case "broadcast" -> hostBits > 1 ? network.format(network.last()) : Py.Constant.NONE;
            case "prefix" -> (long) network.prefix();
            case "size" -> network.size().longValueExact();
            case "version" -> (long) network.version();
            default -> {
                if (query.matches("-?\\d+")) {
                    yield hostBits == 0 ? query(network, "", given) : nth(network, new BigInteger(query));
                }
                Network range = Network.parse(query)
                        .orElseThrow(() -> JinjaException.unimplemented("the address query `" + query + "`"));
                boolean inside = range.bits() == network.bits()
                        && range.first().compareTo(network.first()) <= 0
                        && range.last().compareTo(network.last()) >= 0;
                yield inside ? given : Py.Constant.NONE;
            }
        };
    }

    private static Object nth(Network network, BigInteger index) {
        BigInteger offset = index.signum() < 0 ? index.add(network.size()) : index;
        return offset.signum() >= 0 && offset.compareTo(network.size()) < 0
                ? network.formatWithPrefix(network.first().add(offset))
                : (Object) false;
    }
}
