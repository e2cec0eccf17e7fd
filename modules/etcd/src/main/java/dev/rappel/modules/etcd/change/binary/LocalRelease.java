package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.UserCacheDirectory;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The binaries of a release on the control machine, extracted once and cached by the archive's
 * digest.
 *
 * @param binaries the binaries by name: etcd, etcdctl and, since 3.5, etcdutl
 */
record LocalRelease(Map<String, FileContent.Local> binaries) {
    static final List<String> NAMES = List.of("etcd", "etcdctl", "etcdutl");

    LocalRelease {
        binaries = Map.copyOf(binaries);
    }

    /** Returns the binaries of an archive, extracting them unless they are cached. */
    static LocalRelease of(FileContent.Local archive) throws Failure {
        return of(archive, BinaryVersionCache.cacheDirectory());
    }

    static LocalRelease of(FileContent.Local archive, Path cache) throws Failure {
        Path directory = cache.resolve(archive.sha256());
        try {
            if (!Files.isDirectory(directory)) {
                unpack(archive, cache, directory);
            }
            Map<String, FileContent.Local> binaries = new HashMap<>();
            for (String name : NAMES) {
                Path file = directory.resolve(name);
                if (Files.isRegularFile(file)) {
                    // The unpacked file may have been changed since.
                    binaries.put(name, new FileContent.Local(file, LocalFileDigest.of(file), Files.size(file)));
                }
            }
            return new LocalRelease(binaries);
        } catch (IOException e) {
            throw UserCacheDirectory.unusable(cache, e);
        }
    }

    /** Returns the path to which {@link #of} extracts a binary. */
    static Path place(FileContent.Local archive, String name) {
        return BinaryVersionCache.cacheDirectory().resolve(archive.sha256()).resolve(name);
    }

    private static void unpack(FileContent.Local archive, Path cache, Path directory) throws IOException, Failure {
        Files.createDirectories(cache);
        Path temporary = Files.createTempDirectory(cache, "new-");
        try {
            if (!extract(archive.file(), temporary).contains("etcd")) {
                throw unreadable(archive.file(), "it contains no etcd binary");
            }
            DurableFiles.replace(temporary, directory);
        } catch (FileAlreadyExistsException | DirectoryNotEmptyException _) {
            // Another process extracted the same archive first.
        } finally {
            DirectoryDeleter.delete(temporary);
        }
    }

    private static Set<String> extract(Path archive, Path into) throws Failure {
        try {
            return ReleaseTarReader.extract(archive, Set.copyOf(NAMES), into);
        } catch (IOException e) {
            throw (e instanceof EOFException
                            ? unreadable(archive, "the file is truncated").help("download it again")
                            : unreadable(
                                    archive, Optional.ofNullable(e.getMessage()).orElse("")))
                    .cause(e);
        }
    }

    static Failure unreadable(Path archive, String why) {
        return Failure.of(Failure.Kind.INVALID, archive + " is not an etcd release")
                .why(why)
                .help("use the official etcd-v….tar.gz");
    }
}
