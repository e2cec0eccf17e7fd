package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.testkit.MemoryHosts;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the plug-in of {@code docs/extending.md} outside the checkout, as that page says, and runs it. */
@Tag("commands")
final class PluginIT {
    private static final Pattern FILE = Pattern.compile("(?s)`([\\w/.]+)`:\n\n```\\w+\n(.*?)```");
    private static final Pattern BUILD = Pattern.compile("(?s)```sh\n(.*?)```");

    /** One node of the cache. Its files are beside it, and the cluster's are one level up. */
    private static final String CACHECTL = """
        #!/bin/sh
        cd "${0%/*}" || exit 1
        case $1 in
        size) cat size ;;
        status) echo "blue $(cat ../down)" ;;
        resize) echo "$2" > size ;;
        esac
        """;

    @TempDir
    private static Path project;

    @TempDir
    private Path site;

    @BeforeAll
    static void buildPlugin() throws Exception {
        String page = Files.readString(Path.of("../../docs/extending.md"));
        for (MatchResult file : FILE.matcher(page).results().toList()) {
            write(project.resolve(file.group(1)), file.group(2));
        }
        String build = BUILD.matcher(page).results().findFirst().orElseThrow().group(1);
        command(project, "sh", "-ec", build).expect();
    }

    @BeforeEach
    void createCluster() throws IOException {
        StringBuilder inventory = new StringBuilder();
        for (String node : List.of("node1", "node2")) {
            Path cachectl = write(site.resolve(node + "/cachectl"), CACHECTL);
            Files.setPosixFilePermissions(cachectl, PosixFilePermissions.fromString("rwx------"));
            write(site.resolve(node + "/size"), "256\n");
            inventory.append(node + " ansible_connection=local cachectl=" + cachectl + "\n");
        }
        write(site.resolve("hosts.ini"), inventory.toString());
        write(site.resolve("down"), "0\n");
        Files.copy(project.resolve("resize.yml"), site.resolve("resize.yml"));
    }

    @Test
    void the_module_runs_under_the_guard_and_is_undone_only_with_it() throws Exception {
        assertThat(rappel("modules").expect().out()).contains("module cache.size", "guard of cache");
        rappel("plan", "resize.yml", "-i", "hosts.ini", "--out", "saved.plan").expect();
        assertRefusedWithoutGuard("run", "saved.plan", "--yes");
        assertSizes("256");

        rappel("run", "saved.plan", "--yes").expect();
        assertSizes("512");

        assertRefusedWithoutGuard("undo", "--yes");
        assertSizes("512");
        rappel("undo", "--yes").expect();
        assertSizes("256");
    }

    @Test
    void a_failed_run_is_not_resumed_without_the_guard() throws Exception {
        write(site.resolve("node2/cachectl"), CACHECTL.replace("resize) ", "resize) [ $2 = 256 ] && "));
        assertThat(rappel("run", "resize.yml", "-i", "hosts.ini", "--yes").run().status())
                .isEqualTo(ROLLED_BACK);
        assertRefusedWithoutGuard("resume", "--yes");
    }

    @Test
    void the_guard_refuses_while_a_node_is_down() throws Exception {
        write(site.resolve("down"), "1\n");
        LocalCommand.Result refused =
                rappel("run", "resize.yml", "-i", "hosts.ini", "--yes").run();
        assertThat(refused.status()).isEqualTo(REFUSED);
        assertThat(refused.out() + refused.err()).contains("another cache node is down");
        assertSizes("256");
    }

    @Test
    void a_class_that_is_missing_only_when_it_is_used_is_blamed_on_the_jar() throws Exception {
        Path plugins = Files.createDirectory(site.resolve("plugins"));
        Path jar = plugins.resolve("partial.jar");
        String incomplete = "cp -R \"$1\" classes && rm classes/cache/*Node.class && jar cf \"$2\" -C classes .";
        command(site, "sh", "-ec", incomplete, "sh", project.resolve("classes").toString(), jar.toString())
                .expect();
        LocalCommand.Result failed = rappel("run", "resize.yml", "-i", "hosts.ini", "--yes")
                .with("RAPPEL_PLUGINS", plugins.toString())
                .run();
        assertThat(failed.ok()).isFalse();
        assertThat(failed.err()).contains("error in the plug-in " + jar.toRealPath());
        assertSizes("256");
    }

    @Test
    void the_test_on_the_page_passes() throws Exception {
        List<String> classPath = new ArrayList<>(List.of("classes"));
        for (Class<?> library : List.of(Module.class, MemoryHosts.class, Test.class)) {
            classPath.add(Path.of(library.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        command(project, "javac", "-cp", String.join(":", classPath), "-d", "classes", "test/cache/CacheTest.java")
                .expect();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {project.resolve("classes").toUri().toURL()},
                getClass().getClassLoader())) {
            Class<?> test = loader.loadClass("cache.CacheTest");
            List<Method> methods = Stream.of(test.getMethods())
                    .filter(method -> method.isAnnotationPresent(Test.class))
                    .toList();
            assertThat(methods).isNotEmpty();
            for (Method method : methods) {
                method.invoke(test.getConstructor().newInstance());
            }
        }
    }

    private void assertRefusedWithoutGuard(String... arguments) throws Failure, InterruptedException {
        LocalCommand.Result refused =
                rappel(arguments).with("RAPPEL_PLUGINS", site.toString()).run();
        assertThat(refused.err())
                .contains("the guard of cache is not installed")
                .doesNotContain("run again");
        assertThat(refused.status()).isEqualTo(REFUSED);
    }

    private void assertSizes(String expected) {
        assertThat(site.resolve("node1/size")).hasContent(expected);
        assertThat(site.resolve("node2/size")).hasContent(expected);
    }

    private LocalCommand rappel(String... arguments) {
        return command(site, Launcher.commandLineLockingItsHome(arguments).toArray(String[]::new))
                .with("RAPPEL_STATE", site.resolve("state").toString());
    }

    /** Runs as a user whose home is the project, with the built command and this JDK on the path. */
    private static LocalCommand command(Path directory, String... arguments) {
        Path bin = Path.of(Launcher.commandLine().getFirst()).getParent();
        return LocalCommand.of(
                        Stream.concat(Stream.of("env"), Stream.of(arguments)).toList())
                .in(directory)
                .with("PATH", bin + ":" + System.getProperty("java.home") + "/bin:" + System.getenv("PATH"))
                .with("HOME", project.toString())
                .with("XDG_CONFIG_HOME", "")
                .with("RAPPEL_PLUGINS", "");
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
