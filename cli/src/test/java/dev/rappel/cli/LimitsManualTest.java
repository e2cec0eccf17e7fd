package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Holds the manual's table of limits against the constants that enforce them. */
final class LimitsManualTest {
    /** In the order of the table. */
    private static final List<String> CONSTANTS = List.of(
            "engine.text.SourceTextReader.DEFAULT_LIMIT",
            "engine.value.YamlReader.MAX_DEPTH",
            "engine.value.YamlReader.MAX_VALUES",
            "engine.value.YamlScalarRules.MAX_NUMBER_LENGTH",
            "engine.inventory.read.InventoryDraft.MAX_HOSTS",
            "engine.inventory.read.GroupHierarchyBuilder.MAX_DEPTH",
            "engine.inventory.pattern.HostPattern.MAX_LENGTH",
            "engine.playbook.read.IncludeResolver.MAX_TASKS",
            "engine.playbook.read.IncludeResolver.MAX_DEPTH",
            "engine.expr.CelDialect.MAX_LENGTH",
            "engine.expr.CelDialect.MAX_STEPS",
            "engine.template.TemplateParser.MAX_DEPTH",
            "engine.template.TemplateRendering.MAX_ITERATIONS",
            "engine.template.TemplateRendering.MAX_OUTPUT",
            "ansible.playbook.PlaybookState.MAX_TASKS",
            "ansible.jinja.runtime.Budget.MAX_DEPTH",
            "ansible.jinja.runtime.Evaluation.MAX_CALL_DEPTH",
            "ansible.jinja.runtime.Budget.MAX_ITERATIONS",
            "ansible.jinja.runtime.Budget.MAX_SIZE",
            "ansible.jinja.runtime.Py.MAX_INTEGER_BITS",
            "engine.ssh.shell.RemoteShell.MAX_OUTPUT_BYTES",
            "modules.file.path.PathQuery.EDIT_LIMIT",
            "modules.file.SlurpModule.MAX_BYTES",
            "modules.command.LocalScript.MAX_BYTES",
            "modules.net.HttpExchange.MAX_BODY_BYTES",
            "modules.download.DownloadCache.MAX_FILE_BYTES",
            "engine.platform.PemReader.MAX_FILE_BYTES",
            "engine.platform.PemReader.MAX_BUNDLE_BYTES",
            "engine.plan.saved.PlanFile.MAX_BYTES",
            "cli.session.ConnectingCommandOptions.MAX_FORKS",
            "engine.fleet.Shard.MAX_COUNT");

    @Test
    void each_row_has_the_value_of_its_constant() throws Exception {
        List<Long> enforced = new ArrayList<>();
        for (String constant : CONSTANTS) {
            int dot = constant.lastIndexOf('.');
            Field field = Class.forName("dev.rappel." + constant.substring(0, dot))
                    .getDeclaredField(constant.substring(dot + 1));
            field.setAccessible(true);
            enforced.add(field.getLong(null));
        }

        assertThat(Pattern.compile("(?m)\\| ([\\d,]+)( MiB)? \\|$")
                        .matcher(Files.readString(ManualTest.TOP.resolve("docs/reference/limits.md")))
                        .results()
                        .map(row -> Long.parseLong(row.group(1).replace(",", "")) << (row.group(2) == null ? 0 : 20)))
                .containsExactlyElementsOf(enforced);
    }
}
