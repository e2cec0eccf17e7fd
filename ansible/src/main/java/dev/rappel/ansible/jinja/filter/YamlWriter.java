package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.KeyTypes;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lays out collections exactly as PyYAML does with libyaml. SnakeYAML's emitter differs in quoting and folding. */
final class YamlWriter {
    /** @param flow whether to use the flow style; if empty, it is used for collections that hold only scalars */
    record Options(Optional<Boolean> flow, boolean sorted, boolean explicitStart) {}

    private static final int MAX_KEY_BYTES = 128;

    private final Options options;
    private final YamlText out;
    private final KeyTypes keyTypes;
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final IdentityHashMap<Object, String> anchors = new IdentityHashMap<>();

    YamlWriter(Options options, YamlText out, KeyTypes keyTypes) {
        this.options = options;
        this.out = out;
        this.keyTypes = keyTypes;
    }

    String document(Object value) {
        assignAnchors(value);
        visited.clear();
        if (options.explicitStart()) {
            out.indicator("---", true);
        }
        node(value, -1, false, false);
        out.newLine(0);
        return out.toString();
    }

    /** Names each collection that occurs twice. */
    private void assignAnchors(Object value) {
        if (!isCollection(value) || value instanceof Py.Frozen) {
            return;
        }
        if (visited.add(value)) {
            children(value).forEach(this::assignAnchors);
        } else {
            anchors.putIfAbsent(value, String.format(Locale.ROOT, "id%03d", anchors.size() + 1));
        }
    }

    private static boolean isCollection(Object value) {
        return value instanceof List || value instanceof Map;
    }

    private List<Object> keys(Object dict) {
        List<Object> keys = Py.list(Py.items(dict).stream().map(keyTypes::requireCertain));
        if (options.sorted() && keys.stream().map(Py::type).distinct().count() == 1) {
            keys.sort(Py::compare);
        }
        return keys;
    }

    private List<Object> children(Object collection) {
        return collection instanceof Map<?, ?> map ? Py.list(keys(map).stream().map(map::get)) : Py.items(collection);
    }

    /** @param outer the indentation of the enclosing collection, or -1 at the top */
    private void node(Object value, int outer, boolean inFlow, boolean inMapping) {
        int indent = Math.max(outer, 0) + out.step();
        if (!isCollection(value)) {
            out.scalar(value, indent, inFlow, false);
            return;
        }
        String anchor = anchors.get(value);
        if (anchor != null) {
            boolean first = visited.add(value);
            out.indicator((first ? "&" : "*") + anchor, true);
            if (!first) {
                return;
            }
        }
        List<Object> children = children(value);
        if (inFlow
                || children.isEmpty()
                || options.flow().orElseGet(() -> children.stream().noneMatch(YamlWriter::isCollection))) {
            flow(value, children, indent);
        } else {
            block(value, children, outer < 0 ? 0 : inMapping && value instanceof List ? outer : indent);
        }
    }

    private void flow(Object collection, List<Object> children, int indent) {
        List<Object> keys = collection instanceof Map ? keys(collection) : List.of();
        out.open(collection instanceof Map ? "{" : "[");
        for (int i = 0; i < children.size(); i++) {
            if (i > 0) {
                out.indicator(",", false);
            }
            out.wrap(indent);
            if (!keys.isEmpty()) {
                key(keys.get(i), true);
            }
            node(children.get(i), indent, true, !keys.isEmpty());
        }
        out.indicator(collection instanceof Map ? "}" : "]", false);
    }

    private void block(Object collection, List<Object> children, int indent) {
        List<Object> keys = collection instanceof Map ? keys(collection) : List.of();
        for (int i = 0; i < children.size(); i++) {
            out.newLine(indent);
            if (keys.isEmpty()) {
                out.dash();
            } else {
                key(keys.get(i), false);
            }
            node(children.get(i), indent, false, !keys.isEmpty());
        }
    }

    private void key(Object key, boolean inFlow) {
        if (EncodingFilters.bytes(key).length > MAX_KEY_BYTES
                || Printer.str(key).matches("(?s).*\\R.*")) {
            throw JinjaException.unsupported("a long or multi-line key in YAML");
        }
        out.scalar(key, 0, inFlow, true);
        out.indicator(":", false);
    }
}
