package dev.rappel.engine.template;

import com.github.mustachejava.Binding;
import com.github.mustachejava.Code;
import com.github.mustachejava.DefaultMustacheFactory;
import com.github.mustachejava.Iteration;
import com.github.mustachejava.Mustache;
import com.github.mustachejava.MustacheException;
import com.github.mustachejava.MustacheVisitor;
import com.github.mustachejava.ObjectHandler;
import com.github.mustachejava.TemplateContext;
import com.github.mustachejava.codes.IterableCode;
import com.github.mustachejava.util.Wrapper;
import dev.rappel.engine.value.Value;
import java.io.StringWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders parsed template parts with Mustache.java, using strict bindings. Each tag is passed to
 * the library by index rather than by name, so a binding can recover its source position. The scope
 * stack holds a {@link TemplateRendering} followed by the {@link Value} of each enclosing section.
 */
final class MustacheRenderer extends DefaultMustacheFactory {
    private final List<TemplatePart.Name> names = new ArrayList<>();
    private final Mustache mustache;

    MustacheRenderer(List<TemplatePart> parts) {
        super(_ -> null);
        setObjectHandler(new Strict(names));
        mustache = build(parts);
        mustache.init();
    }

    /** The scope of a boolean section, which has no current item. */
    private record Plain() {}

    /** A tag and its resolved value. */
    private record Found(TemplatePart.Name name, TemplateRendering filling, Optional<Value> value) {}

    private Mustache build(List<TemplatePart> parts) {
        MustacheVisitor visitor = createMustacheVisitor();
        StringBuilder literal = new StringBuilder();
        for (TemplatePart part : parts) {
            if (part instanceof TemplatePart.Literal text) {
                literal.append(text.text());
                continue;
            }
            visitor.write(CONTEXT, literal.toString());
            literal.setLength(0);
            switch (part) {
                case TemplatePart.Literal _ -> {}
                case TemplatePart.Value value -> visitor.value(CONTEXT, number(value.name()), false);
                case TemplatePart.Section section -> {
                    String number = number(section.name());
                    Mustache inner = build(section.parts());
                    if (section.inverted()) {
                        visitor.notIterable(CONTEXT, number, inner);
                    } else {
                        visitor.iterable(CONTEXT, number, inner);
                    }
                }
            }
        }
        visitor.write(CONTEXT, literal.toString());
        return visitor.mustache(CONTEXT);
    }

    private static final TemplateContext CONTEXT = new TemplateContext("{{", "}}", "template", 0, false);

    private String number(TemplatePart.Name name) {
        names.add(name);
        return Integer.toString(names.size() - 1);
    }

    /**
     * @throws RenderFailure if a value is missing or has the wrong type for its tag
     */
    String fill(TemplateRendering filling) {
        StringWriter writer = new StringWriter();
        List<Object> scopes = new ArrayList<>();
        scopes.add(filling);
        try {
            mustache.execute(writer, scopes);
        } catch (MustacheException failure) {
            throw unwrap(failure);
        }
        return writer.toString();
    }

    private static RuntimeException unwrap(MustacheException failure) {
        Throwable at = failure;
        while (at != null) {
            if (at instanceof RenderFailure renderFailure) {
                return renderFailure;
            }
            at = at.getCause();
        }
        return failure;
    }

    /**
     * An object handler that resolves values only through the {@link TemplateRendering}. It never uses reflection or
     * substitutes an empty string for a missing value.
     */
    private record Strict(List<TemplatePart.Name> names) implements ObjectHandler {
        @Override
        public Binding createBinding(@Nullable String number, TemplateContext context, Code code) {
            // Literals have no name, and the root template is named after its file.
            if (number == null || number.equals(context.file())) {
                return _ -> {
                    throw new IllegalStateException("literals and templates have no binding");
                };
            }
            TemplatePart.Name name = names.get(Integer.parseInt(number));
            return scopes -> {
                TemplateRendering filling = (TemplateRendering) scopes.getFirst();
                List<Value> items = scopes.stream()
                        .filter(Value.class::isInstance)
                        .map(Value.class::cast)
                        .toList();
                return new Found(
                        name,
                        filling,
                        code instanceof IterableCode ? filling.condition(name, items) : filling.find(name, items));
            };
        }

        @Override
        public String stringify(Object object) {
            Found found = (Found) object;
            return found.value.map(v -> found.filling.text(found.name, v)).orElse("");
        }

        @Override
        public Writer iterate(Iteration iteration, Writer writer, Object object, List<Object> scopes) {
            Writer last = writer;
            for (Optional<Value> item : rounds((Found) object)) {
                ((Found) object)
                        .filling.countIteration(
                                ((Found) object).name,
                                ((StringWriter) last).getBuffer().length());
                Object round = item.isPresent() ? item.get() : new Plain();
                last = iteration.next(last, round, scopes);
            }
            return last;
        }

        @Override
        public Writer falsey(Iteration iteration, Writer writer, Object object, List<Object> scopes) {
            Found found = (Found) object;
            boolean empty = found.value.isPresent() && rounds(found).isEmpty();
            return empty ? iteration.next(writer, new Plain(), scopes) : writer;
        }

        private static List<Optional<Value>> rounds(Found found) {
            return found.value.map(v -> found.filling.iterations(found.name, v)).orElse(List.of());
        }

        @Override
        public Wrapper find(String name, List<Object> scopes) {
            throw new IllegalStateException("values are resolved through bindings only");
        }

        @Override
        public Object coerce(Object object) {
            return object;
        }
    }
}
