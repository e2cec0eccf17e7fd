package dev.rappel.modules.systemd;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The declarations of {@code systemd} and its alias {@code service}. */
public final class SystemdSpec {
    private SystemdSpec() {}

    /** The systemd properties included in the result's {@code status}. */
    static final List<String> PROPERTIES =
            List.of("Id", "LoadState", "ActiveState", "SubState", "UnitFileState", "MainPID", "Result", "FragmentPath");

    private static ValueType status() {
        SequencedMap<String, ValueType> fields = new LinkedHashMap<>();
        PROPERTIES.forEach(name -> fields.put(name, ValueType.Simple.TEXT));
        return new ValueType.RecordType(fields, false);
    }

    private static final DeclaredOutput[] RESULT = {
        new DeclaredOutput("name", ValueType.Simple.TEXT, "The unit's full name."),
        new DeclaredOutput("active_state", ValueType.Simple.TEXT, "systemd's ActiveState."),
        new DeclaredOutput("sub_state", ValueType.Simple.TEXT, "systemd's SubState."),
        new DeclaredOutput("main_pid", ValueType.Simple.INT, "The PID of the main process; 0 if there is none."),
        new DeclaredOutput("enabled", ValueType.Simple.BOOL, "Whether the unit starts at boot."),
        new DeclaredOutput("restarted", ValueType.Simple.BOOL, "Whether this task restarted the unit."),
        new DeclaredOutput(
                "status", status(), "The unit's systemd properties: `" + String.join("`, `", PROPERTIES) + "`.")
    };

    public static final ModuleSpec<SystemdArguments> SYSTEMD =
            ModuleSpec.of("systemd", SystemdArguments.class, """
                Manages a systemd unit. `state: started` means that the process runs the binary \
                and unit files that are currently on disk, so no handler needs to be notified of a \
                change, and an interrupted run never loses a restart.\
                """, """
                - name: Run the installed version
                  systemd:
                    name: app.service
                    state: started
                    enabled: true
                  become: true
                """).results(RESULT);

    public static final ModuleSpec<SystemdArguments> SERVICE =
            ModuleSpec.of("service", SystemdArguments.class, """
                An alias of `systemd`, for playbooks that come from Ansible. A running service is \
                restarted only if its unit, its binary or a file in `reads` has changed since it \
                started.\
                """, """
                - name: nginx runs with its current configuration
                  service:
                    name: nginx
                    state: started
                    enabled: true
                    reads: [/etc/nginx]
                  become: true
                """).results(RESULT);
}
