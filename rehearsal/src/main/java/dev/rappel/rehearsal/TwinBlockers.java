package dev.rappel.rehearsal;

import dev.rappel.engine.text.QuantityText;
import java.net.Inet6Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Names what prevents a twin from being built. */
final class TwinBlockers {
    /** Paths that belong to the kernel or to the twin itself. */
    private static final Pattern RESERVED =
            Pattern.compile("(/proc|/sys|/dev|/etc/rappel-lab|" + TwinScripts.TOOLS + ")(/.*)?");

    /** The database, and two copies for a restore, a defragmentation or a backup. */
    private static final int DATABASE_COPIES = 3;

    /** Room for WAL segments and for another release's binaries. */
    private static final long DISK_PER_HOST = 512L << 20;

    /** systemd, sshd and an idle etcd. */
    private static final long MEMORY_PER_HOST = 128L << 20;

    private TwinBlockers() {}

    /** Returns the blockers that hold on any machine. */
    static List<String> of(Manifest manifest) {
        List<String> blockers = new ArrayList<>(perMember(manifest, TwinBlockers::ofMember));
        blockers.addAll(new TwinTopology(manifest).blockers());
        if (manifest.members().stream().map(TwinMember::hostName).distinct().count()
                < manifest.members().size()) {
            blockers.add("two inventory names differ only in punctuation or after 63 characters");
        }
        return blockers;
    }

    /** Returns the blockers on this machine. */
    static List<String> of(Manifest manifest, MachineProbe machine) {
        TwinTopology topology = new TwinTopology(manifest);
        List<String> blockers = new ArrayList<>(perMember(manifest, member -> onMachine(member, topology, machine)));
        for (String feature : List.of("nftables", "vxlan")) {
            if (!machine.supports(feature)) {
                blockers.add("this machine's kernel lacks " + feature + ", which isolates the twin");
            }
        }
        long disk = 0;
        long memory = 0;
        long database = manifest.snapshot().size();
        for (CapturedMember member : manifest.members()) {
            disk += DISK_PER_HOST
                    + DATABASE_COPIES * database
                    + member.files().stream()
                            .flatMap(file -> file.content().stream())
                            .mapToLong(Blob::size)
                            .sum();
            long resident = member.service().memoryBytes();
            memory += MEMORY_PER_HOST + (resident > 0 ? resident : database);
        }
        shortage("disk space for Docker", disk, machine.freeDisk()).ifPresent(blockers::add);
        shortage("memory", memory, machine.freeMemory()).ifPresent(blockers::add);
        return blockers;
    }

    /** Lists each finding once, with the hosts that it applies to. */
    static List<String> byHosts(Map<String, List<String>> findingsByHost) {
        Map<String, List<String>> hosts = new LinkedHashMap<>();
        findingsByHost.forEach((host, findings) -> findings.forEach(finding ->
                hosts.computeIfAbsent(finding, _ -> new ArrayList<>()).add(host)));
        return hosts.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    private static List<String> perMember(Manifest manifest, Function<CapturedMember, List<String>> check) {
        Map<String, List<String>> findings = new LinkedHashMap<>();
        manifest.members().forEach(member -> findings.put(member.host().inventoryName(), check.apply(member)));
        return byHosts(findings);
    }

    private static List<String> ofMember(CapturedMember member) {
        if (member.service().unit().isEmpty()) {
            return List.of("etcd runs as a static pod, and a twin can only copy a systemd unit");
        }
        List<String> blockers = new ArrayList<>();
        if (MemberFiles.etcd(member).isEmpty()) {
            blockers.add("the binary " + member.service().binary() + " is not in the bundle");
        }
        if (MemberUrl.parse(member.clientUrls()).stream().anyMatch(MemberUrl::isTls)
                && member.tls().keyPairs().isEmpty()) {
            blockers.add("clients connect with auto-TLS, whose certificate no client can verify");
        }
        MemberInstaller.attributes(member)
                .map(FileAttributes::path)
                .filter(RESERVED.asMatchPredicate())
                .distinct()
                .forEach(path -> blockers.add(path + " cannot be created on a lab host"));
        return Collections.unmodifiableList(blockers);
    }

    private static List<String> onMachine(CapturedMember member, TwinTopology topology, MachineProbe machine) {
        if (!member.host().architecture().equals(machine.architecture())) {
            return List.of("the architecture is %s, but this machine's is %s"
                    .formatted(member.host().architecture(), machine.architecture()));
        }
        List<String> blockers = new ArrayList<>();
        // A release supplies etcdctl and etcdutl if production's do not run.
        MemberFiles.executables(member)
                .filter(file -> Set.of("etcd", "other").contains(MemberFiles.role(member, file)))
                .forEach(file -> machine.error(member, file)
                        .ifPresent(error -> blockers.add(file.path() + " does not run in the lab's image: " + error)));
        if (!machine.supports("ipv6")
                && topology.ownAddresses(member).stream().anyMatch(Inet6Address.class::isInstance)) {
            blockers.add("etcd uses IPv6, which is disabled on this machine");
        }
        return Collections.unmodifiableList(blockers);
    }

    private static Optional<String> shortage(String what, long needed, long free) {
        return needed <= free
                ? Optional.empty()
                : Optional.of("too little %s: the twin needs %s, and %s is free"
                        .formatted(what, QuantityText.size(needed), QuantityText.size(free)));
    }
}
