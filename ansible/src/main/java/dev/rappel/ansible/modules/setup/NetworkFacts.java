package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Facts about interfaces and addresses. As in Ansible, a host without ip(8) has none. */
final class NetworkFacts {
    private static final String NET = "/sys/class/net/";
    private static final Map<String, String> LINK_TYPES =
            Map.of("1", "ether", "32", "infiniband", "512", "ppp", "772", "loopback", "65534", "tunnel");
    private static final int IFF_PROMISC = 0x100;

    private NetworkFacts() {}

    /** One line of {@code ip -o addr}. The label is the device's name, or an alias such as {@code eth0:1}. */
    private record Address(String device, String label, String ip, boolean v4, boolean secondary, Value.MapValue fact) {
        static Optional<Address> parse(String line) {
            List<String> words = HostReport.words(line.split("\\\\", -1)[0]);
            if (words.size() < 4 || !words.get(2).startsWith("inet")) {
                return Optional.empty();
            }
            String device = words.get(1);
            String[] cidr = words.get(3).split("/", -1);
            ResultBuilder fact = new ResultBuilder().put("address", cidr[0]);
            if (words.get(2).equals("inet6")) {
                fact.put("prefix", HostReport.find("/(\\d+)", line).orElse("128"))
                        .put("scope", HostReport.after(words, "scope").orElse(""));
                return Optional.of(new Address(device, device, cidr[0], false, false, fact.fields()));
            }
            String prefix = cidr.length == 2 ? cidr[1] : "32";
            long mask = 0xffffffffL << (32 - Integer.parseInt(prefix));
            long bits =
                    Stream.of(cidr[0].split("\\.")).mapToLong(Long::parseLong).reduce(0, (a, b) -> (a << 8) | b);
            fact.put("broadcast", words.indexOf("brd") == 4 ? words.get(5) : "")
                    .put("netmask", dotted(mask))
                    .put("network", dotted(bits & mask))
                    .put("prefix", prefix);
            return Optional.of(
                    new Address(device, words.getLast(), cidr[0], true, words.contains("secondary"), fact.fields()));
        }

        private static String dotted(long bits) {
            return IntStream.of(24, 16, 8, 0)
                    .mapToObj(shift -> Long.toString((bits >> shift) & 0xff))
                    .collect(Collectors.joining("."));
        }
    }

    static void addTo(ResultBuilder facts, HostReport host) {
        if (!host.sectionNames().contains("addresses")) {
            return;
        }
        List<Address> addresses = host.lines("addresses").stream()
                .flatMap(line -> Address.parse(line).stream())
                .toList();
        Map<String, ResultBuilder> interfaces = new LinkedHashMap<>();
        host.filePaths().stream()
                .filter(path -> path.startsWith(NET) && path.endsWith("/mtu"))
                .map(path -> path.substring(NET.length(), path.lastIndexOf('/')))
                .forEach(device -> interfaces.put(device, link(host, device)));
        addresses.forEach(address -> interfaces.putIfAbsent(address.label().replace(':', '_'), new ResultBuilder()));
        interfaces.forEach((name, fact) -> {
            addAddresses(fact, name, addresses);
            facts.put(name.replace('-', '_'), fact.fields());
        });
        facts.put("interfaces", List.copyOf(interfaces.keySet()))
                .put("default_ipv4", defaultRoute(host, "route4", addresses))
                .put("default_ipv6", defaultRoute(host, "route6", addresses))
                .put(
                        "all_ipv4_addresses",
                        ips(addresses, address -> address.v4() && !address.ip().startsWith("127.")))
                .put(
                        "all_ipv6_addresses",
                        ips(addresses, address -> !address.v4() && !address.ip().equals("::1")));
    }

    private static List<String> ips(List<Address> addresses, Predicate<Address> filter) {
        return addresses.stream().filter(filter).map(Address::ip).toList();
    }

