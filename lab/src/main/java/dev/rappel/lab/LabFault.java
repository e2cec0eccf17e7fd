package dev.rappel.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DurationText;
import dev.rappel.lab.cluster.EtcdFault;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.host.HostFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A fault that can be injected into a lab host or its etcd, as named on the command line. */
public sealed interface LabFault {
    /** A fault of the host, its network or its disk. */
    record OnHost(HostFault fault) implements LabFault {}

    /** A fault of the host's etcd. */
    record OnEtcd(EtcdFault fault) implements LabFault {}

    /** All fault names, each with a placeholder for its value if it takes one. */
    List<String> NAMES = List.of(
            "pause",
            "kill",
            "reboot",
            "power-cut",
            "cut",
            "cut-peers",
            "cut-clients",
            "cut-ports PORT,…",
            "fill PATH",
            "stop-sshd",
            "refuse-ssh",
            "slow-network DELAY",
            "narrow-network BYTES",
            "slow-disk BYTES",
            EtcdFault.BROKEN_BINARY.word(),
            EtcdFault.KILLED.word(),
            EtcdFault.FROZEN.word());

    /** A comma-separated list of ports. */
    Pattern PORTS = Pattern.compile("[0-9]{1,5}(,[0-9]{1,5})*");

    /**
     * Parses a fault name and its value.
     *
     * @throws Failure USAGE if the name is unknown, or the value is missing, invalid or unexpected
     */
    static LabFault of(String word, Optional<String> value) throws Failure {
        HostFault.CutPorts peers = new HostFault.CutPorts(List.of(LabMember.PEER_PORT));
        HostFault.CutPorts clients = new HostFault.CutPorts(List.of(LabMember.CLIENT_PORT));
        return switch (word) {
            case "pause" -> new OnHost(withoutValue(word, value, new HostFault.Pause()));
            case "kill" -> new OnHost(withoutValue(word, value, new HostFault.Kill()));
            case "reboot" -> new OnHost(withoutValue(word, value, new HostFault.Reboot()));
            case "power-cut" -> new OnHost(withoutValue(word, value, new HostFault.PowerCut()));
            case "cut" -> new OnHost(withoutValue(word, value, new HostFault.CutOff()));
            case "cut-peers" -> new OnHost(withoutValue(word, value, peers));
            case "cut-clients" -> new OnHost(withoutValue(word, value, clients));
            case "cut-ports" -> new OnHost(new HostFault.CutPorts(ports(requiredValue(word, value, "2379,2380"))));
            case "fill" -> new OnHost(new HostFault.FillDisk(requiredValue(word, value, "/var/lib/etcd"), 0));
            case "stop-sshd" -> new OnHost(withoutValue(word, value, new HostFault.BreakSshd(HostFault.Sshd.STOPPED)));
            case "refuse-ssh" ->
                new OnHost(withoutValue(word, value, new HostFault.BreakSshd(HostFault.Sshd.REFUSING)));
            case "slow-network" -> new OnHost(new HostFault.SlowNetwork(delay(requiredValue(word, value, "50ms"))));
            case "narrow-network" -> new OnHost(new HostFault.NarrowNetwork(bytes(requiredValue(word, value, "1MB"))));
            case "slow-disk" -> new OnHost(new HostFault.SlowDisk(bytes(requiredValue(word, value, "1MB"))));
            default -> new OnEtcd(withoutValue(word, value, etcd(word)));
        };
    }

    /** Returns a human-readable description. */
    default String shown() {
        return switch (this) {
            case OnHost(HostFault fault) -> fault.shown();
            case OnEtcd(EtcdFault fault) -> fault.word();
        };
    }

    private static EtcdFault etcd(String word) throws Failure {
        return Stream.of(EtcdFault.values())
                .filter(fault -> fault.word().equals(word))
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "unknown fault '" + word + "'")
                        .help("use one of: " + String.join(", ", NAMES)));
    }

    private static <T> T withoutValue(String word, Optional<String> value, T fault) throws Failure {
        if (value.isPresent()) {
            throw Failure.of(Failure.Kind.USAGE, "'" + word + "' takes no value, but got " + value.get());
        }
        return fault;
    }

    private static String requiredValue(String word, Optional<String> value, String example) throws Failure {
        return value.orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "'" + word + "' needs a value")
                .help("for example: " + word + " " + example));
    }

    private static List<Integer> ports(String text) throws Failure {
        if (!PORTS.matcher(text).matches()) {
            throw invalidValue(text, "a list of ports", "2379,2380");
        }
        return Stream.of(text.split(",", -1)).map(Integer::valueOf).toList();
    }

    private static Duration delay(String text) throws Failure {
        return DurationText.parse(text).orElseThrow(() -> invalidValue(text, "a duration", "50ms"));
    }

    private static long bytes(String text) throws Failure {
        return DataSize.parse(text)
                .orElseThrow(() -> invalidValue(text, "a size (per second)", "1MB"))
                .bytes();
    }

    private static Failure invalidValue(String text, String what, String example) {
        return Failure.of(Failure.Kind.USAGE, "'" + text + "' is not " + what).help("for example: " + example);
    }
}
