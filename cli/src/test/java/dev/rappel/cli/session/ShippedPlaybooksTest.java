package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ReadOnlyHost;
import dev.rappel.engine.Session;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shipped playbooks for etcd, checked before any member is asked. */
@Tag("full")
final class ShippedPlaybooksTest {
    private static final Path PLAYBOOKS = Path.of("..", "playbooks");

    @TempDir
    private Path directory;

    /** Repeating the options of another command must not send a cluster the other way. */
    @ParameterizedTest
    @CsvSource({
        "etcd-downgrade-3.7-to-3.6.yml, 3.6.14, 3.7.1",
        "etcd-downgrade-3.6-to-3.5.yml, 3.5.33, 3.6.14",
        "etcd-downgrade-3.5-to-3.4.yml, 3.4.45, 3.6.14",
        "etcd-upgrade-3.4-to-3.5.yml, 3.5.37, 3.6.14",
        "etcd-upgrade-3.5-to-3.6.yml, 3.6.17, 3.5.33",
        "etcd-upgrade-3.6-to-3.7.yml, 3.7.4, 3.6.17"
    })
    void each_goes_only_to_the_minor_in_its_name(String playbook, String right, String wrong) throws Exception {
        assertThat(first(playbook, right)).isEqualTo(new PlannedOutcome.Same());
        assertThat(first(playbook, wrong)).isInstanceOf(PlannedOutcome.Blocked.class);
    }

    @Test
    void run_once_is_only_used_deliberately() throws IOException {
        Inventory cluster = InventoryReader.read(
                new SourceText("hosts.ini", "[etcd]\none\ntwo\nthree\n"), new DiagnosticCollector());
        PlaybookContext request = PlaybookContext.of(Modules.installed()).with(cluster);
        try (Stream<Path> files = Files.list(PLAYBOOKS)) {
            List<Path> playbooks =
                    files.filter(f -> f.toString().endsWith(".yml")).toList();
            assertThat(playbooks).hasSizeGreaterThan(5);
            for (Path playbook : playbooks) {
                DiagnosticCollector problems = new DiagnosticCollector();
                new PlaybookReader(request, problems).read(playbook);
                assertThat(problems.sorted())
                        .as(playbook.toString())
                        .noneMatch(d -> d.code() == PlaybookErrorCode.NOT_ONCE);
            }
        }
    }

    /** The planned outcome of the first task with that target, on a machine without etcd. */
    private PlannedOutcome first(String playbook, String target) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), "[etcd]\none\n");
        PlaybookOptions options = PlaybookOptions.of(new InventoryOptions(
                List.of(hosts.toString()),
                List.of("etcd_target=" + target, "etcd_archive=" + hosts),
                Optional.empty()));
        LoadedPlaybooks reading = LoadedPlaybooks.of(List.of(PLAYBOOKS.resolve(playbook)), options);
        Inventory inventory = reading.request().inventory().orElseThrow();
        KnownSecrets secrets = new KnownSecrets();
        ConnectionSettingsByHost connections =
                ConnectionSettingsByHost.of(reading, inventory, secrets, new DiagnosticCollector());
        CallResolver calls = new CallResolver(reading.request().modules(), connections.all(), false, secrets);
        TaskPlan task = new Session(inventory, calls, ReadOnlyHost.everywhere(), 1)
                .plan(reading.playbooks())
                .plays()
                .getFirst()
                .tasks()
                .getFirst();
        return task.hostPlans().getFirst().iterations().getFirst();
    }

    /** A member that joins was never in service, and one that leaves does not come back. */
    @Test
    void every_roll_of_etcd_has_both_hooks() throws IOException {
        Path hook = Files.writeString(directory.resolve("hook.yml"), "- debug: {msg: hello}\n");
        Inventory cluster = InventoryReader.read(
                new SourceText(
                        "hosts.ini",
                        "[etcd]\none\n[etcd:vars]\netcd_before_member=%1$s\netcd_after_member=%1$s\n".formatted(hook)),
                new DiagnosticCollector());
        PlaybookContext request = PlaybookContext.of(Modules.installed()).with(cluster);
        try (Stream<Path> files = Files.list(PLAYBOOKS)) {
            List<Play> rolls = files.filter(
                            file -> file.toString().endsWith(".yml") && !file.endsWith("etcd-replace-member.yml"))
                    .flatMap(file -> new PlaybookReader(request, new DiagnosticCollector()).read(file).stream())
                    .flatMap(playbook -> playbook.plays().stream())
                    .filter(play ->
                            play.pattern().equals("etcd") && play.strategy().rolls())
                    .toList();

            assertThat(rolls)
                    .hasSizeGreaterThan(20)
                    .allSatisfy(play -> assertThat(Hook.values())
                            .as(play.span().at())
                            .allMatch(each -> play.indexesOf(each).size() == 1));
        }
    }
}
