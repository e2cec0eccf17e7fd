package dev.rappel.dist;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes a directory with the licence and notices of each shipped library, and an index of them all.
 *
 * <p>A library's files are those in its jar, and those that {@code dist/src/main/legal} has for its Maven group. The
 * Apache License has the same text for everybody, so declaring it in the POM is enough.
 */
final class ThirdPartyNotices {
    /** The names of licence and notice files in a jar. */
    static final Pattern FILE = Pattern.compile("(?!.*\\.class$)(?:META-INF/(?:.*/)?)?[^/]*(?:NOTICE|LICENSE)[^/]*");

    private static final Pattern APACHE_2 = Pattern.compile("(?i).*\\bApache\\b\\D*2(\\.0)?");

    private ThirdPartyNotices() {}

    /**
     * @param libraries jars in a Maven repository
     * @param supplements the texts that jars lack
     * @throws IllegalStateException if a library declares no licence, or its licence text is missing
     */
    static void write(List<Path> libraries, Path supplements, Path legal) throws IOException {
        Set<String> index = new TreeSet<>();
        List<String> gaps = new ArrayList<>();
        for (Path jar : libraries) {
            LibraryPom pom = LibraryPom.beside(jar);
            Path directory = Files.createDirectories(legal.resolve(pom.group() + "." + pom.artifact()));
            extract(jar, directory);
            if (Files.isDirectory(supplements.resolve(pom.group()))) {
                FileTree.copy(supplements.resolve(pom.group()), directory);
            }
            if (!hasLicence(directory) && pom.licences().stream().anyMatch(APACHE_2.asMatchPredicate())) {
                Files.copy(supplements.resolve("Apache-2.0"), directory.resolve("LICENSE"));
            }
            String entry = "%s:%s:%s  %s"
                    .formatted(pom.group(), pom.artifact(), pom.version(), String.join(" or ", pom.licences()));
            index.add(entry);
            if (pom.licences().isEmpty() || !hasLicence(directory)) {
                gaps.add(entry);
            }
        }
        if (!gaps.isEmpty()) {
            throw new IllegalStateException("no declared licence, or no LICENSE in the jar or in %s/GROUP:\n%s"
                    .formatted(supplements, String.join("\n", gaps)));
        }
        Files.writeString(legal.resolve("THIRD-PARTY-NOTICES.txt"), """
            Rappel includes the libraries below. The directory GROUP.ARTIFACT has the licence and notices of each, and
            Maven Central has its source code. The notices of the Java runtime are in ../runtime/legal.

            """ + String.join("\n", index) + "\n");
    }

    private static void extract(Path jar, Path directory) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream()
                    .filter(e -> FILE.matcher(e.getName()).matches())
                    .toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    Files.copy(
                            in,
                            directory.resolve(
                                    entry.getName().replace("META-INF/", "").replace('/', '-')));
                }
            }
        }
    }

    private static boolean hasLicence(Path directory) throws IOException {
        try (var files = Files.newDirectoryStream(directory, "LICENSE*")) {
            return files.iterator().hasNext();
        }
    }
}
