package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rappel.lab.LabFault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Links and commands of the manual: of the README, the pages below docs, and the comments in what
 * is shipped to be read and changed.
 */
final class ManualTest {
    static final Path TOP = Path.of("..");
    private static final Pattern LINK = Pattern.compile("(?:\\]\\(|<img src=\")([^)\\s\"]+)[)\"]");

    /** Lines that are set apart, and what stands between backticks. */
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$|^(?: {4}|#  +)\\S[^\\n]*$|`[^`\\n]+`");

    private static final Pattern COMMAND =
            Pattern.compile("(?:^|[`&] ?|\\s)(?:\\./)?rappel ((?:lab |inventory )?[a-z][^`#|&>\\n]*)");
    private static final Pattern SCRIPT = Pattern.compile("(\\./[a-z.]+|tests/bench/[a-z]+\\.sh)(?: ([a-z]+)\\b)?");

    /** A page of the manual, as a message or a comment names it. URLs of other projects' pages do not match. */
    private static final Pattern NAMED_PAGE = Pattern.compile("(?<![\\w/.-])docs/[\\w/-]+\\.md(?:#[\\w-]+)?");

    private static final Set<String> GENERATED_PAGES = Set.of("modules.md", "ansible-modules.md");

    static Stream<Path> pages() throws IOException {
        return Stream.concat(
                Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md").map(TOP::resolve), files("docs", ".md"));
    }

    static Stream<Path> writtenPages() throws IOException {
        return pages().filter(
                        page -> !GENERATED_PAGES.contains(page.getFileName().toString()));
    }

    static Stream<Path> commented() throws IOException {
        return Stream.of(pages(), files("playbooks", ".yml"), files("inventories", ""))
                .flatMap(files -> files);
    }

    /** The files below a folder of the project. */
    static Stream<Path> files(String directory, String end) throws IOException {
        try (Stream<Path> files = Files.walk(TOP.resolve(directory))) {
            return files
                    .filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(end))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void every_link_leads_somewhere(Path page) throws IOException {
        for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
            String target = link.group(1);
            if (target.startsWith("http")) {
                continue;
            }
            assertResolves(
                    target.startsWith("#") ? page.getFileName() + target : target, page.resolveSibling(""), page);
        }
    }

    @Test
    void every_page_that_the_product_names_exists() throws IOException {
        int named = 0;
        for (Path file : productFiles()) {
            // Some resources are binary, and every byte is valid in this charset.
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            for (MatchResult link : NAMED_PAGE.matcher(text).results().toList()) {
                assertResolves(link.group(), TOP, file);
                named++;
            }
        }
        assertThat(named).isPositive();
    }

    /** Returns the bundled playbooks and inventories, and the main sources and resources of every Maven module. */
    private static List<Path> productFiles() throws IOException {
        List<Path> found = new ArrayList<>();
        found.addAll(files("playbooks", "").toList());
        found.addAll(files("inventories", "").toList());
        for (String parent : List.of(".", "modules")) {
            try (Stream<Path> modules = Files.list(TOP.resolve(parent))) {
                for (Path module : modules.toList()) {
                    if (Files.isDirectory(module.resolve("src/main"))) {
                        found.addAll(files(parent + "/" + module.getFileName() + "/src/main", "")
                                .toList());
                    }
                }
            }
        }
        return found;
    }

    private static void assertResolves(String link, Path directory, Path source) throws IOException {
        String[] parts = link.split("#", 2);
        Path file = directory.resolve(parts[0]);
        assertThat(file).as("%s in %s", link, source).exists();
        if (parts.length == 2) {
            assertThat(anchors(file)).as("%s in %s", link, source).contains(parts[1]);
        }
    }

    @Test
    void the_index_lists_every_page() throws IOException {
        Path index = TOP.resolve("docs/README.md");
        assertThat(LINK.matcher(Files.readString(index)).results().map(link -> index.resolveSibling(link.group(1))))
                .containsAll(
                        files("docs", ".md").filter(page -> !page.equals(index)).toList());
    }

    /** Headings as GitHub makes links of them. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readString(page)
                .replaceAll("(?ms)^```.*?^```$", "")
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9 _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("commented")
    void every_command_is_understood(Path page) throws IOException {
        for (MatchResult found : inCode(COMMAND, page)) {
            String[] words = Arrays.stream(found.group(1)
                            .replaceAll("'[^']*'", "quoted")
                            // The directories of the examples do not exist here.
                            .replaceAll("--chdir /\\S*", "--chdir .")
                            .strip()
                            .split("\\s+"))
                    .filter(word -> !word.matches("…|\\.\\.\\.|or"))
                    .map(word -> word.replaceAll("[\\[\\]]", ""))
                    .toArray(String[]::new);
            assertThatCode(() -> parse(words))
                    .as("%s in %s", String.join(" ", words), page)
                    .doesNotThrowAnyException();
        }
    }

    private static List<MatchResult> inCode(Pattern wanted, Path page) throws IOException {
        return CODE.matcher(Files.readString(page))
                .results()
                .flatMap(code -> wanted.matcher(code.group()).results())
                .toList();
    }

    /** A sentence may name an option without the playbook that the command also needs. */
    private static void parse(String... words) throws Exception {
        CommandLine.ParseResult parsed;
        try {
            parsed = Main.commandLine(words).parseArgs(words);
        } catch (CommandLine.MissingParameterException inProse) {
            assertThat(inProse.getMissing()).isNotEmpty();
            return;
        }
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        if (parsed.commandSpec().name().equals("fault")) {
            String fault = parsed.matchedPositionalValue(1, "FAULT");
            if (!fault.equals("FAULT")) {
                LabFault.of(fault, Optional.ofNullable(parsed.matchedPositionalValue(2, null)));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void every_script_is_there_and_knows_its_word(Path page) throws IOException {
        for (MatchResult found : inCode(SCRIPT, page)) {
            Path script = TOP.resolve(found.group(1));
            assertThat(script).as("%s in %s", found.group(), page).isExecutable();
            if (found.group(2) != null && script.endsWith("run.sh")) {
                assertThat(files("tests/bench", ".sh"))
                        .as("%s in %s", found.group(), page)
                        .anySatisfy(file -> assertThat(file).content().contains("scenario_" + found.group(2) + "()"));
            }
        }
    }
}
