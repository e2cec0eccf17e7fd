package dev.rappel.dist;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The base layer of the container image: the few programs and libraries that Rappel needs, copied from the build
 * machine with their licences. No base image is pulled, so the build needs no registry.
 */
final class ContainerBase {
    static final String USER = "65532:65532";
    static final String HOME = "/home/rappel";

    /** The launcher needs the first two. Rappel runs {@code ssh -G} to read an SSH configuration. */
    private static final List<String> PROGRAMS = List.of("/bin/sh", "/usr/bin/readlink", "/usr/bin/ssh");

    private static final Path LOCALE = Path.of("/usr/lib/locale/C.utf8");
    private static final Pattern LIBRARY = Pattern.compile("(?m)^\\s(?:\\S+ => )?(/\\S+) \\(0x");

    private ContainerBase() {}

    /** @param product the installed files, whose libraries are left where they are */
    static void write(Path root, Path product) throws IOException, Failure, InterruptedException {
        Set<String> files = new TreeSet<>();
        PROGRAMS.stream().filter(program -> Files.exists(Path.of(program))).forEach(files::add);
        List<String> ldd = new ArrayList<>(List.of("ldd"));
        ldd.addAll(files);
        try (Stream<Path> all = Files.walk(product)) {
            // The desktop libraries of the runtime are never loaded.
            all.filter(file -> file.getFileName()
                            .toString()
                            .matches("java|jspawnhelper|lib(jvm|jimage|zip|net|nio|.*-linux-.*)\\.so"))
                    .filter(Files::isRegularFile)
                    .forEach(file -> ldd.add(file.toString()));
        }
        LIBRARY.matcher(LocalCommand.of(ldd).run().out())
                .results()
                .map(library -> library.group(1))
                .filter(library -> !Path.of(library).startsWith(product))
                .forEach(files::add);
        for (String file : files) {
            FileTree.copy(Path.of(file).toRealPath(), root.resolve(file.substring(1)));
        }
        if (Files.isDirectory(LOCALE)) {
            FileTree.copy(LOCALE, root.resolve(LOCALE.getRoot().relativize(LOCALE)));
        }
        copyLicences(files, root);
        Files.createDirectories(root.resolve(HOME.substring(1)));
        Path etc = Files.createDirectories(root.resolve("etc"));
        Files.writeString(
                etc.resolve("passwd"), "root:x:0:0::/:/bin/sh\nrappel:x:" + USER + "::" + HOME + ":/bin/sh\n");
        Files.writeString(etc.resolve("nsswitch.conf"), "passwd: files\nhosts: files dns\n");
    }

    private static void copyLicences(Set<String> files, Path root) throws IOException, Failure, InterruptedException {
        if (!Files.isExecutable(Path.of("/usr/bin/dpkg-query"))) {
            return;
        }
        List<String> query = new ArrayList<>(List.of("dpkg-query", "--search"));
        // By the end of the path, because a package may list a file in /usr/lib under /lib.
        files.forEach(file -> query.add("*" + file.replaceFirst("^/usr/", "/")));
        for (String name : LocalCommand.of(query)
                .run()
                .out()
                .lines()
                .map(line -> line.split("[:, ]", 2)[0])
                .distinct()
                .toList()) {
            Path licence = Path.of("/usr/share/doc", name, "copyright");
            if (Files.isRegularFile(licence)) {
                FileTree.copy(
                        licence.toRealPath(), root.resolve(licence.getRoot().relativize(licence)));
            }
        }
    }
}
