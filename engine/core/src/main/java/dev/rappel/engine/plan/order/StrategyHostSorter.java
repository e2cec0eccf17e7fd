package dev.rappel.engine.plan.order;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Sorts hosts by the play's strategy: hosts matching {@code last} go at the end, then {@code order}
 * applies, and ties keep the play's order.
 */
public record StrategyHostSorter(Inventory inventory) {
    /** Why an order that cannot be decided now may be decidable later. */
    public enum Doubt implements Failure.Reason {
        NOT_KNOWN_YET,
        /** It has failed with a value from a task, which may be another one after a change. */
        DEPENDS_ON_TASKS
    }

    /**
     * The resulting order.
     *
     * @param hosts all hosts, the next one first
     * @param last the hosts that match the strategy's {@code last}
     */
    public record Decided(List<String> hosts, List<String> last) {
        public Decided {
            hosts = List.copyOf(hosts);
            last = List.copyOf(last);
        }
    }

    private record Ranked(String host, boolean last, Optional<Value> rank) {}

    /**
     * @throws Failure of kind REFUSED, naming the host and the expression, if a value is undefined
     *     or not comparable
     */
    public Decided decide(Play play, List<String> hosts, LearnedValues values) throws Failure {
        AtomicBoolean usesTasks = new AtomicBoolean();
        Function<String, NameBindings> tracked = host -> name -> {
            NameBindings.Bound found = values.bindings(host).find(name);
            usesTasks.compareAndSet(false, !(found instanceof NameBindings.Absent));
            return found;
        };
        try {
            return sort(play, hosts, values, tracked);
        } catch (Failure failure) {
            throw usesTasks.get() && !failure.is(Doubt.NOT_KNOWN_YET)
                    ? failure.reason(Doubt.DEPENDS_ON_TASKS)
                    : failure;
        }
    }

    private Decided sort(Play play, List<String> hosts, LearnedValues values, Function<String, NameBindings> learned)
            throws Failure {

        List<Ranked> ranked = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (String host : hosts) {
            if (IncludeConditionEvaluator.skipsPlay(play, host(host), values)) {
                skipped.add(host);
                continue;
            }
            Optional<Value> rank = Optional.empty();
            if (play.strategy().order().isPresent()) {
                rank = Optional.of(value(play.strategy().order().get(), play, host, learned.apply(host)));
            }
            boolean last = play.strategy().last().isPresent()
                    && value(play.strategy().last().get(), play, host, learned.apply(host))
                            instanceof Value.Bool(boolean truth, String _)
                    && truth;
            ranked.add(new Ranked(host, last, rank));
        }
        checkComparable(play, ranked);
        List<Ranked> sorted = new ArrayList<>(ranked);
        // The sort is stable, so ties keep the play's order.
        sorted.sort(Comparator.comparing(Ranked::last).thenComparing(StrategyHostSorter::compare));
        List<String> last =
                sorted.stream().filter(Ranked::last).map(Ranked::host).toList();
        List<String> order = new ArrayList<>(sorted.stream().map(Ranked::host).toList());
        // Keep skipped hosts away from the front, where they would use up the canary batch.
        order.addAll(order.size() - last.size(), skipped);
        return new Decided(order, last);
    }

    private Host host(String name) {
        return inventory.host(name).orElseThrow(() -> new IllegalStateException("no host " + name));
    }

    private Value value(Expression expression, Play play, String name, NameBindings learned) throws Failure {
        return switch (expression.evaluate(play.names().bindings(host(name), List.of(), learned))) {
            case EvaluationResult.Known(Value.Secret hidden) -> hidden.reveal();
            case EvaluationResult.Known(Value value) -> value;
            case EvaluationResult.Unknown(var names) ->
                throw orderFailure(expression, name, "undefined on this host: " + String.join(", ", names))
                        .reason(Doubt.NOT_KNOWN_YET);
            case EvaluationResult.Failed(var diagnostic) -> throw orderFailure(expression, name, diagnostic.title());
        };
    }

    private static Failure orderFailure(Expression expression, String host, String why) {
        return Failure.of(
                        Failure.Kind.REFUSED,
                        host + ": cannot evaluate the host order expression `" + expression.text() + "`")
                .why(why)
                .help("add an earlier task that reads the value on every host, such as a command with `read_only:"
                        + " true`: "
                        + expression.span().at());
    }

    private static void checkComparable(Play play, List<Ranked> all) throws Failure {
        for (Ranked one : all) {
            Optional<Value> first = all.getFirst().rank();
            if (one.rank().isEmpty() || first.isEmpty()) {
                continue;
            }
            Kind kind = kind(one.rank().get());
            if (kind == Kind.OTHER || kind != kind(first.get())) {
                throw orderFailure(
                                play.strategy().order().orElseThrow(),
                                one.host(),
                                "its value is %s, and that of %s is %s"
                                        .formatted(
                                                kind(one.rank().get()).text(),
                                                all.getFirst().host(),
                                                kind(first.get()).text()))
                        .help("give all hosts a value of one type, or convert it with `string()` or `int()`");
            }
        }
    }

    private enum Kind {
        NUMBER,
        TEXT,
        TRUTH,
        TIME,
        VERSION,
        SIZE,
        OTHER;

        String text() {
            return switch (this) {
                case NUMBER -> "a number";
                case TEXT -> "a string";
                case TRUTH -> "a boolean";
                case TIME -> "a duration";
                case VERSION -> "a version";
                case SIZE -> "a size";
                case OTHER -> "not sortable";
            };
        }
    }

    private static Kind kind(Value value) {
        return switch (value) {
            case Value.Int _, Value.Decimal _ -> Kind.NUMBER;
            case Value.Text _ -> Kind.TEXT;
            case Value.Bool _ -> Kind.TRUTH;
            case Value.Time _ -> Kind.TIME;
            case VersionNumber _ -> Kind.VERSION;
            case DataSize _ -> Kind.SIZE;
            default -> Kind.OTHER;
        };
    }

    private static int compare(Ranked a, Ranked b) {
        if (a.rank().isEmpty() || b.rank().isEmpty()) {
            return 0;
        }
        Value left = a.rank().get();
        Value right = b.rank().get();
        if (left instanceof Value.Int(long x, String _) && right instanceof Value.Int(long y, String _)) {
            return Long.compare(x, y);
        }
        if (left instanceof Value.Text(String x) && right instanceof Value.Text(String y)) {
            return x.compareTo(y);
        }
        if (left instanceof Value.Bool(boolean x, String _) && right instanceof Value.Bool(boolean y, String _)) {
            return Boolean.compare(x, y);
        }
        if (left instanceof Value.Time(var x, String _) && right instanceof Value.Time(var y, String _)) {
            return x.compareTo(y);
        }
        if (left instanceof VersionNumber x && right instanceof VersionNumber y) {
            return x.compareTo(y);
        }
        if (left instanceof DataSize x && right instanceof DataSize y) {
            return x.compareTo(y);
        }
        return Double.compare(number(left), number(right));
    }

    private static double number(Value value) {
        return switch (value) {
            case Value.Int(long number, String _) -> number;
            case Value.Decimal(double number, String _) -> number;
            default -> 0;
        };
    }
}
