package dev.rappel.dist;

import dev.rappel.engine.platform.DirectoryDeleter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/** A package for Debian and Ubuntu: see deb(5) and deb-control(5). */
final class DebPackage {
    private static final int MODE = 0100644;

    private DebPackage() {}

    static Path write(FileTree image, String version, String machine, Path directory) throws IOException {
        String architecture = machine.equals("aarch64") ? "arm64" : "amd64";

        Path file = directory.resolve("rappel_" + version + "_" + architecture + ".deb");
        Path parts = Files.createTempDirectory(directory, "deb");
        long size = 0;
        for (FileTree.Entry entry : image.entries()) {
            size += entry.isDirectory() ? 0 : Files.size(entry.file());
        }
        Path control = Files.writeString(parts.resolve("control"), """
            Package: rappel
            Version: %s
            Architecture: %s
            Maintainer: %s
            Installed-Size: %d
            Depends: libc6
            Section: admin
            Priority: optional
            Description: %s
             %s
            """.formatted(
                        version,
                        architecture,
                        PackageDescription.MAINTAINER,
                        size / 1024,
                        PackageDescription.SUMMARY,
                        PackageDescription.DESCRIPTION.replace("\n", "\n ")));
        FileTree controlFiles = new FileTree(List.of(new FileTree.Entry("control", control)), image.time());
        try (OutputStream out = Files.newOutputStream(file);
                ArArchiveOutputStream ar = new ArArchiveOutputStream(out)) {
            Path format = Files.write(parts.resolve("debian-binary"), "2.0\n".getBytes(StandardCharsets.US_ASCII));
            for (Path part : List.of(
                    format,
                    TarArchive.write(controlFiles, ".", parts.resolve("control.tar.gz")),
                    TarArchive.write(withDebianZshPath(image), "./usr", parts.resolve("data.tar.gz")))) {
                ar.putArchiveEntry(new ArArchiveEntry(
                        part.getFileName().toString(),
                        Files.size(part),
                        0,
                        0,
                        MODE,
                        image.time().getEpochSecond()));
                Files.copy(part, ar);
                ar.closeArchiveEntry();
            }
        }
        DirectoryDeleter.delete(parts);
        return file;
    }

    /** Moves the zsh completions to the directory in which Debian's zsh looks for them. */
    private static FileTree withDebianZshPath(FileTree image) {
        return new FileTree(
                image.entries().stream()
                        .map(e -> new FileTree.Entry(
                                e.name().replace("share/zsh/site-functions", "share/zsh/vendor-completions"), e.file()))
                        .toList(),
                image.time());
    }
}
