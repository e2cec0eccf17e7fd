package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Facts about the kernel, the host's names, its security modules and its init system. */
final class SystemFacts {
    private SystemFacts() {}

    static void addTo(ResultBuilder facts, HostReport host) {
        platform(facts, host);
        names(facts, host);
        ResultBuilder lsb = new ResultBuilder();
        Distribution.lsb(host).forEach(lsb::put);
        String apparmor = host.exists("/sys/kernel/security/apparmor") ? "enabled" : "disabled";
        facts.put("lsb", lsb.fields())
                .put("service_mgr", serviceManager(host))
                .put("fips", host.file("/proc/sys/crypto/fips_enabled").equals(Optional.of("1")))
                .put("apparmor", new ResultBuilder().put("status", apparmor).fields())
                .put("selinux", selinux(host))
                .put("selinux_python_present", true)
                .put("dns", dns(host.fileLines("/etc/resolv.conf")))
                .put("cmdline", commandLine(host.file("/proc/cmdline").orElse("")));
        host.file("/var/lib/dbus/machine-id")
                .or(() -> host.file("/etc/machine-id"))
                .ifPresent(id -> facts.put("machine_id", id));
    }

    private static void platform(ResultBuilder facts, HostReport host) {
        String machine = host.section("machine").strip();
        String bits = host.section("bits").strip();
        boolean x86 = machine.matches("i[3-6]86");
        facts.put("system", host.file("/proc/sys/kernel/ostype").orElse(""))
                .put("kernel", host.file("/proc/sys/kernel/osrelease").orElse(""))
                .put("kernel_version", host.file("/proc/sys/kernel/version").orElse(""))
                .put("machine", machine)
                .put("architecture", x86 ? "i386" : machine)
                .put("userspace_bits", bits);
        if (x86 || machine.equals("x86_64")) {
            facts.put("userspace_architecture", bits.equals("32") ? "i386" : "x86_64");
        }
    }

    /** The FQDN is the first name with a dot that the host's address resolves to, or else the canonical name. */
    private static void names(ResultBuilder facts, HostReport host) {
        String node = host.file("/proc/sys/kernel/hostname").orElse("");
        List<String> names = host.lines("names").stream()
                .limit(1)
                .flatMap(line -> HostReport.words(line).stream().skip(1))
                .toList();
        String fqdn = names.stream()
                .filter(name -> name.contains("."))
                .findFirst()
                .orElse(names.isEmpty() ? node : names.getFirst());
        facts.put("nodename", node)
                .put("hostname", node.split("\\.", -1)[0])
                .put("fqdn", fqdn)
                .put("domain", HostReport.find("\\.(.*)", fqdn).orElse(""));
    }

    private static String serviceManager(HostReport host) {
        Optional<String> init = host.file("/proc/1/comm").filter(name -> !name.equals("init") && !name.endsWith("sh"));
        if (init.isPresent()) {
            return Map.of("openrc-init", "openrc", "runit-init", "runit", "procd", "openwrt_init", "svscan", "svc")
                    .getOrDefault(init.get(), init.get());
        }
        if (host.exists("/run/systemd/system")) {
            return "systemd";
        }
        if (host.exists("/sbin/openrc")) {
            return "openrc";
        }
        if (host.linkName("/sbin/init").equals(Optional.of("systemd"))) {
            return "systemd";
        }
        return host.exists("/etc/init.d") ? "sysvinit" : "service";
    }

    private static Value selinux(HostReport host) {
        Optional<String> enforce = host.file("/sys/fs/selinux/enforce");
        Map<String, String> config = host.assignments("/etc/selinux/config");
        ResultBuilder selinux = new ResultBuilder();
        if (enforce.isEmpty() || config.isEmpty()) {
            return selinux.put("status", "disabled").fields();
        }
        host.file("/sys/fs/selinux/policyvers")
                .flatMap(HostReport::number)
                .ifPresent(version -> selinux.put("policyvers", version));
        return selinux.put("status", "enabled")
                .put("mode", enforce.get().equals("1") ? "enforcing" : "permissive")
                .put("config_mode", config.getOrDefault("SELINUX", "unknown"))
                .put("type", config.getOrDefault("SELINUXTYPE", "targeted"))
                .fields();
    }

    private static Value dns(List<String> resolvConf) {
        ResultBuilder dns = new ResultBuilder();
        List<String> servers = new ArrayList<>();
        for (String line : resolvConf) {
            List<String> words = HostReport.words(line);
            if (words.size() < 2) {
                continue;
            }
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> {
                    servers.addAll(values);
                    dns.put("nameservers", servers);
                }
                case "domain" -> dns.put("domain", values.getFirst());
                case "search", "sortlist" -> dns.put(words.getFirst(), values);
                case "options" -> dns.put("options", options(values, ":"));
                default -> {}
            }
        }
        return dns.fields();
    }

    private static Value commandLine(String text) {
        return options(
                Pattern.compile("(?:[^\\s\"]|\"[^\"]*\")+")
                        .matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .toList(),
                "=");
    }

    /** Maps each option to its value, or to true if it has none. */
    private static Value options(List<String> words, String separator) {
        ResultBuilder options = new ResultBuilder();
        for (String word : words) {
            String[] parts = word.split(separator, 2);
            options.put(parts[0], parts.length == 2 ? new Value.Text(parts[1]) : new Value.Bool(true));
        }
        return options.fields();
    }
}
