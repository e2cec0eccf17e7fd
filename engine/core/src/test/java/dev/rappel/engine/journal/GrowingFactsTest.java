package dev.rappel.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.json.Codec;
import dev.rappel.engine.secret.DigestKey;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

final class GrowingFactsTest {
    private final SealedFields writer = new SealedFields();
    private final SealedFields reader = new SealedFields();

    /** Returns the size of a result's line, having checked that it is restored. */
    private int store(String host, JsonNode facts) {
        ObjectNode line = Codec.JSON.objectNode().put("host", host).set("facts", facts.deepCopy());
        line.putObject("result").set("ansible_facts", facts.deepCopy());
        writer.seal(line, DigestKey.PUBLIC);
        JsonNode read = JsonMapper.shared().readTree(line.toString());
        assertThat(reader.open(read, List.of(DigestKey.PUBLIC))).isTrue();
        assertThat(read.path("facts")).hasToString(facts.toString());
        assertThat(read.at("/result/ansible_facts")).hasToString(facts.toString());
        return line.toString().length();
    }

    @Test
    void an_iteration_stores_only_what_it_appends() {
        ObjectNode facts = Codec.JSON.objectNode();
        for (int i = 0; i < 100; i++) {
            facts.withArrayProperty("list").addObject().put("name", "item" + i);
            facts.withObjectProperty("mapping").put("key" + i, i);
            assertThat(store("one", facts)).isLessThan(500);
            assertThat(store("two", facts)).isLessThan(500);
        }
    }

    @Test
    void a_fact_that_changes_in_any_other_way_is_restored() {
        for (String value : List.of(
                "[1,2]",
                "[1,2]",
                "[1]",
                "[2,1]",
                "{'a':2}",
                "{'b':2,'a':2}",
                "[{'a':1,'b':1}]",
                "[{'b':1,'a':1},3]",
                "'text'",
                "[]",
                "[[]]",
                "[{}]")) {
            assertThat(store("one", JsonMapper.shared().readTree("{\"x\":" + value.replace('\'', '"') + "}")))
                    .isPositive();
        }
    }
}
