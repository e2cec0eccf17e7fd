package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gathers Ansible's facts in one round trip. */
public final class SetupModule implements QueryModule<SetupArguments> {
    private static final String VOLATILE = "volatile_facts";
    private static final ValueType NAMES = new ValueType.ListType(ValueType.Simple.TEXT);

    public static final ModuleSpec<SetupArguments> SPEC = ModuleSpec.of(
                    "ansible.builtin.setup", SetupArguments.class, """
        Gathers facts about a Linux host, with Ansible's names and values. It needs no Python on the host.\
        """, """
        - setup:
        """)
            .results(
                    new DeclaredOutput(
                            "ansible_facts",
                            new ValueType.MapType(ValueType.Simple.ANY),
                            "The facts, prefixed with `ansible_`."),
                    new DeclaredOutput(
                            "unsupported_facts", NAMES, "The facts that only Ansible gathers, without the prefix."),
                    new DeclaredOutput(
                            VOLATILE,
                            NAMES,
                            "The facts that may differ between a plan and its run, without the prefix."));

    private static final String SCRIPT = ScriptFactory.text(SetupModule.class, "setup.sh");
    private static final List<String> VOLATILE_FACTS =
            List.of("date_time", "memfree_mb", "swapfree_mb", "memory_mb", "uptime_seconds", "mounts", "loadavg");
    private static final List<String> UNSUPPORTED_FACTS = List.of(
            "device_links",
            "devices",
            "distribution_file_parsed",
            "distribution_file_path",
            "distribution_file_search_string",
            "distribution_file_variety",
            "fibre_channel_wwn",
            "form_factor",
            "hostnqn",
            "is_chroot",
            "iscsi_iqn",
            "loadavg",
            "locally_reachable_ips",
            "lvm",
            "proc_cmdline",
            "ssh_host_key_dsa_public",
            "ssh_host_key_dsa_public_keytype",
            "ssh_host_key_ecdsa_public",
            "ssh_host_key_ecdsa_public_keytype",
            "ssh_host_key_ed25519_public",
            "ssh_host_key_ed25519_public_keytype",
            "ssh_host_key_rsa_public",
            "ssh_host_key_rsa_public_keytype",
            "system_capabilities",
            "system_capabilities_enforced",
            "systemd");

    @Override
    public ModuleSpec<SetupArguments> spec() {
        return SPEC;
    }

    /** Tasks rarely change facts, and nearly every later task depends on them. */
    @Override
    public boolean seesAnything(ModuleCall<SetupArguments> call) {
        return false;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<SetupArguments> call) {
        SetupArguments args = call.args();
        Script script = Script.of(
                SCRIPT,
                args.deadline(),
                new Value.Int(args.gatherTimeout().toSeconds()),
                new Value.Text(args.factPath()));
        return new ObservationMethod.Scripted<>(script.withImpact(Script.Impact.NONE), reply -> {
            HostReport host =
                    new HostReport(QueryModule.output(reply, "cannot gather facts", "check the user's login shell"));
            if (host.file("/proc/sys/kernel/ostype").isEmpty()) {
                throw Failure.of(Failure.Kind.FAILED, "cannot gather facts")
                        .why("the host does not run Linux, or /proc is not mounted")
                        .help("set `gather_facts: false`");
            }
            return read(host);
        });
    }

    /** Roles install local facts and then gather them, so after any change they are known only in the run. */
    @Override
    public Value.MapValue predict(Value.MapValue observed, ModuleCall<SetupArguments> call, List<Act> earlier) {
        if (earlier.stream().noneMatch(act -> act.kind().changes())) {
            return observed;
        }
        ResultBuilder result = new ResultBuilder();
        observed.fields().forEach(result::put);
        return result.put(
                        VOLATILE,
                        Stream.concat(VOLATILE_FACTS.stream(), Stream.of("local"))
                                .toList())
                .fields();
    }

    static Value.MapValue read(HostReport host) {
        ResultBuilder facts = new ResultBuilder();
        // Interfaces come first, so that one named like another fact does not replace it.
        NetworkFacts.addTo(facts, host);
        SystemFacts.addTo(facts, host);
        SessionFacts.addTo(facts, host);
        HardwareFacts.addTo(facts, host);
        VirtualizationFacts.addTo(facts, host);
        facts.put("mounts", MountFacts.of(host)).put("local", LocalFacts.of(host));
        facts.put("distribution_cpe_name", Distribution.cpeName(host));
        List<String> unsupported = new ArrayList<>(UNSUPPORTED_FACTS);
        Distribution.of(host)
                .ifPresentOrElse(found -> found.addTo(facts, host), () -> unsupported.addAll(Distribution.FACTS));

        ResultBuilder prefixed = new ResultBuilder();
        new TreeMap<>(facts.fields().fields()).forEach((name, value) -> prefixed.put("ansible_" + name, value));
        prefixed.put("gather_subset", List.of("all")).put("module_setup", true);
        return new ResultBuilder()
                .put("ansible_facts", prefixed.fields())
                .put("unsupported_facts", unsupported)
                .put(VOLATILE, VOLATILE_FACTS)
                .fields();
    }
}
