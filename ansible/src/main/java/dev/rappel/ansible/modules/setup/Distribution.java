package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A Linux distribution, named and numbered as in Ansible.
 *
 * @param release the code name, or the service pack on SUSE
 */
record Distribution(String name, String family, String version, String release, Optional<String> minorVersion) {
    /** The facts that are unavailable on a distribution that is not recognized. */
    static final List<String> FACTS = List.of(
            "distribution",
            "distribution_version",
            "distribution_major_version",
            "distribution_minor_version",
            "distribution_release",
            "os_family",
            "pkg_mgr");

    private static final String UNKNOWN = "NA";

    /** Identifies the distribution by os-release(5); empty if Ansible's name for it is not known. */
    static Optional<Distribution> of(HostReport host) {
        Map<String, String> os = osRelease(host);
        Map<String, String> lsb = lsb(host);
        String version = os.getOrDefault("VERSION_ID", lsb.getOrDefault("release", UNKNOWN));
        String redhatRelease = host.file("/etc/redhat-release").orElse("");
        String release = Optional.ofNullable(os.get("VERSION_CODENAME"))
                .or(() -> Optional.ofNullable(os.get("UBUNTU_CODENAME")))
                .or(() -> HostReport.find("\\((\\D+)\\)", os.getOrDefault("VERSION", "")))
                .or(() -> Optional.ofNullable(lsb.get("codename")))
                .or(() -> HostReport.find("\\((.+)\\)$", redhatRelease))
                .orElse(UNKNOWN);
        return switch (os.getOrDefault("ID", "")) {
            case "debian" -> debian(host, os.getOrDefault("VERSION_ID", lsb.getOrDefault("release", "")), release);
            case "ubuntu" -> known("Ubuntu", "Debian", version, release);
            case "linuxmint" ->
                os.getOrDefault("NAME", "").equals("Linux Mint")
                        ? known("Linux Mint", "Debian", version, release)
                        : Optional.empty();
            case "rhel" -> known("RedHat", "RedHat", version, release);
            case "rocky" -> known("Rocky", "RedHat", version, release);
            case "almalinux" -> known("AlmaLinux", "RedHat", version, release);
            case "fedora" -> known("Fedora", "RedHat", version, release);
            case "ol" -> known("OracleLinux", "RedHat", version, release);
            case "centos" ->
                known(
                        "CentOS",
                        "RedHat",
                        HostReport.find("release (\\d+\\.\\d+)", redhatRelease).orElse(version),
                        redhatRelease.contains("Stream") ? "Stream" : release);
            case "amzn" ->
                Optional.of(new Distribution(
                        "Amazon",
                        "RedHat",
                        version,
                        release,
                        Optional.of(minor(version).orElse(UNKNOWN))));
            case "sles", "sled", "sles_sap" ->
                known(suseName(host, os), "Suse", version, minor(version).orElse("0"));
            case "opensuse-leap", "opensuse-tumbleweed" ->
                known(suseName(host, os), "Suse", version, minor(version).orElse(""));
            case "arch" -> known("Archlinux", "Archlinux", version, release);
            case "alpine" ->
                known("Alpine", "Alpine", host.file("/etc/alpine-release").orElse(version), release);
            default -> Optional.empty();
        };
    }

    private static Map<String, String> osRelease(HostReport host) {
        return host.assignments(host.file("/etc/os-release").isPresent() ? "/etc/os-release" : "/usr/lib/os-release");
    }

    /** Returns the fact {@code distribution_cpe_name}, which is null where os-release has none. */
    static Value cpeName(HostReport host) {
        String name = osRelease(host).getOrDefault("CPE_NAME", "");
        return name.isEmpty() ? new Value.Nothing() : new Value.Text(name);
    }

    private static Optional<Distribution> known(String name, String family, String version, String release) {
        return Optional.of(new Distribution(name, family, version, release, Optional.empty()));
    }

    /** Only /etc/debian_version has the point release. */
    private static Optional<Distribution> debian(HostReport host, String version, String release) {
        String precise = host.file("/etc/debian_version").orElse(version);
        return Optional.of(new Distribution(
                "Debian",
                "Debian",
                version.isEmpty() || precise.contains(".") ? precise : version,
                release,
                minor(precise)));
    }

    private static String suseName(HostReport host, Map<String, String> os) {
        boolean sap = os.containsKey("VARIANT_ID")
                ? Set.of("server-sap", "sles-sap").contains(os.get("VARIANT_ID"))
                : host.linkName("/etc/products.d/baseproduct").equals(Optional.of("SLES_SAP.prod"));
        return sap ? "SLES_SAP" : os.getOrDefault("NAME", UNKNOWN);
    }

    private static Optional<String> minor(String version) {
        return HostReport.find("\\d+\\.(\\d+)", version);
    }

    private static String major(String version) {
        return version.split("\\.", -1)[0];
    }

    /** Returns the fact {@code lsb}, from lsb_release(1) or else /etc/lsb-release. */
    static Map<String, String> lsb(HostReport host) {
        Map<String, String> printed = HostReport.pairs(host.lines("lsb"), ":");
        Map<String, String> source = printed.isEmpty() ? host.assignments("/etc/lsb-release") : printed;
        Map<String, String> lsb = new TreeMap<>();
        source.forEach((label, value) -> {
            switch (label) {
                case "Distributor ID", "DISTRIB_ID" -> lsb.put("id", value);
                case "Description", "DISTRIB_DESCRIPTION" -> lsb.put("description", HostReport.unquote(value));
                case "Codename", "DISTRIB_CODENAME" -> lsb.put("codename", value);
                case "Release", "DISTRIB_RELEASE" -> {
                    lsb.put("release", value);
                    lsb.put("major_release", major(value));
                }
                default -> {}
            }
        });
        return lsb;
    }

    void addTo(ResultBuilder facts, HostReport host) {
        facts.put("distribution", name)
                .put("os_family", family)
                .put("distribution_version", version)
                .put("distribution_major_version", major(version))
                .put("distribution_release", release)
                .put("pkg_mgr", packageManager(host));
        minorVersion.ifPresent(minor -> facts.put("distribution_minor_version", minor));
    }

    private String packageManager(HostReport host) {
        return switch (family) {
            case "Debian" -> "apt";
            case "RedHat" ->
                host.exists("/run/ostree-booted")
                        ? "atomic_container"
                        : Stream.of("/usr/bin/dnf", "/usr/bin/microdnf")
                                .filter(host::exists)
                                .findFirst()
                                .map(path -> host.linkName(path).equals(Optional.of("dnf5")) ? "dnf5" : "dnf")
                                .orElse("unknown");
            default ->
                Stream.of("/sbin/apk", "/usr/bin/pacman", "/usr/bin/zypper")
                        .filter(host::exists)
                        .findFirst()
                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                        .orElse("unknown");
        };
    }
}