    private static void addAddresses(ResultBuilder fact, String name, List<Address> addresses) {
        List<Value> secondaries = new ArrayList<>();
        List<Value> v6 = new ArrayList<>();
        boolean hasPrimary = false;
        for (Address address : addresses) {
            boolean labelled = address.label().replace(':', '_').equals(name);
            if (labelled && !address.v4()) {
                v6.add(address.fact());
            } else if (labelled && !address.secondary() && !hasPrimary) {
                fact.put("ipv4", address.fact());
                hasPrimary = true;
            } else if (labelled || (address.secondary() && address.device().equals(name))) {
                secondaries.add(address.fact());
            }
        }
        if (!secondaries.isEmpty()) {
            fact.put("ipv4_secondaries", new Value.ListValue(secondaries));
        }
        if (!v6.isEmpty()) {
            fact.put("ipv6", new Value.ListValue(v6));
        }
    }

    private static ResultBuilder link(HostReport host, String device) {
        String directory = NET + device + "/";
        Function<String, Optional<String>> attribute = name -> host.file(directory + name);
        ResultBuilder link = new ResultBuilder().put("device", device);
        attribute
                .apply("address")
                .filter(mac -> !mac.equals("00:00:00:00:00:00"))
                .ifPresent(mac -> link.put("macaddress", mac));
        for (String name : List.of("mtu", "speed")) {
            attribute.apply(name).flatMap(HostReport::number).ifPresent(number -> link.put(name, number));
        }
        attribute.apply("operstate").ifPresent(state -> link.put("active", !state.equals("down")));
        attribute.apply("type").ifPresent(type -> link.put("type", LINK_TYPES.getOrDefault(type, "unknown")));
        attribute.apply("flags").ifPresent(flags -> link.put("promisc", (Long.decode(flags) & IFF_PROMISC) != 0));
        attribute.apply("bonding_slave/perm_hwaddr").ifPresent(mac -> link.put("perm_macaddress", mac));
        host.linkName(directory + "device").ifPresent(id -> link.put("pciid", id));
        host.linkName(directory + "device/driver/module").ifPresent(module -> link.put("module", module));
        attribute
                .apply("bridge/bridge_id")
                .ifPresent(id -> link.put("type", "bridge")
                        .put("id", id)
                        .put("stp", attribute.apply("bridge/stp_state").equals(Optional.of("1")))
                        .put(
                                "interfaces",
                                host.lines("paths").stream()
                                        .filter(path -> path.startsWith(directory + "brif/"))
                                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                                        .toList()));
        if (attribute.apply("bonding/mode").isPresent()) {
            link.put("type", "bonding")
                    .put(
                            "slaves",
                            HostReport.words(attribute.apply("bonding/slaves").orElse("")));
            for (String name : List.of("mode", "miimon", "lacp_rate")) {
                attribute
                        .apply("bonding/" + name)
                        .ifPresent(text -> link.put(name, HostReport.words(text).getFirst()));
            }
            attribute
                    .apply("bonding/primary")
                    .ifPresent(primary -> link.put("primary", primary)
                            .put(
                                    "all_slaves_active",
                                    attribute.apply("bonding/all_slaves_active").equals(Optional.of("1"))));
        }
        return link;
    }

    private static Value defaultRoute(HostReport host, String section, List<Address> addresses) {
        List<String> route = HostReport.words(host.section(section));
        ResultBuilder fact = new ResultBuilder();
        if (route.isEmpty() || !route.getFirst().matches("\\d.*")) {
            // A route such as "unreachable" starts with its type instead of the destination.
            return fact.fields();
        }
        HostReport.after(route, "dev").ifPresent(device -> fact.put("interface", device));
        HostReport.after(route, "via").ifPresent(gateway -> fact.put("gateway", gateway));
        Optional<String> source = HostReport.after(route, "src");
        source.ifPresent(ip -> fact.put("address", ip));
        addresses.stream()
                .filter(address -> source.equals(Optional.of(address.ip())))
                .forEach(address -> {
                    address.fact().fields().forEach(fact::put);
                    Value.MapValue link = link(host, address.device()).fields();
                    for (String name : List.of("macaddress", "mtu", "type")) {
                        fact.put(name, ResultBuilder.field(link, name, new Value.Text("")));
                    }
                    if (address.v4()) {
                        fact.put("alias", address.label());
                    }
                });
        return fact.fields();
    }
}
