package dev.rappel.engine;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The directions in which the packages may depend on each other. */
@AnalyzeClasses(packages = "dev.rappel.engine", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class EngineArchitectureTest {
    @ArchTest
    static final ArchRule packages_depend_only_on_lower_layers = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .withOptionalLayers(true)
            .layer("text")
            .definedBy("dev.rappel.engine.text..")
            .layer("secret")
            .definedBy("dev.rappel.engine.secret..")
            .layer("value")
            .definedBy("dev.rappel.engine.value..")
            .layer("json")
            .definedBy("dev.rappel.engine.json..")
            .layer("expr")
            .definedBy("dev.rappel.engine.expr..")
            .layer("template")
            .definedBy("dev.rappel.engine.template..")
            .layer("inventory")
            .definedBy("dev.rappel.engine.inventory..")
            .layer("playbook")
            .definedBy("dev.rappel.engine.playbook..")
            .layer("module")
            .definedBy("dev.rappel.engine.module..")
            .layer("platform")
            .definedBy("dev.rappel.engine.platform..")
            .layer("download")
            .definedBy("dev.rappel.engine.download..")
            .layer("settings")
            .definedBy("dev.rappel.engine.settings..")
            .layer("host")
            .definedBy("dev.rappel.engine.host..")
            .layer("command")
            .definedBy("dev.rappel.engine.command..")
            .layer("registry")
            .definedBy("dev.rappel.engine.registry..")
            .layer("ledger")
            .definedBy("dev.rappel.engine.ledger..")
            .layer("plan")
            .definedBy("dev.rappel.engine.plan..")
            .layer("undo")
            .definedBy("dev.rappel.engine.undo..")
            .layer("event")
            .definedBy("dev.rappel.engine.event..")
            .layer("journal")
            .definedBy("dev.rappel.engine.journal..")
            .layer("run")
            .definedBy("dev.rappel.engine.run..")
            .layer("fleet")
            .definedBy("dev.rappel.engine.fleet..")
            .layer("ssh")
            .definedBy("dev.rappel.engine.ssh..")
            .layer("report")
            .definedBy("dev.rappel.engine.report..")
            .whereLayer("text")
            .mayNotAccessAnyLayer()
            .whereLayer("secret")
            .mayOnlyAccessLayers("platform", "text")
            .whereLayer("value")
            .mayOnlyAccessLayers("secret", "text")
            .whereLayer("json")
            .mayOnlyAccessLayers("secret", "value", "text")
            .whereLayer("expr")
            .mayOnlyAccessLayers("value", "text")
            .whereLayer("template")
            .mayOnlyAccessLayers("value", "text")
            .whereLayer("inventory")
            .mayOnlyAccessLayers("value", "text")
            .whereLayer("module")
            .mayOnlyAccessLayers("platform", "value", "text")
            .whereLayer("platform")
            .mayOnlyAccessLayers("text")
            .whereLayer("download")
            .mayOnlyAccessLayers("platform", "value", "text")
            .whereLayer("settings")
            .mayOnlyAccessLayers("module", "value")
            .whereLayer("host")
            .mayOnlyAccessLayers("module", "platform", "settings", "value", "text")
            .whereLayer("command")
            .mayOnlyAccessLayers("module", "text")
            .whereLayer("registry")
            .mayOnlyAccessLayers("module", "settings", "value", "text")
            .whereLayer("playbook")
            .mayOnlyAccessLayers(
                    "command", "registry", "expr", "template", "inventory", "module", "secret", "value", "text")
            .whereLayer("ledger")
            .mayOnlyAccessLayers("command", "host", "module", "secret", "value", "text")
            .whereLayer("plan")
            .mayOnlyAccessLayers(
                    "command",
                    "host",
                    "platform",
                    "registry",
                    "settings",
                    "ledger",
                    "playbook",
                    "module",
                    "inventory",
                    "expr",
                    "template",
                    "secret",
                    "json",
                    "value",
                    "text")
            .whereLayer("undo")
            .mayOnlyAccessLayers(
                    "command", "host", "ledger", "plan", "playbook", "module", "inventory", "secret", "value", "text")
            .whereLayer("event")
            .mayOnlyAccessLayers("host", "ledger", "plan", "module", "value", "text")
            .whereLayer("journal")
            .mayOnlyAccessLayers(
                    "host", "platform", "ledger", "plan", "event", "module", "json", "secret", "value", "text")
            .whereLayer("run")
            .mayOnlyAccessLayers(
                    "command",
                    "host",
                    "platform",
                    "registry",
                    "settings",
                    "ledger",
                    "plan",
                    "undo",
                    "journal",
                    "event",
                    "playbook",
                    "module",
                    "inventory",
                    "expr",
                    "template",
                    "secret",
                    "json",
                    "value",
                    "text")
            .whereLayer("fleet")
            .mayOnlyAccessLayers(
                    "command",
                    "host",
                    "platform",
                    "ledger",
                    "run",
                    "journal",
                    "event",
                    "plan",
                    "playbook",
                    "module",
                    "inventory",
                    "secret",
                    "json",
                    "value",
                    "text")
            .whereLayer("ssh")
            .mayOnlyAccessLayers("host", "inventory", "platform", "module", "value", "text")
            .whereLayer("report")
            .mayOnlyAccessLayers(
                    "ledger",
                    "fleet",
                    "journal",
                    "event",
                    "plan",
                    "module",
                    "inventory",
                    "secret",
                    "json",
                    "value",
                    "text");

    @ArchTest
    static final ArchRule packages_are_free_of_cycles =
            slices().matching("dev.rappel.engine.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule subpackages_are_free_of_cycles =
            slices().matching("dev.rappel.engine.(**)").should().beFreeOfCycles();

    @Test
    void the_engine_knows_nothing_of_etcd() throws IOException {
        List<Path> sources;
        try (var files = Files.walk(Path.of("src/main"))) {
            sources = files.filter(Files::isRegularFile).toList();
        }
        assertThat(sources).isNotEmpty();
        for (Path source : sources) {
            assertThat(Files.readString(source)).as(source.toString()).doesNotContainIgnoringCase("etcd");
        }
    }
}
