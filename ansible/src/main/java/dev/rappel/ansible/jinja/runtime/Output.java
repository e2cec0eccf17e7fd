package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects output. As in Ansible, a single item keeps its type and several are concatenated. */
public final class Output {
    private record Item(Object value, SourceSpan span) {}

    private final Evaluation evaluation;
    private final List<Item> items = new ArrayList<>();

    /** The length of the items that are strings. */
    private long length;

    private Output(Evaluation evaluation) {
        this.evaluation = evaluation;
    }

    /** Returns the value of a macro or a {@code set} block. */
    public static Object capture(Statement block, Scope scope) {
        return scope.evaluation().context().rules().ofBlock(ofTemplate(block, scope), scope.evaluation());
    }

    public static Object ofTemplate(Statement block, Scope scope) {
        Output output = new Output(scope.evaluation());
        block.execute(scope, output);
        return switch (output.items.size()) {
            case 0 -> Py.Constant.NONE;
            case 1 -> output.items.getFirst().value();
            default -> output.concatenate();
        };
    }

    public void add(Object value, SourceSpan span) {
        if (value instanceof Py.Undefined undefined) {
            throw JinjaException.of(undefined).at(span);
        }
        if (value != Py.Constant.NONE && !(evaluation.reveal(value) instanceof Value.Nothing)) {
            items.add(new Item(evaluation.share(value), span));
            length += value instanceof String text ? text.length() : 0;
            Budget.checkSize(items.size());
            if (items.size() > 1) {
                Budget.checkSize((double) length);
            }
        }
    }

    private String concatenate() {
        StringBuilder text = new StringBuilder();
        for (Item item : items) {
            try {
                text.append(item.value() == Py.Constant.OMIT ? "" : print(item.value(), evaluation));
                Budget.checkSize(text.length());
            } catch (JinjaException e) {
                throw e.at(item.span());
            }
        }
        evaluation.budget().spend(text.length());
        return text.toString();
    }

    public static String print(Object value, Evaluation evaluation) {
        return evaluation.print(normalize(evaluation.reveal(value), evaluation));
    }

    /** Drops omitted elements and turns tuples into lists, as Ansible does for output. */
    private static Object normalize(Object value, Evaluation evaluation) {
        evaluation.budget().spend(1);
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, field) -> {
                if (field != Py.Constant.OMIT) {
                    copy.put(evaluation.keyTypes().requireCertain(key), normalize(field, evaluation));
                }
            });
            return copy;
        }
        if (value instanceof List<?> list && !(value instanceof Py.Range)) {
            return Py.list(
                    list.stream().filter(item -> item != Py.Constant.OMIT).map(item -> normalize(item, evaluation)));
        }
        return value;
    }
}
