package dev.rappel.modules.host;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShutdownState;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.NameValueParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * The state of a host's current boot and its units.
 *
 * @param id changes with every boot
 * @param root whether the task's user is root
 * @param system systemd's system state, such as {@code starting}
 * @param shutdown whether the host is going down
 * @param needs the reasons why the host needs a reboot; empty if there are none or they were not
 *     queried
 * @param units services and mounts by name
 */
public record BootState(
        String id,
        boolean root,
        String system,
        Shutdown shutdown,
        List<String> needs,
        SequencedMap<String, Unit> units) {

    /** @param schedule identifies the scheduled shutdown; empty if there is none */
    public record Shutdown(ShutdownState state, String schedule) {
        /** Whether a shutdown is pending, apart from one that was already scheduled at an earlier time. */
        boolean isRequestedSince(Shutdown earlier) {
            return state.isInProgress() || (state == ShutdownState.SCHEDULED && !schedule.equals(earlier.schedule));
        }

        /** Whether the host has shown that no such shutdown is pending. */
        boolean isRuledOutSince(Shutdown earlier) {
            return state != ShutdownState.UNKNOWN && !isRequestedSince(earlier);
        }
    }

    /**
     * A service or mount unit.
     *
     * @param active systemd's ActiveState
     * @param runs whether the service has a process, or the file system is mounted
     * @param enabled whether the unit starts at boot
     * @param triggered whether a socket, timer or similar unit starts this unit on demand
     * @param manual whether the unit is only ever started manually
     */
    public record Unit(String active, boolean runs, boolean enabled, boolean triggered, boolean manual) {
        private static Unit of(Map<String, String> properties) {
            String file = properties.getOrDefault("UnitFileState", "");
            boolean triggered = !properties.getOrDefault("TriggeredBy", "").isEmpty();
            boolean wanted =
                    !(properties.getOrDefault("WantedBy", "") + properties.getOrDefault("RequiredBy", "")).isEmpty();
            return new Unit(
                    properties.getOrDefault("ActiveState", ""),
                    properties.getOrDefault("SubState", "").matches("running|mounted"),
                    file.startsWith("enabled") || (file.equals("generated") && wanted),
                    triggered,
                    // A noauto mount in fstab is generated, but no unit wants it.
                    file.matches("disabled|generated") && !triggered && !wanted);
        }

        /** Whether the unit is active, or is inactive but can be started on demand. */
        private boolean isUp() {
            return active.matches("active|reloading") || (triggered && active.equals("inactive"));
        }
    }

    /**
     * Prints the boot state. $1 whether to check if a reboot is needed. A container keeps the
     * kernel's boot ID, so the start time of PID 1 is included too (field 22 in proc_pid_stat(5)).
     *
     * <p>{@code dnf needs-restarting -r} exits with 1 both if a reboot is needed and if the plugin
     * is missing, so its output is checked instead.
     */
    static final String SCRIPT = "# The boot of a host, and its units\n" + ShutdownState.FUNCTION + """
        read -r boot < /proc/sys/kernel/random/boot_id && read -r one < /proc/1/stat || exit
        needed=$1
        set -f; set -- ${one##*) }; set +f
        echo "boot=$boot/${20}"
        echo "me=$(id -u)"
        echo "system=$(systemctl is-system-running 2>/dev/null)"
        echo "shutdown=$(shutdown_state)"
        echo "schedule=$(sed -n s/^USEC=//p /run/systemd/shutdown/scheduled 2>/dev/null)"
        if [ "$needed" = true ]; then
          for f in /run/reboot-required /run/reboot-needed; do
            [ ! -e "$f" ] || echo "needs=$f exists"
          done
          echo "kernel=$(uname -r)"
          for f in /boot/vmlinuz-[0-9]* /boot/Image-[0-9]*; do
            [ ! -e "$f" ] || echo "installed=${f#*-}"
          done
          ! command -v dnf > /dev/null || case $(dnf -q needs-restarting -r 2>/dev/null) in
          *"Reboot is required"*) echo "needs=dnf needs-restarting reports it" ;;
          esac
        fi
        echo units
        systemctl show -p Id,ActiveState,SubState,UnitFileState,WantedBy,RequiredBy,TriggeredBy \\
          -- '*.service' '*.mount'
        """;

    static BootState read(ScriptResult reply) throws Failure {
        List<String> lines = reply.out().lines().toList();
        int units = lines.indexOf("units");
        Map<String, String> properties = NameValueParser.pairs(lines.subList(0, Math.max(units, 0)));
        if (!reply.ok() || !properties.containsKey("boot")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the host's boot state")
                    .why(reply.lastLines().stream().reduce((_, last) -> last).orElse(""))
                    .help(
                            "/proc must be mounted and systemd must be running on the host; with hidepid, set `become: true`");
        }
        SequencedMap<String, Unit> all = new TreeMap<>();
        for (String block :
                String.join("\n", lines.subList(units + 1, lines.size())).split("\n\n", -1)) {
            Map<String, String> unit = NameValueParser.pairs(block.lines().toList());
            if (unit.containsKey("Id")) {
                all.put(unit.get("Id"), Unit.of(unit));
            }
        }
        List<String> header = lines.subList(0, units);
        List<String> needs = new ArrayList<>(NameValueParser.values(header, "needs"));
        String running = properties.getOrDefault("kernel", "");
        KernelRelease.parse(running)
                .replacement(NameValueParser.values(header, "installed"))
                .ifPresent(newest -> needs.add("kernel " + newest + " is installed, but " + running + " is running"));
        return new BootState(
                properties.get("boot"),
                properties.getOrDefault("me", "").equals("0"),
                properties.getOrDefault("system", ""),
                new Shutdown(
                        ShutdownState.parse(properties.getOrDefault("shutdown", "")),
                        properties.getOrDefault("schedule", "")),
                needs,
                all);
    }

    BootState withRebootReason(String why) {
        return new BootState(id, root, system, shutdown, List.of(why), units);
    }

    /**
     * Returns an earlier boot from what {@link #missing} needs of it.
     *
     * @param running the enabled units that were running
     */
    static BootState recorded(String id, String schedule, List<String> running, List<String> failed) {
        SequencedMap<String, Unit> units = new TreeMap<>();
        running.forEach(name -> units.put(name, new Unit("active", true, true, false, false)));
        failed.forEach(name -> units.put(name, new Unit("failed", false, false, false, false)));
        return new BootState(id, true, "", new Shutdown(ShutdownState.UNKNOWN, schedule), List.of(), units);
    }

    /** Whether systemd is still booting. */
    boolean isStarting() {
        return system.isEmpty() || system.matches("initializing|starting|unknown|offline");
    }

    /** Returns the running units that will not start automatically after a reboot. */
    List<String> manual() {
        return units.entrySet().stream()
                .filter(unit -> unit.getValue().runs() && unit.getValue().manual())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the units that are down after a reboot, with their states: enabled units that were
     * running before, and newly failed units.
     */
    SequencedMap<String, String> missing(BootState before) {
        SequencedMap<String, String> missing = new TreeMap<>();
        before.units.forEach((name, then) -> {
            Unit now = units.get(name);
            if (then.runs() && then.enabled() && (now == null || !now.isUp())) {
                missing.put(name, now == null ? "missing" : now.active());
            }
        });
        units.forEach((name, now) -> {
            Unit then = before.units.get(name);
            boolean had = then != null && then.active().equals("failed");
            if (now.active().equals("failed") && !had && (now.enabled() || !now.triggered())) {
                missing.put(name, now.active());
            }
        });
        return missing;
    }
}
