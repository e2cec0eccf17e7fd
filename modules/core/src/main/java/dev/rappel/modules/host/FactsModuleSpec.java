package dev.rappel.modules.host;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Outputs;
import java.util.stream.Stream;

/** The declaration of {@code facts}. */
public final class FactsModuleSpec {
    private FactsModuleSpec() {}

    /** The published facts. Not every host reports all of them. */
    static final DeclaredOutput[] PUBLISHED = {
        Outputs.text("host.hostname", "The host name, as reported by the host."),
        Outputs.text("host.os", "The distribution's ID, such as `debian`."),
        Outputs.text("host.os_family", "The distribution family, as named by Ansible: `Debian`, `RedHat`, `Suse`, …"),
        Outputs.text("host.os_codename", "The release codename, such as `bookworm`; undefined if there is none."),
        Outputs.text("host.os_name", "The distribution's full name."),
        new DeclaredOutput(
                "host.os_version", ValueType.Simple.VERSION, "The distribution's version; undefined if there is none."),
        Outputs.text("host.kernel", "The kernel release, as printed by `uname -r`."),
        Outputs.text("host.arch", "The CPU architecture, such as `x86_64` or `aarch64`."),
        Outputs.integer("host.cpus", "The number of available processors."),
        new DeclaredOutput("host.memory", ValueType.Simple.SIZE, "The total usable memory."),
        new DeclaredOutput("host.systemd", ValueType.Simple.VERSION, "The version of systemd."),
        Outputs.text(
                "host.virtualization",
                "The virtualization type, as printed by `systemd-detect-virt`; `none` on bare metal."),
        Outputs.text("host.user", "The user that the task runs as."),
        Outputs.text("host.boot_id", "The kernel's boot ID, which changes with every boot."),
        Outputs.integer("host.clock", "The host's time, in seconds since the epoch.")
    };

    public static final ModuleSpec<FactsArguments> FACTS = ModuleSpec.of("facts", FactsArguments.class, """
        Gathers facts about a host for use in later tasks. It needs no privileges and \
        changes nothing. Each fact is published under `host`, and appears in the result \
        without that prefix.\
        """, """
        - facts:
        - name: Require enough memory
          assert:
            that: host.memory >= filesize('2GiB')
        """)
            .results(Stream.of(PUBLISHED)
                    .map(f -> new DeclaredOutput(f.name().substring("host.".length()), f.type(), f.doc()))
                    .toArray(DeclaredOutput[]::new))
            .publishes(PUBLISHED);
}
