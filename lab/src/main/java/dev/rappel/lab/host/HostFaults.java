package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Injects, lists and undoes host faults. */
public final class HostFaults {
    private static final Duration BOOT_TIMEOUT = Duration.ofSeconds(60);

    private HostFaults() {}

    /**
     * Injects a fault, replacing any active fault of the same kind.
     *
     * @throws Failure REFUSED if the kernel or host does not support it; nothing is changed
     */
    public static void inject(LabHost host, HostFault fault) throws Failure, InterruptedException {
        switch (fault) {
            case HostFault.Pause() -> {
                if (!state(host).equals("paused")) {
                    host.docker().command("pause", host.container()).expect();
                }
            }
            case HostFault.Kill() -> {
                if (!state(host).equals("exited")) {
                    host.docker().command("kill", host.container()).expect();
                }
            }
            case HostFault.Reboot() -> {
                host.docker()
                        .command("restart", "--time", "20", host.container())
                        .expect();
                awaitUp(host);
            }
            case HostFault.PowerCut() -> {
                requireSupported(host, fault);
                undo(host, new HostFault.Pause());
                if (state(host).equals("running")) {
                    new HostDisks(host).cutPower();
                }
                host.docker()
                        .command("restart", "--time", "0", host.container())
                        .expect();
                awaitUp(host);
            }
            default -> {
                requireSupported(host, fault);
                apply(host, "make", fault);
            }
        }
    }

    /** Undoes a fault if it is active, and returns when the host is usable again. */
    public static void undo(LabHost host, HostFault fault) throws Failure, InterruptedException {
        switch (fault) {
            case HostFault.Pause() -> {
                if (state(host).equals("paused")) {
                    host.docker().command("unpause", host.container()).expect();
                }
            }
            case HostFault.Kill() -> {
                if (!state(host).equals("running")) {
                    HostContainer.start(host);
                    awaitUp(host);
                }
            }
            case HostFault.Reboot(), HostFault.PowerCut() -> host.awaitBoot(BOOT_TIMEOUT);
            default -> apply(host, "undo", fault);
        }
    }

    /** Undoes the faults that would block a reset of the host. */
    static void revive(LabHost host) throws Failure, InterruptedException {
        switch (state(host)) {
            case "running" -> {}
            case "paused" -> host.docker().command("unpause", host.container()).expect();
            default -> {
                HostContainer.start(host);
                host.awaitBoot(BOOT_TIMEOUT);
            }
        }
        run(host, "undo", List.of("slow-disk")).ok();
    }

    /** Undoes all active faults. */
    public static void undoAll(LabHost host) throws Failure, InterruptedException {
        List<HostFault> activeFaults = active(host);
        for (HostFault fault : activeFaults) {
            undo(host, fault);
            if (fault instanceof HostFault.Pause || fault instanceof HostFault.Kill) {
                // Other faults become visible only once the host runs again.
                undoAll(host);
                return;
            }
        }
    }

    /** Reads the active faults from the host. A paused or stopped host reports only that fault. */
    public static List<HostFault> active(LabHost host) throws Failure, InterruptedException {
        return switch (state(host)) {
            case "paused" -> List.of(new HostFault.Pause());
            case "running" ->
                run(host, "list", List.of())
                        .out()
                        .lines()
                        .flatMap(line -> parse(line).stream())
                        .toList();
            default -> List.of(new HostFault.Kill());
        };
    }

    /**
     * Returns why the host does not support the fault, or empty if it does. Tests use this as their
     * skip reason.
     */
    public static Optional<String> unsupportedReason(LabHost host, HostFault fault)
            throws Failure, InterruptedException {
        return switch (fault) {
            case HostFault.Pause(), HostFault.Kill(), HostFault.Reboot() -> Optional.empty();
            case HostFault.PowerCut() ->
                new HostDisks(host).exist()
                        ? Optional.empty()
                        : Optional.of(
                                "the host has no disks of its own; create the lab with --disks ext4 or --disks xfs");
            default -> {
                LocalCommand.Result check = run(host, "can", words(fault));
                yield check.ok() ? Optional.empty() : Optional.of(check.lastLine());
            }
        };
    }

