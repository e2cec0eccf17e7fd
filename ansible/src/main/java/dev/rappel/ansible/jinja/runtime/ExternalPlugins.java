package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.util.Locale;
import java.util.Optional;

/** Provides the filters, tests and lookups that the interpreter does not implement. */
public interface ExternalPlugins {
    /** Refuses every plugin. */
    ExternalPlugins NONE = new ExternalPlugins() {
        @Override
        public Optional<Diagnostic> findProblem(Reference plugin) {
            return Optional.of(plugin.unsupported());
        }

        @Override
        public Binding call(Call call) {
            return new Binding.Failed(call.plugin().unsupported());
        }
    };

    enum Type {
        FILTER,
        TEST,
        LOOKUP;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A plugin's name in a template. */
    record Reference(Type type, String name, SourceSpan span) {
        public String describe() {
            return "the " + type.label() + " `" + name + "`";
        }

        public Diagnostic unsupported() {
            return JinjaException.unsupported(describe()).toDiagnostic(span, false);
        }
    }

    /**
     * @param arguments for a filter or a test, the first is its input
     * @param repetition the number of equal calls that the evaluation has made before, as in a {@code for} loop
     */
    record Call(Reference plugin, Value.ListValue arguments, Value.MapValue keywords, int repetition) {}

    /** Returns why the plugin cannot be called. Does not call it. */
    Optional<Diagnostic> findProblem(Reference plugin);

    /** Returns the result, which is known, unknown or failed. */
    Binding call(Call call);
}
