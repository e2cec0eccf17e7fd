package dev.rappel.engine.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

final class SharedTextsTest {
    /** Returns the stored size, having checked that the document is restored. */
    private static int storedSize(JsonNode document) {
        JsonNode packed = document.deepCopy();
        new SharedTexts(_ -> true).pack(packed);
        JsonNode read = JsonMapper.shared().readTree(packed.toString());
        new SharedTexts(_ -> true).unpack(read);
        assertThat(read).isEqualTo(document);
        return packed.toString().length();
    }

    @Test
    void scattered_edits_on_several_hosts_cost_as_much_as_their_diffs() {
        List<String> original =
                IntStream.range(0, 1000).mapToObj(i -> "line ü " + i + "\r\n").toList();
        List<List<String>> hosts = List.of(new ArrayList<>(original), new ArrayList<>(original));
        Random random = new Random(1);
        ArrayNode edits = Codec.JSON.arrayNode();
        for (int i = 0; i < 200; i++) {
            List<String> lines = hosts.get(i % 2);
            ObjectNode edit = edits.addObject().put("before", String.join("", lines));
            lines.add(random.nextInt(lines.size()), "added " + i + "\n");
            lines.remove(random.nextInt(lines.size()));
            edit.put("after", String.join("", lines));
        }
        assertThat(storedSize(edits)).isLessThan(String.join("", original).length() * 2 + 200 * 250);
    }

    @Test
    void texts_of_repeated_and_unterminated_lines_are_restored() {
        Random random = new Random(2);
        List<String> pieces = List.of("\n", "Aa\n", "BB\n", "x".repeat(30), "y".repeat(30) + "\n");
        ArrayNode texts = Codec.JSON.arrayNode();
        for (int i = 0; i < 200; i++) {
            List<String> chosen = random.ints(random.nextInt(80), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .toList();
            texts.addObject().put("text", String.join("", chosen));
        }
        assertThat(storedSize(texts)).isPositive();
    }

    @Test
    void a_mapping_that_looks_like_a_packed_text_stays_a_mapping() {
        assertThat(storedSize(JsonMapper.shared().readTree("""
                {"a": {"$text": ["x"]}, "b": {"$text": {"$text": [[0, 0, 1]], "c": 1}}}"""))).isPositive();
    }

    @Test
    void a_range_of_a_missing_text_is_refused() {
        JsonNode stored = JsonMapper.shared().readTree("{\"a\": {\"$text\": [[0, 0, 1]]}}");
        assertThatIllegalArgumentException().isThrownBy(() -> new SharedTexts(_ -> true).unpack(stored));
    }
}
