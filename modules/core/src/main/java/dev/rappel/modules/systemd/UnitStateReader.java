package dev.rappel.modules.systemd;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.NameValueParser;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the output of {@link UnitQuery#OBSERVE}. */
final class UnitStateReader {
    /** The precision of the kernel's file times and uptime, in seconds. */
    private static final double CLOCK_TOLERANCE = 0.05;

    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{1,9}");

    private UnitStateReader() {}

    static UnitState read(String unit, ScriptResult reply, ModuleCall<SystemdArguments> call) throws Failure {
        Map<String, String> output = NameValueParser.pairs(reply);
        if (!reply.ok() || !output.containsKey("LoadState")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the state of " + unit + " from systemd")
                    .why("the script exited with status " + reply.status())
                    .evidence(reply.lastLines());
        }
        Map<String, String> properties = new HashMap<>();
        Map<String, String> dropIns = new HashMap<>();
        List<String> files = new ArrayList<>();
        double started = started(output);
        boolean newer = false;
        for (var line : output.entrySet()) {
            if (line.getKey().startsWith("file:")) {
                files.add(line.getKey().substring("file:".length()));
                newer |= time(line.getValue()) > started + CLOCK_TOLERANCE;
            } else if (line.getKey().startsWith("own:")) {
                // A link that was retargeted since the start.
                newer |= time(line.getValue()) > started + CLOCK_TOLERANCE;
            } else if (line.getKey().startsWith("dropin:")) {
                dropIns.put(
                        line.getKey().substring("dropin:".length()),
                        new String(Base64.getDecoder().decode(line.getValue()), StandardCharsets.UTF_8));
            } else {
                if (line.getKey().startsWith(UnitState.RESOLVED_PATH_PREFIX)) {
                    files.add(line.getKey().substring(UnitState.RESOLVED_PATH_PREFIX.length()));
                }
                properties.put(line.getKey(), line.getValue());
            }
        }
        if (isStale(output)) {
            properties.put("LoadState", "loaded");
        }
        boolean exe = output.getOrDefault("exe", "same").equals("other");
        String note = output.getOrDefault("note", "");
        String invocation = output.getOrDefault("InvocationID", "");
        boolean noted = !invocation.isEmpty() && note.startsWith(invocation + " ");
        boolean differs = noted
                ? exe || !note.endsWith(" " + output.getOrDefault("print", "?"))
                : exe || newer || "yes".equals(output.get("NeedDaemonReload"));
        boolean restarted =
                call.done().map(d -> d.fields().containsKey("restarted")).orElse(false);
        boolean hidden = "hidden".equals(output.get("exe"));
        return StartCommands.withShown(
                new UnitState(unit, properties, differs, hidden, files, dropIns, restarted), reply.out());
    }

    /**
     * Whether systemd's cached state refers to an old unit file. If the unit file of a failed service is removed and
     * recreated, systemd notices the new file only after a daemon-reload.
     */
    private static boolean isStale(Map<String, String> output) {
        return "error".equals(output.get("LoadState"))
                && !output.getOrDefault("file:" + output.get("FragmentPath"), "none")
                        .equals("none");
    }

    /** The start time of the unit's process, or of the unit if it has none. */
    private static double started(Map<String, String> output) {
        double now = time(output.getOrDefault("now", ""));
        return output.containsKey("age")
                ? now - number(output, "age") / 100
                : now - number(output, "up") + number(output, "since") / 1_000_000;
    }

    /**
     * Parses the UTC timestamp at the start of a file fingerprint (see {@link UnitQuery}) into epoch seconds. Returns
     * 0 if there is no timestamp.
     */
    private static double time(String stamp) {
        Matcher time = TIME.matcher(stamp);
        if (!time.lookingAt()) {
            return 0;
        }
        Instant at = Instant.parse(time.group().replace(' ', 'T') + "Z");
        return at.getEpochSecond() + at.getNano() / 1e9;
    }

    private static double number(Map<String, String> output, String name) {
        return number(output.getOrDefault(name, "0"));
    }

    private static double number(String text) {
        return text.matches("[0-9]+(\\.[0-9]+)?") ? Double.parseDouble(text) : 0;
    }
}
