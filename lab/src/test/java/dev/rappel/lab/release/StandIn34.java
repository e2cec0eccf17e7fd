package dev.rappel.lab.release;

import dev.rappel.engine.module.Sha256;
import dev.rappel.lab.process.ProgressListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The last 3.4, or a stand-in where it is not to be had: Debian's 3.4.23 that calls itself 3.4.45
 * and begins as that does, with a warning about a package that it was built with.
 */
public final class StandIn34 {
    /** Prints the warning and becomes the program that follows it in the same file. */
    private static final String HEAD = """
        #!/bin/bash
        printf 'WARNING: Package "github.com/golang/protobuf/protoc-gen-go/generator" is deprecated.\\n' >&2
        printf '\\tA future release of golang/protobuf will delete this package,\\n' >&2
        printf '\\twhich has long been excluded from the compatibility promise.\\n\\n' >&2
        program=$(mktemp /tmp/etcd.XXXXXX) && tail -n +8 "$0" >"$program" && chmod 700 "$program" &&
            exec -a "$0" "$program" "$@"
        exit 1
        """;

    private StandIn34() {}

    /**
     * @param directory for the stand-in, where one is made
     */
    public static Release release(Path directory, ProgressListener progress) throws Exception {
        ReleaseStore store = ReleaseStore.ofThisUser();
        Release newest = store.newest34(ReleaseArch.current(), progress);
        return newest.version().equals(ReleaseStore.LAST_34) ? newest : made(newest, directory);
    }

    private static Release made(Release debian, Path directory) throws Exception {
        ReleaseId id = new ReleaseId(ReleaseStore.LAST_34, debian.arch());
        Path place = Files.createDirectories(directory.resolve("releases").resolve(id.versionDirectory()));
        Path etcd = Files.write(place.resolve("etcd"), renamed(Files.readAllBytes(debian.etcd())));
        Path archive = place.resolve(id.archiveName());
        Map<String, Path> binaries = Map.of("etcd", etcd, "etcdctl", debian.etcdctl());
        ArchiveWriter.write(id, binaries, "A stand-in for tests.\n", archive);
        Files.writeString(place.resolve(ReleaseId.SUMS), Sha256.of(archive) + "  " + id.archiveName() + "\n");
        ReleaseStore store = new ReleaseStore(
                directory.resolve("releases"), Map.of(), StoreFixture.NOWHERE, ReleaseTimeouts.defaults());
        return store.find(id.version(), id.arch()).orElseThrow();
    }

    private static byte[] renamed(byte[] program) throws IOException {
        // One byte is one character in this encoding, and both versions are as long.
        String text = new String(program, StandardCharsets.ISO_8859_1);
        String named = text.replace(DebianReleaseSource.VERSION.toString(), ReleaseStore.LAST_34.toString());
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(HEAD.getBytes(StandardCharsets.UTF_8));
        all.write(named.getBytes(StandardCharsets.ISO_8859_1));
        return all.toByteArray();
    }
}
