package dev.rappel.rehearsal;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds executables among a member's captured files. */
final class MemberFiles {
    private static final int MAX_LINKS = 40;

    private MemberFiles() {}

    /** Returns the content of the member's etcd binary, following symbolic links. */
    static Optional<Blob> etcd(CapturedMember member) {
        Path path = Path.of(member.service().binary());
        for (int i = 0; i < MAX_LINKS; i++) {
            Path current = path;
            Optional<CapturedFile> match = member.files().stream()
                    .filter(file -> file.linkTarget().isPresent()
                            ? current.startsWith(file.path())
                            : current.toString().equals(file.path()))
                    .findFirst();
            if (match.flatMap(CapturedFile::linkTarget).isEmpty()) {
                return match.flatMap(CapturedFile::content);
            }
            Path link = Path.of(match.get().path());
            path = link.resolveSibling(match.get().linkTarget().orElseThrow())
                    .resolve(link.relativize(path))
                    .normalize();
        }
        return Optional.empty();
    }

    static Stream<CapturedFile> executables(CapturedMember member) {
        return member.files().stream()
                .filter(file -> file.content().isPresent() && (file.attributes().mode() & 0111) != 0);
    }

    /** Returns {@code etcd}, {@code etcdctl}, {@code etcdutl} or {@code other}. */
    static String role(CapturedMember member, CapturedFile executable) {
        if (executable.content().equals(etcd(member))) {
            return "etcd";
        }
        String name = executable.path().substring(executable.path().lastIndexOf('/') + 1);
        return name.equals("etcdctl") || name.equals("etcdutl") ? name : "other";
    }
}
