package dev.rappel.engine.plan.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Encoding;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ActJsonTest {
    private final KnownSecrets secrets = new KnownSecrets();

    private static JsonNode again(JsonNode node) throws Exception {
        return JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsString(node));
    }

    private static Value.MapValue fields(Map<String, Value> fields) {
        return new Value.MapValue(new LinkedHashMap<>(fields));
    }

    private static List<Value> everyKindOfValue() {
        return List.of(
                new Value.Text("a \"b\" \n ü"),
                new Value.Int(7),
                new Value.Int(8, "0o10"),
                new Value.Decimal(3.1, "3.10"),
                new Value.Bool(true),
                new Value.Bool(false, "no"),
                new Value.Time(Duration.ofSeconds(90), "90s"),
                VersionNumber.parse("3.6.14").orElseThrow(),
                DataSize.parse("512MB").orElseThrow(),
                FileMode.parse("0644").orElseThrow(),
                new Value.Nothing(),
                new Value.ListValue(List.of(new Value.Text("x"), new Value.Nothing())),
                fields(Map.of("$time", new Value.Text("not a time"))),
                fields(Map.of()));
    }

    @Test
    void every_kind_of_value_is_the_same_after_it_was_written_and_read() throws Exception {
        for (Value value : everyKindOfValue()) {
            assertThat(ValueJson.read(again(new ValueJson(secrets).write(value))))
                    .isEqualTo(value);
        }
    }

    @Test
    void acts_and_rollbacks_survive_a_round_trip() throws Exception {
        SequencedMap<String, Value> environment = new LinkedHashMap<>();
        environment.put("A", new Value.Text("b"));
        List<Step> steps = List.of(
                new Step.Run(new Script("echo \"$1\"", everyKindOfValue(), environment, Duration.ofMillis(1500))),
                new Step.Put(new Upload(
                        new FileContent.Local(Path.of("/x/y"), "ab".repeat(32), 12),
                        "/etc/y",
                        "644",
                        Optional.of("root:root"))),
                new Step.Put(new Upload(
                        new FileContent.Inline(new Value.Text("text"), "cd".repeat(32), 4),
                        "/etc/z",
                        "600",
                        Optional.empty())));
        Act act = new Act(
                Act.Kind.INTERRUPT,
                "app.service",
                "restart",
                Optional.of(new Act.Difference(new Value.Text("a"), new Value.Text("b"))),
                true,
                steps);
        Encoding encoding = new Encoding(secrets, false);
        Codec<Act> acts = ActJson.SCHEMA.codec(Act.class);
        Codec<Undo> undos = ActJson.SCHEMA.codec(Undo.class);
        assertThat(acts.read(again(acts.write(act, encoding)))).isEqualTo(act);
        Act elsewhere = act.at("/opt/app");
        assertThat(acts.read(again(acts.write(elsewhere, encoding)))).isEqualTo(elsewhere);
        for (Undo undo : List.of(
                new Undo.Steps(steps, steps.subList(0, 1)),
                new Undo.Steps(steps, List.of(), steps.subList(1, 2)),
                new Undo.Nothing(),
                new Undo.Impossible("gone is gone"))) {
            assertThat(undos.read(again(undos.write(undo, encoding)))).isEqualTo(undo);
        }
    }

    @Test
    void secrets_are_masked_by_type_and_by_content() throws Exception {
        secrets.add("s3cr3t-word");
        Act act = new Act(
                Act.Kind.CHANGE,
                "/etc/x",
                "content s3cr3t-word",
                Optional.of(new Act.Difference(
                        new Value.Secret(new Value.Text("old-one")), new Value.Text("key=s3cr3t-word"))),
                false,
                List.of(new Step.Run(
                        Script.of("cat", Duration.ofSeconds(1), new Value.Secret(new Value.Text("another"))))));
        String written =
                JsonMapper.shared().writeValueAsString(ActJson.SCHEMA.write(act, new Encoding(secrets, false)));
        assertThat(written).doesNotContain("s3cr3t-word", "old-one", "another");
    }
}
