package dev.rappel.ansible.modules.setup;

import dev.rappel.modules.ResultBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Detects containers and hypervisors. The first technology found names the type and the role. */
final class VirtualizationFacts {
    private static final Set<String> CONTAINERS = Set.of("docker", "lxc", "podman", "openvz", "containerd");

    private record Finding(String type, boolean guest) {}

    private final HostReport host;
    private final List<Finding> findings = new ArrayList<>();

    private VirtualizationFacts(HostReport host) {
        this.host = host;
    }

    static void addTo(ResultBuilder facts, HostReport host) {
        VirtualizationFacts detector = new VirtualizationFacts(host);
        detector.detectContainers();
        detector.detectHypervisors();
        detector.detectKernelSupport();
        Optional<Finding> first = detector.findings.stream().findFirst();
        facts.put("virtualization_type", first.map(Finding::type).orElse("NA"))
                .put(
                        "virtualization_role",
                        first.map(found -> found.guest() ? "guest" : "host").orElse("NA"))
                .put("virtualization_tech_guest", detector.types(true))
                .put("virtualization_tech_host", detector.types(false));
    }

    private void detectContainers() {
        String cgroup = host.file("/proc/1/cgroup").orElse("");
        guest(
                "docker",
                HostReport.find("(/docker(/|-[0-9a-f]+\\.scope))", cgroup).isPresent());
        guest("lxc", cgroup.contains("/lxc/") || cgroup.contains("/machine.slice/machine-lxc"));
        guest("containerd", cgroup.contains("/system.slice/containerd.service"));
        String variable = host.section("container");
        guest("lxc", variable.startsWith("container=lxc"));
        guest("podman", variable.startsWith("container=podman"));
        guest("container", !variable.isEmpty());
        if (host.exists("/proc/vz") && !host.exists("/proc/lve")) {
            findings.add(new Finding("openvz", !host.exists("/proc/bc")));
        }
        Optional<String> manager = host.file("/run/systemd/container");
        manager.ifPresent(type -> guest(type, true));
        guest("docker", host.exists("/.dockerenv"));
        guest("container", manager.isPresent() || types(true).stream().anyMatch(CONTAINERS::contains));
    }

    private void detectHypervisors() {
        if (host.exists("/proc/xen")) {
            findings.add(new Finding(
                    "xen", !host.file("/proc/xen/capabilities").orElse("").contains("control_d")));
        }
        String product = dmi("product_name");
        String vendor = dmi("sys_vendor");
        String bios = dmi("bios_vendor");
        guest("kvm", product.matches("KVM|KVM Server|Bochs|AHV|CloudStack KVM Hypervisor"));
        guest("oVirt", vendor.equals("oVirt"));
        guest("RHV", vendor.equals("Red Hat") && dmi("product_family").equals("RHV"));
        guest("RHEV", vendor.equals("Red Hat") && product.equals("RHEV Hypervisor"));
        guest("VMware", product.startsWith("VMware"));
        guest("openstack", product.matches("OpenStack (Compute|Nova)"));
        guest("xen", bios.equals("Xen"));
        guest("virtualbox", bios.equals("innotek GmbH"));
        guest("kvm", bios.matches("Amazon EC2|DigitalOcean|Hetzner|Linode"));
        guest("kvm", vendor.matches("QEMU|Amazon EC2|DigitalOcean|Google|Scaleway|Nutanix"));
        guest("KubeVirt", vendor.equals("KubeVirt"));
        guest("VirtualPC", vendor.equals("Microsoft Corporation"));
        guest("parallels", vendor.startsWith("Parallels Software"));
        guest("openstack", vendor.equals("OpenStack Foundation"));
        guest("kvm", host.file("/proc/cpuinfo").orElse("").contains("QEMU Virtual CPU"));
    }

    private void detectKernelSupport() {
        if (isLoaded("kvm")) {
            findings.add(new Finding("kvm", false));
        }
        if (isLoaded("vboxdrv")) {
            findings.add(new Finding("virtualbox", false));
        }
        guest("kvm", isLoaded("virtio") && findings.isEmpty());
        guest("bhyve", dmi("product_name").contains("BHYVE"));
        if (host.exists("/dev/kvm") || isLoaded("virtio")) {
            findings.add(new Finding("kvm", false));
        }
    }

    private void guest(String type, boolean found) {
        if (found) {
            findings.add(new Finding(type, true));
        }
    }

    private boolean isLoaded(String module) {
        return host.fileLines("/proc/modules").stream().anyMatch(line -> line.startsWith(module + " "));
    }

    private String dmi(String name) {
        return host.file(HardwareFacts.DMI + name).orElse("");
    }

    private List<String> types(boolean guest) {
        return findings.stream()
                .filter(found -> found.guest() == guest)
                .map(Finding::type)
                .distinct()
                .sorted()
                .toList();
    }
}
