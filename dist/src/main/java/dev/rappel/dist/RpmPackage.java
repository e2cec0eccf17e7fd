package dev.rappel.dist;

import java.io.IOException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.eclipse.packager.rpm.RpmTag;
import org.eclipse.packager.rpm.RpmVersion;
import org.eclipse.packager.rpm.build.BuilderContext;
import org.eclipse.packager.rpm.build.BuilderOptions;
import org.eclipse.packager.rpm.build.RpmBuilder;

/** A package for Red Hat and SUSE systems. */
final class RpmPackage {
    private RpmPackage() {}

    static Path write(FileTree image, String version, String release, String machine, Path directory)
            throws IOException {
        RpmVersion rpm = new RpmVersion(version, release);
        Path file = directory.resolve(String.format(Locale.ROOT, "rappel-%s.%s.rpm", rpm, machine));
        BuilderOptions options = new BuilderOptions();
        options.setOpenOptions(new OpenOption[] {StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE});
        // The library's gzip level, 9, takes several times as long to save 1 %.
        options.setPayloadFlags("6");
        try (RpmBuilder builder = new RpmBuilder("rappel", rpm, machine, file, options)) {
            RpmBuilder.PackageInformation information = builder.getInformation();
            information.setSummary(PackageDescription.SUMMARY);
            information.setDescription(PackageDescription.DESCRIPTION);
            information.setPackager(PackageDescription.MAINTAINER);
            information.setVendor("Rappel");
            information.setBuildHost("localhost");
            information.setLicense("see /usr/lib/rappel/legal and /usr/lib/rappel/runtime/legal");
            builder.setHeaderCustomizer(header ->
                    header.putInt(RpmTag.BUILDTIME, Math.toIntExact(image.time().getEpochSecond())));
            BuilderContext files = builder.newContext();
            for (FileTree.Entry entry : image.entries()) {
                String path = "/usr/" + entry.name();
                if (!entry.isDirectory()) {
                    files.addFile(path, entry.file(), info -> describe(info, entry, image));
                } else if (path.matches("/usr/(lib|share)/rappel(/.*)?")) {
                    // The other directories belong to system packages.
                    files.addDirectory(path, info -> describe(info, entry, image));
                }
            }
            builder.build();
        }
        return file;
    }

    private static void describe(
            org.eclipse.packager.rpm.build.FileInformation info, FileTree.Entry entry, FileTree image) {
        info.setMode((short) entry.mode());
        info.setTimestamp(image.time());
        info.setUser("root");
        info.setGroup("root");
    }
}
