package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A lab's bridge network. Its subnet avoids other Docker networks and this machine's addresses and
 * routes.
 *
 * @param name the Docker network name
 * @param subnet the subnet, whose first address is the gateway on this machine
 */
record LabNetwork(String name, Ipv4Subnet subnet) {

    /**
     * The maximum number of attempts to create the network. An attempt fails if another process takes the chosen
     * subnet first.
     */
    private static final int MAX_ATTEMPTS = 20;

    static String nameFor(String lab) {
        return "rappel-" + lab;
    }

    String gateway() {
        return subnet.address(1);
    }

    /**
     * Creates a lab's network.
     *
     * @param attempt see {@link DockerLabels#ATTEMPT}
     */
    static LabNetwork make(DockerCli docker, String lab, String attempt, Optional<Isolation> isolation)
            throws Failure, InterruptedException {
        List<Ipv4Subnet> taken = taken(docker);
        for (String address : isolation.map(Isolation::reservedAddresses).orElse(List.of())) {
            Ipv4Subnet.of(address).ifPresent(taken::add);
        }
        String last = "";
        int tries = 0;
        for (Ipv4Subnet candidate : Ipv4Subnet.candidates()) {
            if (taken.stream().anyMatch(candidate::overlaps)) {
                continue;
            }
            if (tries++ == MAX_ATTEMPTS) {
                break;
            }
            LocalCommand.Result result = create(docker, lab, attempt, candidate, isolation.isPresent());
            if (result.ok()) {
                return new LabNetwork(nameFor(lab), candidate);
            }
            last = result.lastLine();
            if (last.contains("already exists")) {
                throw Failure.of(Failure.Kind.REFUSED, "a lab named " + lab + " already exists")
                        .why(last)
                        .help("remove it with rappel lab down --name " + lab);
            }
            if (!last.contains("overlap")) {
                break;
            }
        }
        throw Failure.of(Failure.Kind.FAILED, "cannot create a network for the lab")
                .why(last.isEmpty() ? "all candidate subnets are in use" : last);
    }

    /** Returns the network of a lab, if it exists. */
    static Optional<LabNetwork> of(DockerCli docker, String lab) throws Failure, InterruptedException {
        LocalCommand.Result result = docker.command(
                        "network", "inspect", "--format", "{{range .IPAM.Config}}{{.Subnet}}{{end}}", nameFor(lab))
                .run();
        return result.ok()
                ? Ipv4Subnet.of(result.out()).map(subnet -> new LabNetwork(nameFor(lab), subnet))
                : Optional.empty();
    }

    private static LocalCommand.Result create(
            DockerCli docker, String lab, String attempt, Ipv4Subnet subnet, boolean internal)
            throws Failure, InterruptedException {
        return docker.command(
                        "network",
                        "create",
                        "--driver",
                        "bridge",
                        "--internal=" + internal,
                        "--subnet",
                        subnet.toString(),
                        "--gateway",
                        subnet.address(1),
                        "--label",
                        DockerLabels.LAB + "=" + lab,
                        "--label",
                        DockerLabels.ATTEMPT + "=" + attempt,
                        nameFor(lab))
                .run();
    }

    /** Returns the subnets in use by Docker networks and by this machine's addresses and routes. */
    static List<Ipv4Subnet> taken(DockerCli docker) throws Failure, InterruptedException {
        List<Ipv4Subnet> all = new ArrayList<>();
        List<String> inspect = new ArrayList<>(
                List.of("network", "inspect", "--format", "{{range .IPAM.Config}}{{.Subnet}}\n{{end}}"));
        inspect.addAll(docker.lines("network", "ls", "-q"));
        // A network may disappear between the two commands; the output for the others is still
        // valid.
        docker.command(inspect)
                .run()
                .out()
                .lines()
                .forEach(l -> Ipv4Subnet.of(l).ifPresent(all::add));
        all.addAll(addresses());
        all.addAll(routes(Path.of("/proc/net/route")));
        return all;
    }

    private static List<Ipv4Subnet> addresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(nic -> nic.getInterfaceAddresses().stream())
                    .filter(address -> address.getAddress() instanceof Inet4Address)
                    .flatMap(address -> Ipv4Subnet.of(text(address)).stream())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static String text(InterfaceAddress address) {
        return address.getAddress().getHostAddress() + "/" + address.getNetworkPrefixLength();
    }

    /**
     * Parses the Linux routing table: the destination is in column 2 and the mask in column 8, both
     * little-endian hexadecimal. Ignores the default route.
     */
    static List<Ipv4Subnet> routes(Path table) {
        try {
            return Files.readAllLines(table).stream()
                    .skip(1)
                    .map(line -> line.strip().split("\\s+"))
                    .filter(columns -> columns.length > 7)
                    .map(columns ->
                            new Ipv4Subnet(parseLittleEndian(columns[1]), Long.bitCount(parseLittleEndian(columns[7]))))
                    .filter(subnet -> subnet.bits() > 0)
                    .toList();
        } catch (IOException e) {
            // Not Linux: Docker runs in a VM whose routes are not visible.
            return List.of();
        }
    }

    private static long parseLittleEndian(String hexadecimal) {
        return Integer.toUnsignedLong(Integer.reverseBytes(Integer.parseUnsignedInt(hexadecimal, 16)));
    }
}
