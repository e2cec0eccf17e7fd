package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Arguments of {@code etcd.priority}. */
public record PriorityArguments(
        @Doc("The priorities, as systemd settings: IOSchedulingClass, IOSchedulingPriority, IOWeight, CPUWeight, Nice,"
                + " OOMScoreAdjust. `{}` removes the overrides.")
        @DefaultFromVariable("etcd_priorities")
        @DefaultValue("{IOSchedulingClass: best-effort, IOSchedulingPriority: 0, IOWeight: 1000,"
                + " CPUWeight: 1000, Nice: -10, OOMScoreAdjust: -900}")
        @ExampleValue("{Nice: -5, OOMScoreAdjust: -500}")
        Map<String, String> settings,

        @Doc("The systemd unit of the member; the `.service` suffix is optional.")
        @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd")
        String unit) {
    /** The range of each numeric setting. */
    private static final Map<String, int[]> NUMBERS = Map.of(
            "IOSchedulingPriority", new int[] {0, 7},
            "IOWeight", new int[] {1, 10_000},
            "CPUWeight", new int[] {1, 10_000},
            "Nice", new int[] {-20, 19},
            "OOMScoreAdjust", new int[] {-1000, 1000});

    static final String IO_CLASS = "IOSchedulingClass";

    public PriorityArguments {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        settings.forEach(PriorityArguments::check);
    }

    private static void check(String name, String value) {
        int[] range = NUMBERS.get(name);
        if (range == null && !name.equals(IO_CLASS)) {
            throw new IllegalArgumentException("`" + name + "` is not a supported priority setting");
        }
        boolean fits = range == null
                ? value.matches("realtime|best-effort|idle")
                : value.matches("-?[0-9]{1,5}")
                        && Integer.parseInt(value) >= range[0]
                        && Integer.parseInt(value) <= range[1];
        if (!fits) {
            throw new IllegalArgumentException("`%s` must be %s, not `%s`"
                    .formatted(
                            name,
                            range == null ? "realtime, best-effort or idle" : range[0] + " to " + range[1],
                            value));
        }
    }

    /** The content of the drop-in; empty if there are no settings. */
    String dropIn() {
        if (settings.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("[Service]\n");
        settings.forEach((name, value) -> text.append(name + "=" + value + "\n"));
        return text.toString();
    }
}
