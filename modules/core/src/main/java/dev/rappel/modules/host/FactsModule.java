package dev.rappel.modules.host;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ReadOnlyModule;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Gathers and publishes facts about a host. */
public final class FactsModule implements ReadOnlyModule<FactsArguments, FactsModule.Facts> {
    private static final String PREFIX = "host.";
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** os-release is designed to be sourced by a shell; the subshell isolates its variables. */
    private static final String SCRIPT = """
        echo "hostname=$(uname -n)"
        for f in /etc/os-release /usr/lib/os-release; do
          [ -r "$f" ] || continue
          (ID= ID_LIKE= VERSION_ID= VERSION_CODENAME= PRETTY_NAME=
           . "$f" > /dev/null 2>&1
           echo "os=$ID"; echo "os_like=$ID_LIKE"; echo "os_codename=$VERSION_CODENAME"
           echo "os_version=$VERSION_ID"; echo "os_name=$PRETTY_NAME")
          break
        done
        echo "kernel=$(uname -r)"
        echo "arch=$(uname -m)"
        echo "cpus=$(nproc 2>/dev/null)"
        while read -r k v _; do
          if [ "$k" = MemTotal: ]; then echo "memory=$v"; break; fi
        done < /proc/meminfo
        v=$(systemctl --version 2>/dev/null) && { set -- $v; echo "systemd=$2"; }
        echo "virtualization=$(systemd-detect-virt 2>/dev/null)"
        echo "user=$(id -un)"
        echo "boot_id=$(cat /proc/sys/kernel/random/boot_id 2>/dev/null)"
        echo "clock=$(date +%s)"
        """;

    /**
     * The facts by name, without the {@code host.} prefix. Facts that the host does not report are
     * omitted.
     */
    public record Facts(SequencedMap<String, Value> values) {
        public Facts {
            values = java.util.Collections.unmodifiableSequencedMap(new LinkedHashMap<>(values));
        }
    }

    @Override
    public ModuleSpec<FactsArguments> spec() {
        return FactsModuleSpec.FACTS;
    }

    @Override
    public ObservationMethod<Facts> observe(ModuleCall<FactsArguments> call) {
        return new ObservationMethod.Scripted<>(Script.of(SCRIPT, DEADLINE), FactsModule::read);
    }

    /** Maps distribution IDs from os-release(5) to Ansible's OS families. */
    private static final Map<String, String> FAMILIES = Map.of(
            "debian", "Debian",
            "ubuntu", "Debian",
            "rhel", "RedHat",
            "fedora", "RedHat",
            "suse", "Suse",
            "arch", "Archlinux",
            "alpine", "Alpine");

    private static String family(String id, String like) {
        return Stream.of((id + " " + like).split(" "))
                .flatMap(name -> Optional.ofNullable(FAMILIES.get(name)).stream())
                .findFirst()
                .orElse(id);
    }

    static Facts read(ScriptResult reply) throws Failure {
        Map<String, String> output = new HashMap<>(NameValueParser.pairs(reply));
        output.put("os_family", family(output.getOrDefault("os", ""), output.getOrDefault("os_like", "")));
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        for (var fact : FactsModuleSpec.FACTS.result()) {
            String text = output.getOrDefault(fact.name(), "").strip();
            value(fact.name(), text).ifPresent(v -> values.put(fact.name(), v));
        }
        if (!values.containsKey("hostname")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the host's facts")
                    .why("the script exited with status " + reply.status())
                    .evidence(reply.err().lines().limit(10).toList());
        }
        return new Facts(values);
    }

    private static Optional<Value> value(String name, String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return switch (name) {
            case "cpus", "clock" -> parseLong(text).map(Value.Int::new);
            case "memory" -> parseLong(text).map(k -> new DataSize(k << 10, k + " KiB"));
            case "os_version", "systemd" -> VersionNumber.parse(text).map(v -> v);
            default -> Optional.of(new Value.Text(text));
        };
    }

    private static Optional<Long> parseLong(String text) {
        return text.matches("[0-9]{1,15}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }

    @Override
    public Value.MapValue result(Facts state, ModuleCall<FactsArguments> call) {
        return new Value.MapValue(state.values());
    }

    @Override
    public Value.MapValue facts(Facts state) {
        SequencedMap<String, Value> published = new LinkedHashMap<>();
        state.values().forEach((name, value) -> published.put(PREFIX + name, value));
        return new Value.MapValue(published);
    }
}
