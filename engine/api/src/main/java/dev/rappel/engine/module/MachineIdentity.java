package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies a machine across reboots and inventories. Neither part suffices alone: cloned machines share an ID, and
 * separate networks reuse addresses.
 *
 * @param id the content of {@code /etc/machine-id}; empty if there is none
 */
public record MachineIdentity(String id, Set<String> addresses) {
    public static final Script SCRIPT = Script.of(
                    ShellResource.text(MachineIdentity.class, "machine.sh"), Duration.ofSeconds(15))
            .withImpact(new Script.Impact.Shared("machine identity", Duration.ofMinutes(1)));

    private static final Pattern ADDRESS = Pattern.compile("\\d+: (\\S+)\\s+inet6? ([^\\s/]+)(.*)");

    /** The addresses of container and VM networks come and go, and are the same on many machines. */
    private static final Pattern INTERNAL_INTERFACE = Pattern.compile(
            "(docker|podman|cni|virbr|lxc|lxd|veth|kube-|nodelocaldns|flannel|cali|cilium|tunl|vxlan\\.).*|br-\\p{XDigit}{12}");

    public MachineIdentity {
        addresses = Set.copyOf(addresses);
    }

    public static MachineIdentity of(HostAccess host) throws Failure, InterruptedException {
        ScriptResult result = host.run(SCRIPT);
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the machine ID and the addresses of " + host.name())
                    .why(result.err().strip());
        }
        List<String> lines = result.out().lines().toList();
        return new MachineIdentity(
                lines.isEmpty() ? "" : lines.getFirst().strip(),
                lines.stream()
                        .map(ADDRESS::matcher)
                        .filter(Matcher::matches)
                        .filter(line ->
                                !INTERNAL_INTERFACE.matcher(line.group(1)).matches()
                                        && !line.group(3).contains(" temporary"))
                        .map(line -> line.group(2))
                        .collect(Collectors.toSet()));
    }

    public MachineIdentity withAddress(String address) {
        return new MachineIdentity(
                id, Stream.concat(addresses.stream(), Stream.of(address)).collect(Collectors.toSet()));
    }

    /** Returns an identity that compares in the same way, for files in which an address might be a secret. */
    public MachineIdentity digested() {
        return new MachineIdentity(
                id.isEmpty() ? "" : digest(id),
                addresses.stream().map(MachineIdentity::digest).collect(Collectors.toSet()));
    }

    /** Returns the form in which plans store an ID or an address. */
    public static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }

    /** Whether both the ID and the addresses match. */
    public boolean isSameAs(MachineIdentity other) {
        return id.equals(other.id) && (addresses.equals(other.addresses) || hasAddressesOf(other));
    }

    /** Whether the ID or the addresses match, as after a move or a reinstallation. */
    public boolean mayBe(MachineIdentity other) {
        return isSameAs(other) || (!id.isEmpty() && id.equals(other.id)) || hasAddressesOf(other);
    }

    /**
     * An address may have been added or removed, as a floating one is. One in common is not enough: all VMs behind a NAT
     * may have it.
     */
    private boolean hasAddressesOf(MachineIdentity other) {
        return !addresses.isEmpty()
                && !other.addresses.isEmpty()
                && (addresses.containsAll(other.addresses) || other.addresses.containsAll(addresses));
    }
}
