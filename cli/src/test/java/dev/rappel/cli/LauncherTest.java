package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"3.8.7, false", "3.9.11, false", "3.10.3, true", "3.11.0, true", "4.0.0-rc-5, true"})
    void an_older_maven_is_refused(String version, boolean isAccepted) throws Exception {
        String maven = "mvn() { echo 'Apache Maven %s (4234abd)'; }".formatted(version);

        LocalCommand.Result result = LocalCommand.of(
                        "/bin/sh", "-euc", maven + "; . ../.mvn/maven.sh; maven_check mvnw")
                .run();

        assertThat(result.ok()).isEqualTo(isAccepted);
        assertThat(result.err().contains("found: " + version)).isNotEqualTo(isAccepted);
    }
}
