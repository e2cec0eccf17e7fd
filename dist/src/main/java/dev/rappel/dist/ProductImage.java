package dev.rappel.dist;

import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * The installed files, laid out as under {@code /usr}: the launcher in {@code bin}, the jar and
 * runtime in {@code lib/rappel}, the manual and completions in {@code share}.
 */
final class ProductImage {
    /** The output of {@code jdeps --print-module-deps} for the jar, plus the zip file system. */
    private static final String MODULES = "java.base,java.compiler,java.management,java.naming,java.net.http,"
            + "java.security.jgss,java.sql,java.xml,jdk.httpserver,jdk.jfr,jdk.management,jdk.net,"
            + "jdk.unsupported,jdk.zipfs";

    private final Path project;
    private final Path target;
    private final Path cli;
    private final Path root;
    private final Path home;

    /**
     * @param output each module's output directory, such as {@code target}
     * @param root an empty directory for the image
     */
    ProductImage(Path project, String output, Path root) {
        this.project = project;
        this.target = project.resolve("dist").resolve(output);
        this.cli = project.resolve("cli").resolve(output);
        this.root = root;
        this.home = root.resolve("lib/rappel");
    }

    void build(String version, Instant time) throws IOException, Failure, InterruptedException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        FileTree.copy(project.resolve("dist/src/main/launcher/rappel"), root.resolve("bin/rappel"));
        FileTree.copy(project.resolve("playbooks"), home.resolve("playbooks"));
        FileTree.copy(project.resolve("inventories"), home.resolve("inventories"));
        List<Path> dependencies = Stream.of(Files.readString(cli.resolve("libraries.classpath"))
                        .strip()
                        .split(":", -1))
                .map(Path::of)
                .toList();
        List<Path> libraries = dependencies.stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("rappel-"))
                .toList();
        ThirdPartyNotices.write(libraries, project.resolve("dist/src/main/legal"), home.resolve("legal"));
        List<Path> jars = new ArrayList<>(List.of(recompilePicocli(), cli.resolve("rappel-cli-" + version + ".jar")));
        jars.addAll(dependencies);
        ProductJar.write(home, jars, version + commit(), time);
        run(
                "jlink",
                "--add-modules",
                MODULES,
                "--strip-debug",
                "--no-header-files",
                "--no-man-pages",
                "--output",
                home.resolve("runtime").toString());
        Documentation.write(project, root.resolve("share"));
        // The AOT caches record the jar's timestamp, so they are created last.
        setTimes(time);
        StartupTraining.run(project.resolve("dist/src/main/training"), root);
        setTimes(time);
    }

    /** Returns a directory with the classes of picocli, because the AOT cache skips its old class files. */
    private Path recompilePicocli() throws IOException {
        Path classes = target.resolve("picocli-classes");
        DirectoryDeleter.delete(classes);
        List<String> arguments = new ArrayList<>(List.of("-nowarn", "-proc:none", "-d", classes.toString()));
        try (Stream<Path> sources = Files.list(target.resolve("picocli/picocli"))) {
            sources.map(Path::toString).sorted().forEach(arguments::add);
        }
        run("javac", arguments.toArray(String[]::new));
        return classes;
    }

    /** The suffix of the version that names the commit; empty outside a Git checkout. */
    private String commit() throws InterruptedException {
        try {
            LocalCommand.Result described = LocalCommand.of("git", "describe", "--always", "--dirty", "--exclude=*")
                    .in(project)
                    .run();
            return described.ok() ? " (commit " + described.out().strip() + ")" : "";
        } catch (Failure gitIsMissing) {
            return "";
        }
    }

    private void setTimes(Instant time) throws IOException {
        for (FileTree.Entry entry : FileTree.of(root, time).entries()) {
            Files.setLastModifiedTime(entry.file(), FileTime.from(time));
        }
    }

    private static void run(String tool, String... arguments) {
        int code = ToolProvider.findFirst(tool)
                .orElseThrow(() -> new IllegalStateException("this JDK has no " + tool))
                .run(System.out, System.err, arguments);
        if (code != 0) {
            throw new IllegalStateException(tool + " failed with " + code);
        }
    }
}
