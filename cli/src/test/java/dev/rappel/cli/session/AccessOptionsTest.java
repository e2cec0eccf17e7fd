package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.saved.PlanFile;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class AccessOptionsTest {
    @TempDir
    private Path directory;

    private static PlaybookOptions parse(String... arguments) {
        return CommandLine.populateCommand(new PlaybookOptions(), arguments);
    }

    @Test
    void every_alias_in_the_inventory_overrides_the_login_options() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), """
                a
                b ansible_user=own ansible_private_key_file=/own
                c ansible_ssh_user=own ansible_ssh_private_key_file=/own
                """);
        Path site = Files.writeString(directory.resolve("site.yml"), "- hosts: all\n  tasks:\n    - facts: {}\n");
        LoadedPlaybooks loaded = LoadedPlaybooks.of(
                List.of(site), parse("-i", hosts.toString(), "-u", "given", "--private-key", "/given"));
        Map<String, ConnectionSettings> settings = ConnectionSettingsByHost.of(
                        loaded,
                        loaded.request().inventory().orElseThrow(),
                        new KnownSecrets(),
                        new DiagnosticCollector())
                .all();
        assertThat(settings.values())
                .map(host -> host.user().orElseThrow() + " " + host.keyFile().orElseThrow())
                .containsExactly("given /given", "own /own", "own /own");
    }

    @Test
    void a_saved_plan_whose_limit_was_masked_is_refused() {
        PlanRequest request = parse("-l", "all:!" + SecretMasker.MASK + "1").toRequest(List.of(), false);
        SavedPlan saved = new SavedPlan(directory, new Plan("7K3", Instant.EPOCH, request, List.of(), List.of()));
        assertThatThrownBy(() -> saved.options(parse(), new KnownSecrets()))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.REFUSED));
    }

    @Test
    void saved_plans_and_next_commands_repeat_the_options() throws Exception {
        PlaybookOptions given = parse(
                "-u", "ops", "--vault-pass-file", "/a@b", "--vault-id", "prod@/dev/fd/63", "--script-timeout", "5m");
        Path file = directory.resolve("plan.json");
        PlanFile.write(
                new Plan("7K3", Instant.EPOCH, given.toRequest(List.of(), false), List.of(), List.of()),
                file,
                new KnownSecrets());
        SavedPlan saved = SavedPlan.among(List.of(file)).orElseThrow();

        assertThat(String.join(
                        " ",
                        new NextCommands(saved.plan(), new KnownSecrets())
                                .plan()
                                .arguments()))
                .isEqualTo("plan -u ops --vault-id prod@prompt --vault-id default@/a@b --script-timeout 5m");
        assertThat(saved.options(parse(), new KnownSecrets()).toRequest(List.of(), false))
                .isEqualTo(saved.plan().request());
        assertThat(saved.options(parse("--vault-id", "/moved"), new KnownSecrets())
                        .toRequest(List.of(), false)
                        .arguments())
                .containsExactly("-u", "ops", "--vault-id", "/moved", "--script-timeout", "5m");
    }
}
