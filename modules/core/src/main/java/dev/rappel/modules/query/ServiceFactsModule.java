package dev.rappel.modules.query;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the services of a host and their states. */
public final class ServiceFactsModule implements QueryModule<ServiceFactsArguments> {
    public static final ModuleSpec<ServiceFactsArguments> SPEC = ModuleSpec.of(
                    "service_facts", ServiceFactsArguments.class, """
        Lists the systemd services of a host, and those that `service --status-all` \
        reports. Use `register` to read the result.\
        """, """
        - service_facts:
          register: found
        - assert:
            that: found.ansible_facts.services['ssh.service'].state == 'running'
        """)
            .results(
                    AnsibleFacts.declare(
                            "`services` maps each name to its `name`, `source` (`systemd` or `sysv`), `state`"
                                    + " (such as `running`, `stopped` or `inactive`) and, for units, `status` (such as `enabled` or `failed`)."));

    private static final String SCRIPT = ScriptFactory.text(ServiceFactsModule.class, "service-facts.sh");
    private static final Pattern SYSV = Pattern.compile("sysv\\s+\\[ ([+-]) ]\\s+(.+)");

    /** Unit states that Ansible reports as the status in preference to the unit file's state. */
    private static final Set<String> BAD_STATES = Set.of("not-found", "masked", "failed");

    private record Unit(String state, String status) {}

    @Override
    public ModuleSpec<ServiceFactsArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<ServiceFactsArguments> call) {
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading(SCRIPT, call.args().deadline()), ServiceFactsModule::read);
    }

    static Value.MapValue read(ScriptResult reply) throws Failure {
        String output = QueryModule.output(
                reply, "cannot list the services", "query the service with `command` and `read_only: true`");
        ResultBuilder services = new ResultBuilder();
        Map<String, Unit> units = new LinkedHashMap<>();
        for (String line : output.lines().toList()) {
            Matcher sysv = SYSV.matcher(line);
            String[] fields = line.split("\\s+", -1);
            if (sysv.matches()) {
                services.put(
                        sysv.group(2),
                        service(sysv.group(2), sysv.group(1).equals("+") ? "running" : "stopped", "sysv")
                                .fields());
            } else if (fields[0].equals("unit") && fields.length > 4) {
                String status = BAD_STATES.contains(fields[2]) ? fields[2] : fields[3];
                units.put(fields[1], new Unit(fields[4].equals("running") ? "running" : "stopped", status));
            } else if (fields[0].equals("file") && fields.length > 3) {
                units.merge(
                        fields[1],
                        new Unit(fields[3], fields[2]),
                        (loaded, file) -> BAD_STATES.contains(loaded.status())
                                ? loaded
                                : new Unit(loaded.state(), file.status()));
            }
        }
        units.forEach((name, unit) -> services.put(
                name,
                service(name, unit.state(), "systemd")
                        .put("status", unit.status())
                        .fields()));
        return AnsibleFacts.of("services", services.fields()).fields();
    }

    private static ResultBuilder service(String name, String state, String source) {
        return new ResultBuilder().put("name", name).put("state", state).put("source", source);
    }
}
