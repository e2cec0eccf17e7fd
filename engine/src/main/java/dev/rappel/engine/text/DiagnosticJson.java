package dev.rappel.engine.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Formats diagnostics as JSON lines. Source text is omitted because it may contain secrets. Lines
 * and columns start at 1; the end position is exclusive.
 */
public final class DiagnosticJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private DiagnosticJson() {}

    /** Returns one JSON object, without a trailing newline. */
    public static String line(Diagnostic diagnostic) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("code", diagnostic.code().id());
            json.writeStringField("severity", diagnostic.severity() == Diagnostic.Severity.ERROR ? "error" : "warning");
            json.writeStringField("title", diagnostic.title());
            if (diagnostic.span().isPresent()) {
                writeLocation(json, diagnostic.span().get());
            }
            json.writeStringField("label", diagnostic.label());
            writeStrings(json, "notes", diagnostic.notes());
            writeStrings(json, "helps", diagnostic.helps());
            json.writeArrayFieldStart("related");
            for (Diagnostic.Related other : diagnostic.related()) {
                json.writeStartObject();
                writeLocation(json, other.span());
                json.writeStringField("label", other.label());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void writeLocation(JsonGenerator json, SourceSpan span) throws IOException {
        SourceText source = span.source();
        json.writeStringField("file", source.name());
        json.writeNumberField("line", span.line());
        json.writeNumberField("column", span.column());
        json.writeNumberField("endLine", source.line(span.end()));
        json.writeNumberField("endColumn", source.column(span.end()));
    }

    private static void writeStrings(JsonGenerator json, String name, List<String> texts) throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }
}