    private static void requireSupported(LabHost host, HostFault fault) throws Failure, InterruptedException {
        Optional<String> reason = unsupportedReason(host, fault);
        if (reason.isPresent()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "host %s does not support this fault: %s".formatted(host.name(), fault.shown()))
                    .why(reason.get());
        }
    }

    /** Returns the container state: running, paused, exited, … */
    private static String state(LabHost host) throws Failure, InterruptedException {
        return host.docker().text("inspect", "--format", "{{.State.Status}}", host.container());
    }

    private static void awaitUp(LabHost host) throws Failure, InterruptedException {
        host.awaitBoot(BOOT_TIMEOUT);
        host.awaitSsh(BOOT_TIMEOUT);
    }

    private static LocalCommand.Result run(LabHost host, String verb, List<String> words)
            throws Failure, InterruptedException {
        List<String> args = new ArrayList<>(List.of(verb));
        args.addAll(words);
        return host.exec(HostStateSnapshot.script("faults"), args.toArray(String[]::new));
    }

    /** Returns the {@code faults.sh} arguments for a fault; the inverse of {@link #parse}. */
    static List<String> words(HostFault fault) {
        return switch (fault) {
            case HostFault.CutOff() -> List.of("cut-off");
            case HostFault.CutPorts(List<Integer> ports) ->
                List.of("cut-ports", ports.stream().map(String::valueOf).collect(Collectors.joining(",")));
            case HostFault.FillDisk(String path, long left) -> List.of("fill-disk", String.valueOf(left), path);
            case HostFault.BreakSshd(HostFault.Sshd how) ->
                switch (how) {
                    case STOPPED -> List.of("stop-sshd");
                    case REFUSING -> List.of("refuse-ssh");
                };
            case HostFault.SlowNetwork(Duration delay) -> List.of("slow-network", String.valueOf(delay.toMillis()));
            case HostFault.NarrowNetwork(long rate) -> List.of("narrow-network", String.valueOf(rate));
            case HostFault.SlowDisk(long rate) -> List.of("slow-disk", String.valueOf(rate));
            case HostFault.Pause(), HostFault.Kill(), HostFault.Reboot(), HostFault.PowerCut() ->
                throw new IllegalArgumentException("fault is handled by Docker, not faults.sh: " + fault);
        };
    }

    /** Parses a line of {@code faults.sh list}; empty if it is not recognised. */
    static Optional<HostFault> parse(String line) {
        String[] fields = line.strip().split(" ", 3);
        return switch (fields[0]) {
            case "cut-off" -> Optional.of(new HostFault.CutOff());
            case "cut-ports" ->
                Optional.of(new HostFault.CutPorts(Arrays.stream(fields[1].split(",", -1))
                        .map(Integer::valueOf)
                        .toList()));
            case "fill-disk" -> Optional.of(new HostFault.FillDisk(fields[2], Long.parseLong(fields[1])));
            case "stop-sshd" -> Optional.of(new HostFault.BreakSshd(HostFault.Sshd.STOPPED));
            case "refuse-ssh" -> Optional.of(new HostFault.BreakSshd(HostFault.Sshd.REFUSING));
            case "slow-network" -> Optional.of(new HostFault.SlowNetwork(Duration.ofMillis(Long.parseLong(fields[1]))));
            case "narrow-network" -> Optional.of(new HostFault.NarrowNetwork(Long.parseLong(fields[1])));
            case "slow-disk" -> Optional.of(new HostFault.SlowDisk(Long.parseLong(fields[1])));
            default -> Optional.empty();
        };
    }

    private static void apply(LabHost host, String verb, HostFault fault) throws Failure, InterruptedException {
        run(host, verb, words(fault)).orFail("host " + host.name() + ": " + fault.shown(), 5);
    }
}
