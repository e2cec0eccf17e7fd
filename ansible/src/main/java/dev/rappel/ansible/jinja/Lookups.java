package dev.rappel.ansible.jinja;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.stream.Stream;

/** The lookup plugins, for {@code with_*} loops. */
public final class Lookups {
    private Lookups() {}

    public static boolean isSupported(String plugin) {
        return plugin.equals("items");
    }

    /** Returns the items of {@code with_PLUGIN}. */
    public static Binding loop(String plugin, Binding terms, JinjaContext context, SourceSpan use) {
        if (!isSupported(plugin)) {
            return new Binding.Failed(JinjaException.unsupported("the lookup `" + plugin + "`").toDiagnostic(use, false));
        }
        Binding forced = terms.force();
        return forced instanceof Binding.Known(Value value)
                ? new Binding.Known(new Value.ListValue(spread(value).flatMap(Lookups::spread).toList()))
                : forced;
    }

    private static Stream<Value> spread(Value value) {
        return value instanceof Value.ListValue(List<Value> items) ? items.stream() : Stream.of(value);
    }
}
