package dev.rappel.modules.host;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;
import java.util.stream.Stream;

/** The declaration of {@code facts}. */
public final class FactsModuleSpec {
    private FactsModuleSpec() {}

    /** The published facts. Not every host reports all of them. */
    static final DeclaredOutput[] PUBLISHED = {
        new DeclaredOutput("host.hostname", ValueType.Simple.TEXT, "The host name, as reported by the host."),
        new DeclaredOutput("host.os", ValueType.Simple.TEXT, "The distribution's ID, such as `debian`."),
        new DeclaredOutput(
                "host.os_family",
                ValueType.Simple.TEXT,
                "The distribution family, as named by Ansible: `Debian`, `RedHat`, `Suse`, …"),
        new DeclaredOutput(
                "host.os_codename",
                ValueType.Simple.TEXT,
                "The release codename, such as `bookworm`; undefined if there is none."),
        new DeclaredOutput("host.os_name", ValueType.Simple.TEXT, "The distribution's full name."),
        new DeclaredOutput(
                "host.os_version", ValueType.Simple.VERSION, "The distribution's version; undefined if there is none."),
        new DeclaredOutput("host.kernel", ValueType.Simple.TEXT, "The kernel release, as printed by `uname -r`."),
        new DeclaredOutput("host.arch", ValueType.Simple.TEXT, "The CPU architecture, such as `x86_64` or `aarch64`."),
        new DeclaredOutput("host.cpus", ValueType.Simple.WHOLE, "The number of available processors."),
        new DeclaredOutput("host.memory", ValueType.Simple.SIZE, "The total usable memory."),
        new DeclaredOutput("host.systemd", ValueType.Simple.VERSION, "The version of systemd."),
        new DeclaredOutput(
                "host.virtualization",
                ValueType.Simple.TEXT,
                "The virtualization type, as printed by `systemd-detect-virt`; `none` on bare metal."),
        new DeclaredOutput("host.user", ValueType.Simple.TEXT, "The user that the task runs as."),
        new DeclaredOutput(
                "host.boot_id", ValueType.Simple.TEXT, "The kernel's boot ID, which changes with every boot."),
        new DeclaredOutput("host.clock", ValueType.Simple.WHOLE, "The host's time, in seconds since the epoch.")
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
