package dev.rappel.cli.rehearse;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.EtcdRollbackAdvisor;
import dev.rappel.rehearsal.Blob;
import dev.rappel.rehearsal.Bundle;
import dev.rappel.rehearsal.CapturedFile;
import dev.rappel.rehearsal.CapturedMember;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** The release that production runs, for a rollback that reinstalls it. */
record CapturedRelease(Bundle bundle, Workspace workspace) {
    private static final Pattern BINARY = Pattern.compile(".*/etcd(ctl|utl)?");

    /** Returns the value for a placeholder in a rollback recipe; empty if the bundle cannot supply it. */
    Optional<String> valueOf(String placeholder) throws Failure, InterruptedException {
        return switch (placeholder) {
            case EtcdRollbackAdvisor.OLD_VERSION ->
                Optional.of(member().service().version());
            case EtcdRollbackAdvisor.OLD_ARCHIVE -> Optional.of(archive().toString());
            default -> Optional.empty();
        };
    }

    /** Packs the captured binaries in the layout of etcd's releases. */
    private Path archive() throws Failure, InterruptedException {
        String architecture = member().host().architecture();
        String name = "etcd-v%s-linux-%s"
                .formatted(
                        member().service().version(),
                        Map.of("x86_64", "amd64", "aarch64", "arm64").getOrDefault(architecture, architecture));
        GzipParameters gzip = new GzipParameters();
        gzip.setCompressionLevel(Deflater.NO_COMPRESSION);
        return workspace.write(workspace.scratch().resolve(name + ".tar.gz"), out -> {
            try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GzipCompressorOutputStream(out, gzip))) {
                for (Map.Entry<String, Blob> binary : binaries().entrySet()) {
                    TarArchiveEntry entry = new TarArchiveEntry(name + "/" + binary.getKey());
                    entry.setMode(0755);
                    entry.setModTime(0);
                    entry.setSize(binary.getValue().size());
                    tar.putArchiveEntry(entry);
                    bundle.copy(binary.getValue(), tar);
                    tar.closeArchiveEntry();
                }
            }
        });
    }

    private SortedMap<String, Blob> binaries() {
        SortedMap<String, Blob> binaries = new TreeMap<>();
        for (CapturedFile file : member().files()) {
            file.content().ifPresent(content -> {
                if (file.path().equals(member().service().binary())) {
                    binaries.put("etcd", content);
                } else if (BINARY.matcher(file.path()).matches()) {
                    binaries.putIfAbsent(file.path().substring(file.path().lastIndexOf('/') + 1), content);
                }
            });
        }
        return binaries;
    }

    private CapturedMember member() {
        return bundle.manifest().members().getFirst();
    }
}
