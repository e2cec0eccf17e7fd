package dev.rappel.engine.expr;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.ValueType.Simple;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The scope in which the tests of this room read their expressions, and values for it. */
final class Samples {
    static final NameScope SCOPE = NameScope.empty()
            .with("db.is_leader", Simple.BOOL)
            .with("db.version", Simple.VERSION)
            .with("db.size", Simple.SIZE)
            .with("db.lag", Simple.DURATION)
            .with("count", Simple.INT)
            .with("zero", Simple.INT)
            .with("load", Simple.DECIMAL)
            .with("name", Simple.TEXT)
            .with("role", new ValueType.Choice(List.of("leader", "follower", "learner")))
            .with("hosts", new ValueType.ListType(Simple.TEXT))
            .with("ports", new ValueType.MapType(Simple.INT))
            .with("result", fields(false, Map.of("rc", Simple.INT)))
            .with("answer", fields(true, Map.of("code", Simple.INT)))
            .with("members", new ValueType.ListType(fields(false, Map.of("ready", Simple.BOOL))))
            .with("anything", Simple.ANY)
            .with("token", new ValueType.Secret(Simple.TEXT));

    static final Map<String, Value> VALUES = Map.ofEntries(
            Map.entry("db.is_leader", new Value.Bool(true)),
            Map.entry("db.version", new Value.Decimal(3.1, "3.10")),
            Map.entry("db.size", new Value.Text("2GiB")),
            Map.entry("db.lag", new Value.Text("1m30s")),
            Map.entry("count", new Value.Int(3)),
            Map.entry("zero", new Value.Int(0)),
            Map.entry("load", new Value.Decimal(0.5)),
            Map.entry("name", new Value.Text("n1")),
            Map.entry("role", new Value.Text("leader")),
            Map.entry("hosts", list(new Value.Text("a"), new Value.Text("b"))),
            Map.entry("ports", table(Map.of("client", new Value.Int(2379)))),
            Map.entry("result", table(Map.of("rc", new Value.Int(0)))),
            Map.entry("answer", table(Map.of("code", new Value.Int(200), "by", new Value.Text("n1")))),
            Map.entry(
                    "members",
                    list(table(Map.of("ready", new Value.Bool(true))), table(Map.of("ready", new Value.Bool(false))))),
            Map.entry("anything", new Value.Text("3")),
            Map.entry("token", new Value.Secret(new Value.Text("hunter2"))));

    private Samples() {}

    static Optional<Expression> read(String text, ValueType expected, DiagnosticCollector problems) {
        SourceText source = new SourceText("test", text);
        return CelExpression.compile(text, EmbeddedPosition.verbatim(source.all()), SCOPE, expected, problems);
    }

    static Expression expression(String text) {
        DiagnosticCollector problems = new DiagnosticCollector();
        return read(text, Simple.ANY, problems).orElseThrow(() -> new AssertionError(text + ": " + problems.sorted()));
    }

    static ValueType fields(boolean open, Map<String, ValueType> fields) {
        return new ValueType.RecordType(new java.util.TreeMap<>(fields), open);
    }

    static Value list(Value... items) {
        return new Value.ListValue(List.of(items));
    }

    static Value table(Map<String, Value> fields) {
        return new Value.MapValue(new LinkedHashMap<>(fields));
    }
}
