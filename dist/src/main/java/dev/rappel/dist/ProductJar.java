package dev.rappel.dist;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;

/**
 * Merges all classes into one jar. Several libraries look up services or missing classes at
 * startup, and the JVM opens every jar for that, which with seventy jars takes a third of a short
 * command's time.
 *
 * <p>From a multi-release jar the classes for this Java version are taken; of duplicate names the
 * first wins, as on a class path. Jar signatures are dropped. So is the security provider list,
 * which would make Java instantiate all of Bouncy Castle's algorithms on any lookup. Native
 * libraries are stored beside the jar, so that they are not unpacked for each command.
 */
final class ProductJar {
    private static final String SERVICES = "META-INF/services/";
    private static final Pattern NATIVE = Pattern.compile("META-INF/native/(lib.*-linux-"
            + (System.getProperty("os.arch").equals("aarch64") ? "aarch_64" : "x86_64")
            + "\\.so)");
    private static final Pattern EXCLUDED = Pattern.compile(
            "META-INF/(MANIFEST\\.MF|native/.*|maven/.*|[^/]*\\.(SF|RSA|DSA|EC)|services/java\\.security\\.Provider)"
                    + "|(.*/)?module-info\\.class");

    private final Path home;
    private final JarOutputStream out;
    private final LocalDateTime time;
    private final Set<String> written = new HashSet<>();
    private final Map<String, Set<String>> services = new TreeMap<>();

    private ProductJar(Path home, JarOutputStream out, Instant time) {
        this.home = home;
        this.out = out;
        // Jar entries hold local times, so the zone is fixed.
        this.time = LocalDateTime.ofInstant(time, ZoneOffset.UTC);
    }

    /**
     * Writes {@code rappel.jar} and the directory {@code native}.
     *
     * @param sources jars and class directories
     */
    static void write(Path home, List<Path> sources, String version, Instant time) throws IOException {
        Files.createDirectories(home.resolve("native"));
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(home.resolve("rappel.jar")));
                JarOutputStream out = new JarOutputStream(file)) {
            // Classes load faster uncompressed, and the packages compress them better together than one by one.
            out.setLevel(Deflater.NO_COMPRESSION);
            ProductJar jar = new ProductJar(home, out, time);
            jar.put(JarFile.MANIFEST_NAME, manifest(version));
            for (Path source : sources) {
                if (Files.isDirectory(source)) {
                    jar.addDirectory(source, time);
                } else {
                    jar.addJar(source);
                }
            }
            for (Map.Entry<String, Set<String>> service : jar.services.entrySet()) {
                String providers = String.join("\n", service.getValue()) + "\n";
                jar.put(service.getKey(), providers.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static byte[] manifest(String version) throws IOException {
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        manifest.write(bytes);
        return bytes.toByteArray();
    }

    private void addDirectory(Path directory, Instant sameTime) throws IOException {
        for (FileTree.Entry entry : FileTree.of(directory, sameTime).entries()) {
            if (!entry.isDirectory() && written.add(entry.name())) {
                put(entry.name(), Files.readAllBytes(entry.file()));
            }
        }
    }

    private void addJar(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
            for (JarEntry entry :
                    jar.versionedStream().filter(e -> !e.isDirectory()).toList()) {
                if (!ThirdPartyNotices.FILE.matcher(entry.getName()).matches()) {
                    add(entry.getName(), content(jar, entry));
                }
            }
        }
    }

    private void add(String name, byte[] content) throws IOException {
        Matcher nativeLibrary = NATIVE.matcher(name);
        if (nativeLibrary.matches()) {
            Files.write(home.resolve("native").resolve(nativeLibrary.group(1)), content);
        } else if (EXCLUDED.matcher(name).matches()) {
            return;
        } else if (name.startsWith(SERVICES)) {
            services.computeIfAbsent(name, _ -> new LinkedHashSet<>())
                    .addAll(new String(content, StandardCharsets.UTF_8).lines().toList());
        } else if (written.add(name)) {
            put(name, content);
        }
    }

    private static byte[] content(JarFile jar, JarEntry entry) throws IOException {
        try (var in = jar.getInputStream(entry)) {
            return in.readAllBytes();
        }
    }

    private void put(String name, byte[] content) throws IOException {
        JarEntry entry = new JarEntry(name);
        entry.setTimeLocal(time);
        out.putNextEntry(entry);
        out.write(
                name.startsWith("dev/rappel/") && name.endsWith(".class")
                        ? CallSiteCompiler.compile(content)
                        : content);
    }
}
