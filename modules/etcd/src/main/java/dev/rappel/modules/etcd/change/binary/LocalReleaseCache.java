package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.download.DownloadCache;
import java.util.HashMap;
import java.util.Map;

/** The releases used by this command, each extracted and hashed once. */
public final class LocalReleaseCache {
    private final Map<String, LocalRelease> byDigest = new HashMap<>();
    private final ReleaseArchives archives = new ReleaseArchives(DownloadCache.ofThisUser());

    public ReleaseArchives archives() {
        return archives;
    }

    /** Returns the extracted binaries of an archive, by name. */
    public Map<String, FileContent.Local> binaries(FileContent.Local archive) throws Failure {
        return of(archive).binaries();
    }

    /** Returns the binaries of an archive. Concurrent callers wait for the extraction. */
    synchronized LocalRelease of(FileContent.Local archive) throws Failure {
        LocalRelease release = byDigest.get(archive.sha256());
        if (release == null) {
            release = LocalRelease.of(archive);
            byDigest.put(archive.sha256(), release);
        }
        return release;
    }
}
