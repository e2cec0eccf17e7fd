package dev.rappel.rehearsal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds manifests for tests. */
final class TestManifests {
    static final Blob ANY_BLOB = new Blob("0".repeat(64), 1000);
    static final Account ETCD = new Account("etcd", 990, "etcd", 990);
    static final String BINARY = "/usr/bin/etcd";

    private TestManifests() {}

    static CapturedMember member(String name, String peerUrl, String clientUrl, Map<String, List<String>> names) {
        return new CapturedMember(
                name,
                "1f",
                false,
                List.of(peerUrl),
                List.of(clientUrl),
                new CapturedHost(name, name, "x86_64", List.of(), names, List.of("etcd"), Map.of()),
                service(Optional.of("etcd.service")),
                List.of(executable(BINARY, ANY_BLOB)),
                CapturedTls.NONE);
    }

    static CapturedMember member(String name, String host) {
        return member(name, "http://" + host + ":2380", "http://" + host + ":2379", Map.of());
    }

    static CapturedService service(Optional<String> unit) {
        return new CapturedService(
                unit,
                ETCD,
                BINARY,
                "3.6.14",
                new FileAttributes("/var/lib/etcd", 0700, ETCD),
                Optional.empty(),
                0,
                false);
    }

    static CapturedMember with(CapturedMember member, CapturedService service, List<CapturedFile> files) {
        return new CapturedMember(
                member.name(),
                member.id(),
                member.learner(),
                member.peerUrls(),
                member.clientUrls(),
                member.host(),
                service,
                files,
                member.tls());
    }

    static CapturedFile executable(String path, Blob content) {
        return CapturedFile.regular(new FileAttributes(path, 0755, Account.ROOT), content);
    }

    static Manifest manifest(CapturedMember... members) {
        return manifest(ANY_BLOB, false, List.of(members));
    }

    static Manifest manifest(Blob snapshot, boolean auth, List<CapturedMember> members) {
        return new Manifest(
                Instant.EPOCH, "3.6.0", "token", auth, snapshot, 1, Optional.empty(), members, "", List.of());
    }
}
