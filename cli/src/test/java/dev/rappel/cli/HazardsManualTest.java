package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.registry.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the table of hazards from their declarations, and compares it with the end of its page. */
final class HazardsManualTest {
    private static final String HEADING = "## The hazards\n";

    @Test
    void the_table_matches_the_declarations() throws IOException {
        Path file = ManualTest.TOP.resolve("docs/reference/hazards.md");
        String written = Files.readString(file);
        StringBuilder page = new StringBuilder(written.substring(0, written.indexOf(HEADING) + HEADING.length()));
        page.append("""

                This table is generated from their declarations.

                | name | harm | raised when | remedy | also accepted by |
                | --- | --- | --- | --- | --- |
                """);
        for (HazardKind kind : Modules.installed().hazards().values()) {
            String harm = kind.harm().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            String waiver = kind.waiver()
                    .map(name -> (kind.needsWaiver() ? "only `" : "`") + name + "`")
                    .orElse("");
            page.append("| `%s` | %s | %s | %s | %s |\n"
                    .formatted(kind.name(), harm, kind.reason(), kind.remedy(), waiver));
        }
        if (Boolean.getBoolean("golden.update")) {
            Path _ = Files.writeString(file, page);
        }
        assertThat(Files.readString(file))
                .as("docs/reference/hazards.md is out of date; -Dgolden.update=true regenerates it")
                .isEqualTo(page.toString());
    }

    @Test
    void every_hazard_that_a_page_accepts_exists() throws IOException {
        Pattern accept = Pattern.compile("--accept ([a-z][a-z0-9]*(?:-[a-z0-9]+)+)");
        Set<String> named = new TreeSet<>();
        for (Path page : ManualTest.pages().toList()) {
            accept.matcher(Files.readString(page)).results().forEach(match -> named.add(match.group(1)));
        }
        assertThat(named).isNotEmpty().isSubsetOf(Modules.installed().hazards().keySet());
    }
}
