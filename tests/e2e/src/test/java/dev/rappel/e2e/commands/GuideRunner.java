package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.platform.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Follows the code blocks of a guide. A {@code yaml} block is saved under the name in its first line. An {@code sh}
 * block is run, and must succeed unless a comment gives its exit code. A plain block is an excerpt of the preceding
 * block's output.
 */
final class GuideRunner {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");
    private static final Pattern EXIT_CODE = Pattern.compile("# exits with ([0-9]+)");

    private final Path directory;
    private final UnaryOperator<String> adaptCommands;

    /** @param adaptCommands rewrites an {@code sh} block, for example to use the test's own lab */
    GuideRunner(Path directory, UnaryOperator<String> adaptCommands) {
        this.directory = directory;
        this.adaptCommands = adaptCommands;
    }

    static String read(String guide) throws IOException {
        return Files.readString(Path.of("../../docs/guides", guide));
    }

    /** Returns the excerpts in the section with this heading. */
    static String excerpts(String markdown, String heading) {
        String section =
                markdown.substring(markdown.indexOf("\n## " + heading) + 1).split("\n## ", 2)[0];
        return BLOCK.matcher(section)
                .results()
                .filter(block -> block.group(1).isEmpty())
                .map(block -> block.group(2))
                .collect(Collectors.joining());
    }

    /** Fails at the first wrong exit code. Outdated excerpts are reported together, at the end. */
    void follow(String markdown) throws Exception {
        List<MatchResult> blocks = BLOCK.matcher(markdown).results().toList();
        assertThat(blocks).extracting(block -> block.group(1)).contains("sh").isSubsetOf("yaml", "sh", "");

        List<String> missing = new ArrayList<>();
        String output = "";
        for (MatchResult block : blocks) {
            String text = block.group(2);
            switch (block.group(1)) {
                case "yaml" -> Files.writeString(directory.resolve(text.substring(2, text.indexOf('\n'))), text);
                case "sh" -> output = run(text);
                default -> missing.addAll(missingLines(output, text));
            }
        }
        assertThat(missing)
                .as("lines that the guide shows, but its commands did not print")
                .isEmpty();
    }

    private String run(String commands) throws Exception {
        String script = adaptCommands.apply(commands);
        Path bin = Path.of(Launcher.commandLine().getFirst()).getParent();
        LocalCommand.Result result = LocalCommand.of("sh", "-ec", "exec 2>&1\n" + script)
                .in(directory)
                .with("PATH", bin + ":" + System.getenv("PATH"))
                .with("RAPPEL_STATE", directory.resolve("state").toString())
                .within(Duration.ofMinutes(10))
                .run();
        System.out.println(script + result.out());

        Matcher exitCode = EXIT_CODE.matcher(commands);
        assertThat(result.status())
                .as(script + result.out())
                .isEqualTo(exitCode.find() ? Integer.parseInt(exitCode.group(1)) : 0);
        return result.out();
    }

    static List<String> missingLines(String output, String excerpt) {
        return excerpt.lines()
                .filter(line ->
                        !line.isBlank() && !pattern(line).matcher(output).find())
                .toList();
    }

    /** Versions must match. {@code […]} stands for any text; times, counts, host numbers and alignment may differ. */
    private static Pattern pattern(String line) {
        String regex = Pattern.quote(line)
                .replaceAll("[0-9.]+s\\b|(?<![0-9.])[0-9]+(?!\\.?[0-9])", "\\\\E[0-9.ms]+\\\\Q")
                .replaceAll(" {2,}", "\\\\E +\\\\Q")
                .replace("[…]", "\\E.*\\Q");
        return Pattern.compile("(?m)^" + regex + "$");
    }
}
