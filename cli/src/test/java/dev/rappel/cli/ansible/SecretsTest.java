package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class SecretsTest {
    private static final Path DIRECTORY = LocalRuns.CORPUS.resolve("secrets");

    @Test
    void vault_and_no_log_secrets_reach_the_host_and_nothing_else(@TempDir Path home, @TempDir Path out)
            throws Exception {
        String password = "--vault-password-file=" + DIRECTORY.resolve("password.txt");
        Path site = DIRECTORY.resolve("site.yml");
        Path plan = home.resolve("plan.json");
        List<String> texts = new ArrayList<>();

        texts.add(LocalRuns.playbook(home, "plan", site, password, "-v", "-e", "out=" + out, "--out", plan.toString())
                .expect(0)
                .text());
        LocalRuns.Outcome run = LocalRuns.playbook(home, "run", site, password, "-v", "-y", "-e", "out=" + out);
        texts.add(run.text());
        texts.add(LocalRuns.rappel(
                        home, "report", "--out", home.resolve("report.html").toString())
                .expect(0)
                .text());
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.add(Files.readString(file));
            }
        }

        assertThat(home.resolve("report.html")).content().contains("no_log");
        assertThat(run.text()).contains("hidden by `no_log`");
        assertThat(Files.readString(out.resolve("log")))
                .contains("hush-account", "hush-argument hush-environment", "hush-output", "hush-item-2")
                .endsWith("hush-included-item\n");
        assertThat(texts)
                .anyMatch(text -> text.contains("\"run_ended\""))
                .anyMatch(text -> text.contains("rappel-plan"));
        assertThat(texts.stream()
                        .flatMap(String::lines)
                        .filter(line -> line.toLowerCase(Locale.ROOT).contains("hush")))
                .isEmpty();
    }
}
