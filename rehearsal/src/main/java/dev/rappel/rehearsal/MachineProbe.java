package dev.rappel.rehearsal;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.DockerCli;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What the machine that runs the lab offers, as seen from a container of the lab's image.
 *
 * @param facts the keys and values that probe.sh printed
 */
record MachineProbe(Map<String, String> facts) {
    /** Tries the bundle's executables in a container that has no network and no capability to mount. */
    static MachineProbe run(DockerCli docker, String image, Bundle bundle, Duration timeout)
            throws Failure, InterruptedException {
        FileArchive archive = new FileArchive();
        Set<String> added = new HashSet<>();
        for (CapturedMember member : bundle.manifest().members()) {
            for (CapturedFile file : MemberFiles.executables(member).toList()) {
                if (added.add(id(member, file))) {
                    archive.add(
                            new FileAttributes("/probe/" + id(member, file), 0755, Account.ROOT),
                            bundle,
                            file.content().orElseThrow());
                }
            }
        }
        String container = "rappel-probe-" + UUID.randomUUID();
        LocalCommand probe = docker.command(
                        "run",
                        "--rm",
                        "--interactive",
                        "--name=" + container,
                        "--network=none",
                        "--cap-add=NET_ADMIN",
                        image,
                        "sh",
                        "-c",
                        TwinScripts.load("probe"))
                .input(archive)
                .within(timeout);
        try {
            Map<String, String> facts = new HashMap<>();
            for (String line : TwinScripts.expect(probe, "cannot try production's binaries in the lab's image")) {
                String[] words = line.split(" ", 2);
                facts.put(words[0], words.length == 2 ? words[1] : "");
            }
            return new MachineProbe(facts);
        } catch (Failure | InterruptedException e) {
            // Killing the docker client does not stop its container.
            var _ = docker.command("rm", "--force", container).run();
            throw e;
        }
    }

    String architecture() {
        return facts.getOrDefault("architecture", "unknown");
    }

    long freeDisk() {
        return number("disk");
    }

    long freeMemory() {
        return number("memory");
    }

    /** Whether the kernel supports {@code ipv6}, {@code vxlan} or {@code nftables}. */
    boolean supports(String feature) {
        return facts.containsKey(feature);
    }

    /** Returns why an executable cannot run. */
    Optional<String> error(CapturedMember member, CapturedFile executable) {
        return Optional.ofNullable(facts.get("error:" + id(member, executable)));
    }

    /** Returns the version that etcd, etcdctl or etcdutl printed. */
    Optional<String> version(CapturedMember member, CapturedFile executable) {
        return Optional.ofNullable(facts.get("version:" + id(member, executable)));
    }

    static String id(CapturedMember member, CapturedFile executable) {
        return executable.content().orElseThrow().sha256() + "/" + MemberFiles.role(member, executable);
    }

    private long number(String key) {
        String value = facts.getOrDefault(key, "");
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : 0;
    }
}
