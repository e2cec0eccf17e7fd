package dev.rappel.rehearsal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The description of a captured cluster.
 *
 * @param version the cluster version
 * @param token the initial cluster token
 * @param revision the revision of the snapshot
 * @param clientCertificate the certificate that Rappel presented; with authentication, its CN names the user
 * @param inventory the whole inventory as YAML, without connection settings and secrets
 * @param notes what the capture left out or found noteworthy, for the operator
 */
public record Manifest(
        Instant capturedAt,
        String version,
        String token,
        boolean authEnabled,
        Blob snapshot,
        long revision,
        Optional<CertificateProfile> clientCertificate,
        List<CapturedMember> members,
        String inventory,
        List<String> notes) {
    private static final int MAX_MEMBERS = 32;

    public Manifest {
        notes = List.copyOf(notes);
        notes.forEach(note -> BundleSyntax.line("note", note));
        BundleSyntax.name("cluster version", version);
        BundleSyntax.require(token.matches("\\P{Cntrl}*"), "cluster token", token);
        members = List.copyOf(members);
        BundleSyntax.require(members.size() <= MAX_MEMBERS, "number of members", members.size());
        BundleSyntax.require(members.stream().anyMatch(member -> !member.learner()), "number of voters", 0);
        requireDistinct("member names", members, CapturedMember::name);
        requireDistinct("inventory names", members, member -> member.host().inventoryName());
    }

    /** Returns all content that the manifest refers to. */
    public List<Blob> blobs() {
        Stream<Blob> files =
                members.stream().flatMap(member -> member.files().stream()).flatMap(file -> file.content().stream());
        return Stream.concat(files, Stream.of(snapshot)).distinct().toList();
    }

    private static void requireDistinct(
            String what, List<CapturedMember> members, Function<CapturedMember, String> key) {
        List<String> keys = members.stream().map(key).toList();
        BundleSyntax.require(keys.stream().distinct().count() == keys.size(), "duplicate " + what, keys);
    }
}
