package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Searches the sources for code that takes a script's failure for an answer. */
final class ScriptStatusTest {
    private static final Pattern LITERAL = Pattern.compile("\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'[()\"]'");
    private static final Pattern RUN = Pattern.compile("(?:(\\w+) =\\s+[\\w.()]+\\s*)?\\.run\\(");
    private static final Pattern CHAINED = Pattern.compile("\\s*\\.(out|lines|ok)\\(\\)");

    @Test
    void no_code_discards_the_status_of_a_script() throws IOException {
        List<String> offenders = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (discardsStatus(Files.readString(file))) {
                    offenders.add(file.getFileName().toString());
                }
            }
        }
        assertThat(offenders).as("use SafetyQuery, or BestEffortQuery for logs").isEmpty();
    }

    @Test
    void finds_chained_calls_and_unchecked_variables() {
        assertThat(discardsStatus("host.run(of(\")\"))\n.out();")).isTrue();
        assertThat(discardsStatus("return host.run(s).ok();")).isTrue();
        assertThat(discardsStatus("var r = host.run(s); r.lines();")).isTrue();
        assertThat(discardsStatus("var r = host.run(s); if (r.ok()) r.out();")).isFalse();
    }

    private static boolean discardsStatus(String source) {
        if (!source.contains(".run(")) {
            return false;
        }
        String code = LITERAL.matcher(source).replaceAll("");
        Matcher run = RUN.matcher(code);
        while (run.find()) {
            int end = run.end();
            for (int depth = 1; depth > 0 && end < code.length(); end++) {
                depth += code.charAt(end) == '(' ? 1 : code.charAt(end) == ')' ? -1 : 0;
            }
            String restOfMethod = code.substring(end).split("\n {4}}", 2)[0];
            String variable = run.group(1);
            if (CHAINED.matcher(restOfMethod).lookingAt()
                    || (variable != null
                            && calls(restOfMethod, variable, "out|lines")
                            && !calls(restOfMethod, variable, "ok|status"))) {
                return true;
            }
        }
        return false;
    }

    private static boolean calls(String code, String variable, String methods) {
        return Pattern.compile("\\b" + variable + "\\s*\\.(" + methods + ")\\(")
                .matcher(code)
                .find();
    }
}
