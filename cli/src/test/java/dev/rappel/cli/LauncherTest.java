package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The launcher's work before there is a Java. */
@Tag("shell")
final class LauncherTest {
    @Test
    void a_jdk_is_found_without_a_home_directory() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/sh", "-euc", ". ../.mvn/jdk.sh; jdk_find rappel; echo \"$JAVA_HOME\"")
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin");
        String home = System.getProperty("java.home");
        builder.environment().put("JAVA_HOME", home);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(said).isEqualTo(home);
    }
}
