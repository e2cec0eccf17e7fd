package dev.rappel.engine.text;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats diagnostics as JSON lines. Source text is omitted because it may contain secrets. Lines
 * and columns start at 1; the end position is exclusive.
 */
public final class DiagnosticJson {

    private DiagnosticJson() {}

    public static ObjectNode of(Diagnostic diagnostic) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("code", diagnostic.code().id())
                .put("severity", diagnostic.severity() == Diagnostic.Severity.ERROR ? "error" : "warning")
                .put("title", diagnostic.title());
        diagnostic.span().ifPresent(span -> putLocation(json, span));
        json.put("label", diagnostic.label());
        diagnostic.notes().forEach(json.putArray("notes")::add);
        diagnostic.helps().forEach(json.putArray("helps")::add);
        ArrayNode related = json.putArray("related");
        for (Diagnostic.Related other : diagnostic.related()) {
            putLocation(related.addObject(), other.span()).put("label", other.label());
        }
        return json;
    }

    private static ObjectNode putLocation(ObjectNode json, SourceSpan span) {
        SourceText source = span.source();
        return json.put("file", source.name())
                .put("line", span.line())
                .put("column", span.column())
                .put("endLine", source.line(span.end()))
                .put("endColumn", source.column(span.end()));
    }
}
