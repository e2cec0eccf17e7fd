package dev.rappel.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.secret.KnownSecrets;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;

final class SafeWriterTest {
    private final StringWriter text = new StringWriter();
    private final KnownSecrets secrets = new KnownSecrets();
    private final SafeWriter out = SafeWriter.of(new PrintWriter(text)).hiding(secrets);

    @Test
    void a_line_stays_one_line_and_moves_no_cursor() {
        out.println("name\nDone.\r\033[2J\u202e");

        assertThat(text).hasToString("name\\nDone.\\r\\u{001B}[2J\\u{202E}\n");
    }

    @Test
    void every_way_to_print_masks_a_secret_that_is_learned_later() {
        secrets.add("hunter2");

        out.printf("%s%n", "hunter2");
        out.append("hunter2").println(List.of("hunter2"));
        new IllegalStateException("hunter2").printStackTrace(out);
        out.replaceLine("hunter2");

        assertThat(text.toString()).contains("IllegalStateException: ••••••").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at postgres://shop:p@ss@db/shop now | at postgres://••••••@db/shop now
            redis://:pw@cache                   | redis://••••••@cache
            jdbc:mysql://db/x?password=abc      | jdbc:mysql://db/x?••••••
            ssh://git@example.org/repository    | ssh://git@example.org/repository
            https://$USER:$TOKEN@example.org    | https://$USER:$TOKEN@example.org
            http://a:2379,http://b:2379 me@x    | http://a:2379,http://b:2379 me@x
            """)
    void the_credentials_of_a_url_are_masked(String line, String printed) {
        out.println(line);

        assertThat(text).hasToString(printed + "\n");
    }

    @Test
    void json_keeps_its_keys_numbers_and_constants() {
        secrets.add("changed");
        secrets.add("7355");

        out.json(JsonNodeFactory.instance
                .objectNode()
                .put("changed", 7355)
                .put("end", "changed")
                .put("text", "pin 7355\u009b"));

        assertThat(text).hasToString("{\"changed\":7355,\"end\":\"changed\",\"text\":\"pin ••••••\\u009b\"}\n");
    }
}
