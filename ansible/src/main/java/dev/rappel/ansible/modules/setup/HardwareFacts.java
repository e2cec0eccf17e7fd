package dev.rappel.ansible.modules.setup;

import dev.rappel.modules.ResultBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Facts about processors, memory and firmware. */
final class HardwareFacts {
    static final String DMI = "/sys/devices/virtual/dmi/id/";

    private static final List<String> DMI_FACTS = List.of(
            "bios_date",
            "bios_vendor",
            "bios_version",
            "board_asset_tag",
            "board_name",
            "board_serial",
            "board_vendor",
            "board_version",
            "chassis_asset_tag",
            "chassis_serial",
            "chassis_vendor",
            "chassis_version",
            "product_name",
            "product_serial",
            "product_uuid",
            "product_version");
    private static final Set<String> PROCESSOR_LABELS =
            Set.of("processor", "Processor", "vendor_id", "Vendor", "model name", "cpu");

    private HardwareFacts() {}

    static void addTo(ResultBuilder facts, HostReport host) {
        processors(facts, host);
        memory(facts, HostReport.pairs(host.fileLines("/proc/meminfo"), ":"));
        DMI_FACTS.forEach(name -> facts.put(name, host.file(DMI + name).orElse("NA")));
        facts.put("system_vendor", host.file(DMI + "sys_vendor").orElse("NA"));
        host.file("/proc/uptime")
                .flatMap(text -> HostReport.find("^(\\d+)", text))
                .ifPresent(seconds -> facts.put("uptime_seconds", Long.parseLong(seconds)));
    }

    private static void processors(ResultBuilder facts, HostReport host) {
        List<String> descriptions = new ArrayList<>();
        Set<String> sockets = new HashSet<>();
        long logical = 0;
        for (String line : host.fileLines("/proc/cpuinfo")) {
            String[] parts = line.split(":", 2);
            String label = parts[0].strip();
            String value = parts.length == 2 ? parts[1].strip() : "";
            if (PROCESSOR_LABELS.contains(label)) {
                descriptions.add(value);
            }
            if (label.equals("processor")) {
                logical++;
            } else if (label.equals("physical id")) {
                sockets.add(value);
            }
        }
        Map<String, String> last = HostReport.pairs(host.fileLines("/proc/cpuinfo"), ":");
        List<String> flags = HostReport.words(last.getOrDefault("flags", ""));
        if (!flags.isEmpty()) {
            facts.put("flags", flags);
        }
        facts.put("processor", descriptions)
                .put(
                        "processor_nproc",
                        HostReport.number(host.section("nproc").strip()).orElse(logical));
        boolean xen =
                host.exists("/proc/xen") || host.file("/sys/hypervisor/type").equals(Optional.of("xen"));
        if (xen && !flags.isEmpty() && !flags.contains("vme")) {
            // A paravirtualized guest sees the topology of the physical machine.
            topology(facts, logical, logical, 1, logical);
            return;
        }
        long count = sockets.isEmpty() ? logical : sockets.size();
        long cores = Math.max(
                1, HostReport.number(last.getOrDefault("cpu cores", "")).orElse(1L));
        long siblings = HostReport.number(last.getOrDefault("siblings", "")).orElse(1L);
        long threads = (long) Math.rint((double) siblings / cores);
        topology(facts, count, cores, threads, count * cores * threads);
    }

    private static void topology(ResultBuilder facts, long sockets, long cores, long threads, long vcpus) {
        facts.put("processor_count", sockets)
                .put("processor_cores", cores)
                .put("processor_threads_per_core", threads)
                .put("processor_vcpus", vcpus);
    }

    private static void memory(ResultBuilder facts, Map<String, String> meminfo) {
        long total = megabytes(meminfo, "MemTotal");
        long free = megabytes(meminfo, "MemFree");
        long available = free + megabytes(meminfo, "Cached") + megabytes(meminfo, "Buffers");
        long swap = megabytes(meminfo, "SwapTotal");
        long swapFree = megabytes(meminfo, "SwapFree");
        ResultBuilder memory = new ResultBuilder()
                .put("real", usage(total, free).put("total", total).fields())
                .put("nocache", usage(total, available).fields())
                .put(
                        "swap",
                        usage(swap, swapFree)
                                .put("total", swap)
                                .put("cached", megabytes(meminfo, "SwapCached"))
                                .fields());
        facts.put("memtotal_mb", total)
                .put("memfree_mb", free)
                .put("swaptotal_mb", swap)
                .put("swapfree_mb", swapFree)
                .put("memory_mb", memory.fields());
    }

    private static ResultBuilder usage(long total, long free) {
        return new ResultBuilder().put("free", free).put("used", total - free);
    }

    private static long megabytes(Map<String, String> meminfo, String name) {
        return HostReport.number(meminfo.getOrDefault(name, "").replace(" kB", ""))
                        .orElse(0L)
                / 1024;
    }
}
