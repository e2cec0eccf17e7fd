package dev.rappel.modules.host;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.NameValueParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * One boot of a host, and its units.
 *
 * @param id another one after each boot
 * @param root whether the task's user is root
 * @param system systemd's own word for the state of the host, such as {@code starting}
 * @param needs why the host needs a reboot; empty where it needs none, or was not asked
 * @param units services and mounts by their names
 */
public record BootState(
        String id,
        boolean root,
        String system,
        List<String> needs,
        SequencedMap<String, Unit> units) {

    /**
     * A service or a mount.
     *
     * @param active systemd's ActiveState
     * @param runs whether it has a process, or is mounted
     * @param enabled whether it starts with the host
     * @param triggered whether a socket, a timer or the like starts it when it is needed
     * @param manual whether nothing but a person starts it
     */
    public record Unit(
            String active, boolean runs, boolean enabled, boolean triggered, boolean manual) {
        private static Unit of(Map<String, String> said) {
            String file = said.getOrDefault("UnitFileState", "");
            boolean triggered = !said.getOrDefault("TriggeredBy", "").isEmpty();
            boolean wanted =
                    !(said.getOrDefault("WantedBy", "") + said.getOrDefault("RequiredBy", ""))
                            .isEmpty();
            return new Unit(
                    said.getOrDefault("ActiveState", ""),
                    said.getOrDefault("SubState", "").matches("running|mounted"),
                    file.startsWith("enabled") || (file.equals("generated") && wanted),
                    triggered,
                    // A mount that fstab has with noauto is generated, and nothing wants it.
                    file.matches("disabled|generated") && !triggered && !wanted);
        }

        /** Whether it is as it should be, and starts when it is needed. */
        private boolean isUp() {
            return active.matches("active|reloading") || (triggered && active.equals("inactive"));
        }
    }

    /**
     * $1 whether to tell if a reboot is needed. In a container the kernel's boot stays the same,
     * and the start of process 1 is another one, which proc_pid_stat(5) has as the 22nd field.
     *
     * <p>{@code dnf needs-restarting -r} ends with 1 both where a reboot is needed and where it is
     * not installed, so its words count.
     */
    static final String SCRIPT =
            """
            # The boot of a host, and its units
            read -r boot < /proc/sys/kernel/random/boot_id && read -r one < /proc/1/stat || exit
            needed=$1
            set -f; set -- ${one##*) }; set +f
            echo "boot=$boot/${20}"
            echo "me=$(id -u)"
            echo "system=$(systemctl is-system-running 2>/dev/null)"
            if [ "$needed" = true ]; then
              for f in /run/reboot-required /run/reboot-needed; do
                [ ! -e "$f" ] || echo "needs=$f is there"
              done
              echo "kernel=$(uname -r)"
              for f in /boot/vmlinuz-[0-9]* /boot/Image-[0-9]*; do
                [ ! -e "$f" ] || echo "installed=${f#*-}"
              done
              ! command -v dnf > /dev/null || case $(dnf -q needs-restarting -r 2>/dev/null) in
              *"Reboot is required"*) echo "needs=dnf says so" ;;
              esac
            fi
            echo units
            systemctl show -p Id,ActiveState,SubState,UnitFileState,WantedBy,RequiredBy,TriggeredBy \\
              -- '*.service' '*.mount'
            """;

    static BootState read(ScriptResult reply) throws Failure {
        List<String> lines = reply.out().lines().toList();
        int units = lines.indexOf("units");
        Map<String, String> said = NameValueParser.pairs(lines.subList(0, Math.max(units, 0)));
        if (!reply.ok() || !said.containsKey("boot")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the host's boot state")
                    .why(reply.lastLines().stream().reduce((_, last) -> last).orElse(""))
                    .help("/proc must be mounted there, and systemd must run");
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
        List<String> needs = new ArrayList<>(values(header, "needs="));
        String running = said.getOrDefault("kernel", "");
        KernelRelease.parse(running)
                .replacement(values(header, "installed="))
                .ifPresent(newest ->
                        needs.add("kernel " + newest + " is installed, " + running + " runs"));
        return new BootState(
                said.get("boot"),
                said.getOrDefault("me", "").equals("0"),
                said.getOrDefault("system", ""),
                needs,
                all);
    }

    private static List<String> values(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    BootState needing(String why) {
        return new BootState(id, root, system, List.of(why), units);
    }

    /** Whether systemd still starts what belongs to the boot. */
    boolean isStarting() {
        return system.isEmpty() || system.matches("initializing|starting|unknown|offline");
    }

    /** Units that are up, and will not be once the host has booted, as nothing starts them then. */
    List<String> manual() {
        return units.entrySet().stream()
                .filter(unit -> unit.getValue().runs() && unit.getValue().manual())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * The units that are not up after a reboot, each with its state: those that ran before and
     * start with the host, and those that have failed and had not before.
     */
    SequencedMap<String, String> missing(BootState before) {
        SequencedMap<String, String> missing = new TreeMap<>();
        before.units.forEach((name, then) -> {
            Unit now = units.get(name);
            if (then.runs() && then.enabled() && (now == null || !now.isUp())) {
                missing.put(name, now == null ? "not there" : now.active());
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
