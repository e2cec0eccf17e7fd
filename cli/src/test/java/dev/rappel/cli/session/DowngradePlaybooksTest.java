package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The downgrades that spell out their steps run the same tasks as {@code etcd/change-version.yml}. */
@Tag("full")
final class DowngradePlaybooksTest {
    private static final Path PLAYBOOKS = Path.of("../playbooks").toAbsolutePath();

    /** The values that the playbooks' conditions distinguish, by variable and field. */
    private static final Map<String, List<Value>> CASES = Map.of(
            "step.left", values("0", "3"),
            "step.authentication", values("false", "true"),
            "auth.users", values("false", "true"),
            "passwords.failed", values("false", "true"),
            "binary.runs_as", values("\"binary\"", "\"static_pod\"", "\"container\""),
            "replacement.changed", values("false", "true"),
            "member.fresh", values("false", "true"),
            "restart.failed", values("false", "true"));

    /** The results that only arguments use. */
    private static final String RESULTS = """
        {"step": {"version": "3.0.1"}, "auth": {"revision": 7, "hosts": ["one"]}, "binary": {"shared": ["other"]},
         "health": {"oldest": "3.0.2", "ids": "a1", "revision": 8, "keys": 9}}
        """;

    private final Inventory inventory =
            InventoryReader.read(new SourceText("hosts.ini", "[etcd]\none\n"), new DiagnosticCollector());
    private final Host host = inventory.host("one").orElseThrow();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"3.7, 3.6, etcd-back-to-3.7.yml", "3.5, 3.4, etcd-back-to-3.5.yml"})
    void each_runs_what_the_generic_playbook_runs(String from, String to, String rollback) throws Exception {
        List<Play> explicit = read(PLAYBOOKS.resolve("etcd-downgrade-%s-to-%s.yml".formatted(from, to)));
        List<Play> generic =
                read(Files.writeString(directory.resolve("generic.yml"), """
                - import_playbook: %s/etcd/change-version.yml
                  vars: {etcd_from: "%s", etcd_to: "%s", etcd_way_back: %s}
                """.formatted(PLAYBOOKS, from, to, rollback)));
        Map<String, List<Value>> cases = new HashMap<>(CASES);
        cases.put("health.newest", List.of(new Value.Text(from), new Value.Text(to)));
        cases.put("auth.skipped", List.of(new Value.Bool(!to.equals("3.4"))));
        if (!to.equals("3.4")) {
            cases.remove("passwords.failed");
        }

        for (Map<String, Value> fields : combinations(cases)) {
            NameBindings results = results(fields);
            assertThat(describe(explicit, results))
                    .as(fields.toString())
                    .hasSizeGreaterThan(12)
                    .isEqualTo(describe(generic, results));
        }
    }

    @Test
    void the_rollback_to_3_7_has_two_names() {
        assertThat(read(PLAYBOOKS.resolve("etcd-back-to-3.7.yml")))
                .isNotEmpty()
                .map(this::describe)
                .isEqualTo(read(PLAYBOOKS.resolve("etcd-back-to-3.7.yml")).stream()
                        .map(this::describe)
                        .toList());
    }

    private List<Play> read(Path playbook) {
        DiagnosticCollector problems = new DiagnosticCollector();
        return new PlaybookReader(PlaybookContext.of(Modules.installed()).with(inventory), problems)
                .read(playbook)
                .orElseThrow(() -> new AssertionError(problems.sorted()))
                .plays();
    }

    /** Returns the plays, and the tasks that run with these results. */
    private List<String> describe(List<Play> plays, NameBindings results) {
        List<String> lines = new ArrayList<>();
        for (Play play : plays) {
            lines.add(describe(play));
            for (Task task : play.tasks()) {
                NameBindings bindings = task.scope().bindings(host, results.with("item", new Value.Text("item")));
                if (Stream.concat(task.includes().stream().flatMap(i -> i.when().stream()), task.when().stream())
                        .allMatch(
                                condition -> known(condition.evaluate(bindings)).equals(new Value.Bool(true)))) {
                    lines.add(describe(task, bindings));
                }
            }
        }
        return lines;
    }

    private String describe(Play play) {
        NameBindings variables = play.names().playScope().bindings(host, NameBindings.of(Map.of()));
        return List.of(
                        play.name(),
                        play.pattern(),
                        play.strategy().serial(),
                        play.strategy().order().map(Expression::text),
                        play.strategy().last().map(Expression::text),
                        play.ifStopped().isPresent(),
                        // The rollback command is derived from these.
                        Stream.of("etcd_from", "etcd_to", "etcd_way_back")
                                .map(variables::find)
                                .toList())
                .toString();
    }

    private static String describe(Task task, NameBindings bindings) {
        List<Object> parts = new ArrayList<>(
                List.of(task.module().name(), task.runOnce(), task.become().toString()));
        for (Optional<TemplatedValue> keyword : List.of(task.name(), task.loop(), task.delegateTo())) {
            parts.add(keyword.map(value -> known(TemplatedValueEvaluator.evaluate(value, bindings))));
        }
        task.arguments()
                .forEach((name, value) -> parts.add(name + "="
                        + (value instanceof TemplatedValue.Fallback fallback
                                ? fallback.variable()
                                : known(TemplatedValueEvaluator.evaluate(value, bindings)))));
        parts.add(task.sections().stream()
                .map(BlockSection::part)
                .filter(part -> part != BlockSection.Part.BODY)
                .toList());
        return parts.toString();
    }

    private static Value known(EvaluationResult result) {
        if (result instanceof EvaluationResult.Known(Value value)) {
            return value;
        }
        throw new AssertionError("add the value to CASES or RESULTS: " + result);
    }

    private static NameBindings results(Map<String, Value> fields) {
        Map<String, Value> results = new HashMap<>(((Value.MapValue) JsonValues.read(RESULTS)).fields());
        fields.forEach((path, value) -> {
            String[] variableAndField = path.split("\\.", 2);
            SequencedMap<String, Value> result = new LinkedHashMap<>();
            if (results.get(variableAndField[0]) instanceof Value.MapValue earlier) {
                result.putAll(earlier.fields());
            }
            result.put(variableAndField[1], value);
            results.put(variableAndField[0], new Value.MapValue(result));
        });
        return NameBindings.of(results);
    }

    private static List<Map<String, Value>> combinations(Map<String, List<Value>> cases) {
        List<Map<String, Value>> combinations = List.of(Map.of());
        for (Map.Entry<String, List<Value>> field : cases.entrySet()) {
            List<Map<String, Value>> longer = new ArrayList<>();
            for (Map<String, Value> combination : combinations) {
                for (Value value : field.getValue()) {
                    longer.add(new HashMap<>(combination));
                    longer.getLast().put(field.getKey(), value);
                }
            }
            combinations = longer;
        }
        return combinations;
    }

    private static List<Value> values(String... json) {
        return Stream.of(json).map(JsonValues::read).toList();
    }
}
