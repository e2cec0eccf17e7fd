package dev.rappel.modules.etcd.access.probe;

import java.util.Optional;

/**
 * How an operator reaches a member on its host.
 *
 * @param log the command that prints its log
 * @param unit the systemd unit that runs it; empty for a static pod, and for a container that only its engine restarts
 */
public record MemberControls(String log, Optional<String> unit, boolean isStaticPod) {

    public static final MemberControls POD =
            new MemberControls("tail -n 200 /var/log/pods/kube-system_etcd-*/etcd/*.log", Optional.empty(), true);

    public static MemberControls ofUnit(String name) {
        return new MemberControls("journalctl -u " + name, Optional.of(name), false);
    }

    public static MemberControls ofContainer(String engine, String name) {
        return new MemberControls(engine + " logs " + name, Optional.empty(), false);
    }

    /**
     * Interprets the facts of {@code process.sh} about a member that runs.
     *
     * @param requested the unit that the probe was given
     */
    public static MemberControls of(ProbeOutput facts, String requested) {
        String[] supervised = facts.rows("supervised", 2).findFirst().orElse(new String[] {"unit", requested});
        return switch (supervised[0]) {
            case "pod" -> POD;
            case "standalone" ->
                EtcdContainer.of(facts)
                        .map(container -> ofContainer(container.engine(), container.name()))
                        .orElseThrow();
            default -> ofUnit(supervised[1].replaceFirst("\\.service$", ""));
        };
    }
}
