package dev.rappel.engine.value;

import java.util.Map;
import java.util.Optional;

/** Hints for Ansible's magic variables and facts that native tasks do not have. */
public final class AnsibleVariableHints {
    private static final String PREFIX = "ansible_";

    private static final String ADDRESS =
            "this variable is only defined for hosts that set it in the inventory; for the host's name, use `inventory_hostname`";

    private static final String FACTS =
            "native facts have different names: add a `- facts:` task first and use `host.os`, `host.arch` and so on"
                    + " (`rappel modules facts` lists them)";

    private static final String HOSTS = "use `groups` for host names, such as `groups.all`";

    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry(
                    "hostvars",
                    "hosts cannot read each other's variables: put shared values in `group_vars` or the play's `vars`"),
            Map.entry("ansible_host", ADDRESS),
            Map.entry("ansible_port", ADDRESS),
            Map.entry("ansible_user", ADDRESS),
            Map.entry("ansible_facts", FACTS),
            Map.entry("ansible_hostname", FACTS),
            Map.entry("ansible_fqdn", FACTS),
            Map.entry("play_hosts", HOSTS),
            Map.entry("ansible_play_hosts", HOSTS),
            Map.entry("ansible_play_hosts_all", HOSTS),
            Map.entry("ansible_play_batch", HOSTS),
            Map.entry("omit", "leave the argument out, or write the task twice with `when`"),
            Map.entry("inventory_dir", "use a path relative to `playbook_dir`"),
            Map.entry("inventory_file", "use a path relative to `playbook_dir`"),
            Map.entry("role_path", "it is defined only in roles; use a path relative to `playbook_dir`"));

    /**
     * Maps Ansible facts to Rappel facts, without the {@code ansible_} and {@code host.} prefixes.
     */
    private static final Map<String, String> SAME_FACTS = Map.ofEntries(
            Map.entry("architecture", "arch"),
            Map.entry("distribution", "os"),
            Map.entry("distribution_major_version", "os_version.major"),
            Map.entry("distribution_release", "os_codename"),
            Map.entry("distribution_version", "os_version"),
            Map.entry("kernel", "kernel"),
            Map.entry("lsb", "os_codename"),
            Map.entry("memtotal_mb", "memory"),
            Map.entry("nodename", "hostname"),
            Map.entry("os_family", "os_family"),
            Map.entry("processor_count", "cpus"),
            Map.entry("processor_vcpus", "cpus"),
            Map.entry("user_id", "user"),
            Map.entry("virtualization_type", "virtualization"));

    private AnsibleVariableHints() {}

    /** Whether the name is one of Ansible's magic variables or facts. */
    public static boolean isAnsibleName(String name) {
        return NAMES.containsKey(name) || name.startsWith(PREFIX);
    }

    /** Returns the hint for a known Ansible variable or fact. */
    public static Optional<String> hintFor(String name) {
        return Optional.ofNullable(NAMES.get(name)).or(() -> sameFact(name));
    }

    private static Optional<String> sameFact(String name) {
        return Optional.of(name)
                .filter(fact -> fact.startsWith(PREFIX))
                .flatMap(fact -> Optional.ofNullable(SAME_FACTS.get(fact.substring(PREFIX.length()))))
                .map(own -> "write `host."
                        + own
                        + "`, with `gather_facts: true` on the play or an earlier `- facts:` task; `rappel"
                        + " facts` shows its values");
    }

    /**
     * Returns a generic hint for any {@code ansible_} name. Callers should prefer a typo
     * suggestion.
     */
    public static Optional<String> insteadOfFact(String name) {
        return name.startsWith(PREFIX) ? Optional.of(FACTS) : Optional.empty();
    }
}
