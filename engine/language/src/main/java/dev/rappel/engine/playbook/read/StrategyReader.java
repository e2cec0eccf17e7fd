package dev.rappel.engine.playbook.read;

import dev.rappel.engine.expr.CelExpression;
import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.playbook.check.NameUses;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.Strategy.Batch;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.playbook.model.TypeInference;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.TypeNames;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a play's {@code strategy}. */
final class StrategyReader {
    static final List<String> WORDS =
            List.of("serial", "order", "last", "partition", "parallel", "soak", "confirm", "guard", "before", "after");

    private static final int MAX_COUNT = 1_000_000;

    private final NameScope scope;
    private final NameUses nameUses;
    private final DiagnosticCollector problems;
    private final KeywordValueReader words;
    private final TemplatedValueReader inputs;

    StrategyReader(NameScope scope, NameUses nameUses, KeywordValueReader words, DiagnosticCollector problems) {
        this.scope = scope;
        this.nameUses = nameUses;
        this.problems = problems;
        this.words = words;
        this.inputs = new TemplatedValueReader(scope, problems);
    }

    Strategy read(YamlNode.Mapping play) {
        return strategy(play).map(this::read).orElse(Strategy.ALL_AT_ONCE);
    }

    /**
     * Returns the {@code strategy} node, merged with an Ansible-style {@code serial} on the play.
     */
    private Optional<YamlNode> strategy(YamlNode.Mapping play) {
        Optional<YamlNode> strategy = play.entry("strategy").map(YamlNode.Entry::value);
        Optional<YamlNode.Entry> serial = play.entry("serial");
        if (serial.isEmpty()) {
            return strategy;
        }
        if (strategy.isEmpty()) {
            return Optional.of(new YamlNode.Mapping(
                    List.of(serial.get()), serial.get().key().span()));
        }
        if (!(strategy.get() instanceof YamlNode.Mapping below)) {
            return strategy;
        }
        Optional<YamlNode.Entry> twice = below.entry("serial");
        if (twice.isPresent()) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.STRATEGY,
                            "`serial` is set twice in this play",
                            serial.get().key().span())
                    .related(twice.get().key().span(), "also set here")
                    .help("remove the duplicate"));
            return strategy;
        }
        List<YamlNode.Entry> entries = new ArrayList<>(below.entries());
        entries.add(serial.get());
        return Optional.of(new YamlNode.Mapping(entries, below.span()));
    }

    private Strategy read(YamlNode node) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            problems.add(DiagnosticPhrases.wrongKind(PlaybookErrorCode.STRATEGY, "`strategy` must be a mapping", node)
                    .note("Ansible's strategy plugins (`linear`, `free`, …) are not supported")
                    .help("write `strategy: {serial: 1}`, or omit `strategy` to run on all hosts at once"));
            return Strategy.ALL_AT_ONCE;
        }
        List<Batch> serial = List.of();
        Optional<Expression> order = Optional.empty();
        Optional<Expression> last = Optional.empty();
        Optional<String> partition = Optional.empty();
        int parallel = 1;
        Duration soak = Duration.ZERO;
        boolean confirm = false;
        for (YamlNode.Entry entry : mapping.entries()) {
            YamlNode value = entry.value();
            switch (entry.key().text()) {
                case "serial" -> serial = serial(value);
                case "order" -> order = expression(value, ValueType.Simple.ANY);
                case "last" -> last = expression(value, ValueType.Simple.BOOL);
                case "partition" -> partition = partition(value);
                case "parallel" -> parallel = words.integer(value, 1, MAX_COUNT).orElse(1);
                case "soak" -> soak = words.duration(value).orElse(Duration.ZERO);
                case "confirm" -> confirm = words.flag(value).orElse(false);
                case "guard", "before", "after" -> {
                    // Their tasks are read together with the play's tasks.
                }
                default -> words.unknown(PlaybookErrorCode.UNKNOWN_STRATEGY_WORD, "a strategy", entry.key(), WORDS);
            }
        }
        needs(mapping, "parallel", "partition", "`parallel` sets how many partitions are processed concurrently");
        for (String word : List.of("order", "last", "soak", "confirm")) {
            needs(mapping, word, "serial", "without `serial`, the play runs on all hosts at once");
        }
        return new Strategy(serial, order, last, false, partition, parallel, soak, confirm, List.of());
    }

    private void needs(YamlNode.Mapping mapping, String word, String other, String why) {
        mapping.entry(word)
                .filter(_ -> mapping.entry(other).isEmpty())
                .ifPresent(entry -> problems.add(Diagnostic.error(
                                PlaybookErrorCode.STRATEGY,
                                "`" + word + "` has no effect without `" + other + "`",
                                entry.key().span())
                        .note(why)
                        .help(other.equals("serial") ? "add `serial: 1`" : "add `partition: VARIABLE`")));
    }

    private Optional<Expression> expression(YamlNode node, ValueType type) {
        Optional<Expression> expression = inputs.expression(node, type);
        expression.ifPresent(e -> nameUses.use(e, NameUses.From.PLAY));
        return expression;
    }

    private List<Batch> serial(YamlNode node) {
        List<Batch> batches = new ArrayList<>();
        for (YamlNode item : node instanceof YamlNode.Sequence list ? list.items() : List.of(node)) {
            words.filled(item).flatMap(this::batch).ifPresent(batches::add);
        }
        return batches;
    }

    private Optional<Batch> batch(YamlNode node) {
        if (node instanceof YamlNode.Scalar scalar && scalar.text().matches("[0-9]{1,9}%")) {
            int percent =
                    Integer.parseInt(scalar.text().substring(0, scalar.text().length() - 1));
            if (percent < 1 || percent > 100) {
                problems.add(Diagnostic.error(
                        PlaybookErrorCode.OUT_OF_RANGE,
                        "a percentage of hosts must be between 1% and 100%",
                        scalar.span()));
                return Optional.empty();
            }
            return Optional.of(new Batch.Percent(percent));
        }
        var count = words.integer(node, 1, MAX_COUNT);
        return count.isPresent() ? Optional.of(new Batch.Count(count.getAsInt())) : Optional.empty();
    }

    /**
     * Whether a variable of this type can partition hosts, which only scalars can. This is checked at load time
     * because, with any other type, all hosts would fall into one partition at run time and go down together.
     */
    private static boolean isPartitionKey(ValueType type) {
        return !(TypeInference.open(type) instanceof ValueType.RecordType
                || TypeInference.open(type) instanceof ValueType.ListType
                || TypeInference.open(type) instanceof ValueType.MapType);
    }

    private Optional<String> partition(YamlNode node) {
        Optional<String> name = words.text(node);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        // Use the expression compiler so that an unknown name gets a suggestion.
        Optional<Expression> variable = node instanceof YamlNode.Scalar scalar
                ? CelExpression.compile(scalar, scope, ValueType.Simple.ANY, problems)
                : Optional.empty();
        if (variable.isPresent() && scope.find(name.get()).isEmpty()) {
            problems.add(
                    Diagnostic.error(PlaybookErrorCode.STRATEGY, "`partition` must be a variable name", node.span())
                            .help("assign the expression to a variable and use its name"));
            return Optional.empty();
        }
        Optional<NameScope.Declared> declared = scope.find(name.get());
        if (variable.isPresent()
                && declared.filter(d -> isPartitionKey(d.type())).isEmpty()) {
            Diagnostic wrong = Diagnostic.error(
                            PlaybookErrorCode.STRATEGY,
                            "`partition` needs a string shared by all hosts of a partition, but `"
                                    + name.get()
                                    + "` is "
                                    + TypeNames.name(declared.get().type()),
                            node.span())
                    .help("use another inventory variable");
            problems.add(declared.get()
                    .place()
                    .map(place -> wrong.related(place, "defined here"))
                    .orElse(wrong));
            return Optional.empty();
        }
        variable.ifPresent(e -> nameUses.use(e, NameUses.From.PLAY));
        return variable.isPresent() ? name : Optional.empty();
    }
}
