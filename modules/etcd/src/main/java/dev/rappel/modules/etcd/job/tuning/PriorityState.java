package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ScriptFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A member's scheduling priorities, as configured in its unit and as applied to its process.
 *
 * @param answer the output of {@code priority.sh}
 */
record PriorityState(Map<String, String> answer, List<String> disks) {
    PriorityState {
        answer = Map.copyOf(answer);
        disks = List.copyOf(disks);
    }

    static PriorityState parse(ScriptResult reply) throws Failure {
        return new PriorityState(
                ScriptFactory.parseOutput(reply, "the member's priorities cannot be read"),
                NameValueParser.values(reply.out().lines().toList(), "disk"));
    }

    private String field(String name) {
        return answer.getOrDefault(name, "");
    }

    boolean isUnit() {
        return field("LoadState").equals("loaded");
    }

    boolean isPod() {
        return !isUnit() && !field("manifest").isEmpty();
    }

    boolean runs() {
        return !field("pid").isEmpty();
    }

    /** Whether the unit runs something other than etcd, such as a container runtime. */
    boolean runsOther() {
        return !runs() && field("ActiveState").equals("active");
    }

    /** The content of the installed drop-in; empty if there is none. */
    String installed() {
        return new String(Base64.getDecoder().decode(field("installed")), StandardCharsets.UTF_8);
    }

    /**
     * Lists the priorities of the running process that differ from the desired ones, in the form {@code Nice 0 →
     * -10}. Omits priorities that cannot be changed on this host until the next start.
     */
    List<String> missing(Map<String, String> wanted) {
        Map<String, String> now = new LinkedHashMap<>();
        if (runs() && answer.containsKey("nice_allowed")) {
            String[] io = field("io").split(": prio ", 2);
            now.put(PriorityArguments.IO_CLASS, io[0]);
            if (io.length > 1) { // the idle class has no priority level
                now.put("IOSchedulingPriority", io[1]);
            }
            now.put("Nice", field("nice"));
        }
        if (runs() && answer.containsKey("oom_allowed")) {
            now.put("OOMScoreAdjust", field("oom"));
        }
        List<String> missing = new ArrayList<>();
        now.forEach((name, value) -> {
            String other = wanted.getOrDefault(name, value);
            if (!other.equals(value)) {
                missing.add(name + " " + value + " → " + other);
            }
        });
        return missing;
    }

    /** The priorities that cannot be changed on this host while the process runs. */
    List<String> fixed(Map<String, String> wanted) {
        return wanted.keySet().stream()
                .filter(name -> !name.endsWith("Weight"))
                .filter(name -> !answer.containsKey(name.equals("OOMScoreAdjust") ? "oom_allowed" : "nice_allowed"))
                .toList();
    }

    /** Lists the I/O priority settings that have no effect on the disks that hold the WAL, one line per disk. */
    List<String> ignored(Map<String, String> wanted) {
        List<String> lines = new ArrayList<>();
        for (String disk : disks) {
            String scheduler = disk.substring(disk.indexOf(' ') + 1);
            List<String> ignored = wanted.keySet().stream()
                    .filter(name -> name.startsWith("IO") && !honors(scheduler, name))
                    .toList();
            if (!ignored.isEmpty()) {
                lines.add("%s ignores %s: its I/O scheduler is %s"
                        .formatted(
                                disk.substring(0, disk.indexOf(' ')),
                                String.join(", ", ignored),
                                scheduler.replace("+iocost", "")));
            }
        }
        return lines;
    }

    /**
     * Whether an I/O scheduler honors a setting. bfq honors all settings, mq-deadline honors only the scheduling
     * class (since Linux 5.14), and other schedulers honor none. Weights are also honored if iocost is enabled.
     */
    private static boolean honors(String scheduler, String name) {
        return scheduler.startsWith("bfq")
                || (scheduler.startsWith("mq-deadline") && name.equals(PriorityArguments.IO_CLASS))
                || (scheduler.endsWith("+iocost") && name.equals("IOWeight"));
    }

    /** Returns the state after these priorities are applied. */
    PriorityState with(PriorityArguments args) {
        Map<String, String> updated = new HashMap<>(answer);
        updated.put(
                "installed", Base64.getEncoder().encodeToString(args.dropIn().getBytes(StandardCharsets.UTF_8)));
        Map<String, String> wanted = args.settings();
        updated.put("nice", wanted.getOrDefault("Nice", field("nice")));
        updated.put("oom", wanted.getOrDefault("OOMScoreAdjust", field("oom")));
        String[] io = field("io").split(": prio ", 2);
        updated.put(
                "io",
                wanted.getOrDefault(PriorityArguments.IO_CLASS, io[0])
                        + ": prio "
                        + wanted.getOrDefault("IOSchedulingPriority", io.length > 1 ? io[1] : "0"));
        return new PriorityState(updated, disks);
    }
}
