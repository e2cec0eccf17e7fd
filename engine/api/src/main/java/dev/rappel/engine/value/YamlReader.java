package dev.rappel.engine.value;

import dev.rappel.engine.text.AllowedCharacters;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.ScannerImpl;

/**
 * Reads YAML 1.1, as Ansible does, into {@link YamlNode}s with source positions.
 *
 * <p>Only SnakeYAML's event parser is used, so the library never builds nodes, resolves types or constructs objects,
 * and no tag can name a class. Parser state is kept on the heap, so no document can overflow the stack. Parser
 * exceptions are converted to diagnostics.
 *
 * <p>Unparsable input yields no node. A recoverable error, such as a duplicate key or an unsupported tag, is added to
 * {@code problems} and still yields a node so that all errors can be shown at once. Check {@link
 * DiagnosticCollector#hasErrors} before using the node.
 */
public final class YamlReader {
    /** The purpose of a file, which decides what it may contain. */
    public enum Dialect {
        /** Playbooks, in which merge keys and empty files are errors. */
        PLAYBOOK(50),
        /**
         * Inventories and variable files, which often come from Ansible. Merge keys are allowed, an empty file is
         * read as null, and the alias limit is high enough for every host to refer to a shared mapping.
         */
        VARIABLES(100_000);

        final int aliases;

        Dialect(int aliases) {
            this.aliases = aliases;
        }
    }

    /** The maximum number of values in a document, with aliases expanded. */
    static final int MAX_VALUES = 1_000_000;

    /** The maximum nesting depth of collections. */
    static final int MAX_DEPTH = 50;

    static {
        // JSON and PyYAML accept an escaped slash; this map is how SnakeYAML is extended.
        ScannerImpl.ESCAPE_REPLACEMENTS.put('/', "/");
    }

    /** The maximum total number of characters re-parsed while replacing tabs. */
    private static final long MAX_REPARSED_CHARS = 50_000_000;

    private YamlReader() {}

    /** Reads a playbook, which must contain exactly one YAML document. */
    public static Optional<YamlNode> read(SourceText source, DiagnosticCollector problems) {
        return read(source, Dialect.PLAYBOOK, problems);
    }

    /** Reads a file that must contain exactly one document. */
    public static Optional<YamlNode> read(SourceText source, Dialect dialect, DiagnosticCollector problems) {
        return documents(source, dialect, true, problems).stream().findFirst();
    }

    /** Reads the documents of a file, stopping at the first that cannot be parsed. */
    public static List<YamlNode> readAll(SourceText source, Dialect dialect, DiagnosticCollector problems) {
        return documents(source, dialect, false, problems);
    }

    private static List<YamlNode> documents(SourceText source, Dialect dialect, boolean one, DiagnosticCollector all) {
        DiagnosticCollector problems = new DiagnosticCollector();
        List<YamlNode> found = inOrder(source, dialect, one, problems);
        problems.sorted().forEach(all::add);
        return found;
    }

    private static List<YamlNode> inOrder(
            SourceText source, Dialect dialect, boolean one, DiagnosticCollector problems) {
        if (!AllowedCharacters.check(source, problems)) {
            return List.of();
        }
        Optional<Diagnostic> tooLong = LongLineCheck.in(source);
        if (tooLong.isPresent()) {
            problems.add(tooLong.get());
            return List.of();
        }
        CodePointOffsets offsets = new CodePointOffsets(source.text());
        StringBuilder text = new StringBuilder(source.text());
        for (long read = text.length(); ; read += text.length()) {
            DiagnosticCollector found = new DiagnosticCollector();
            try {
                List<YamlNode> nodes = parsed(source, text.toString(), offsets, dialect, one, found);
                problems.addAll(found);
                return nodes;
            } catch (MarkedYAMLException e) {
                if (dialect == Dialect.VARIABLES
                        && read < MAX_REPARSED_CHARS
                        && isTabReplaced(text, offsets.at(e.getProblemMark()))) {
                    continue;
                }
                SyntaxErrorMasking.hide(source);
                Diagnostic mistake = new YamlErrorExplainer(source, offsets, e).explained();
                // The parse error supersedes an earlier diagnostic at the same position.
                found.removeIf(d -> isSamePlace(d, mistake));
                problems.addAll(found);
                problems.add(mistake);
                return List.of();
            }
        }
    }

    /**
     * Replaces tabs with spaces where they separate a key, a value and a comment. Ansible's parser, libyaml, accepts
     * tabs in these positions, but SnakeYAML does not.
     *
     * @return whether a tab was replaced
     */
    private static boolean isTabReplaced(StringBuilder text, int at) {
        int before = Math.min(at, text.length()) - 1;
        while (before >= 0 && (text.charAt(before) == ' ' || text.charAt(before) == '\t')) {
            before--;
        }
        if (at >= text.length() || text.charAt(at) != '\t' || before < 0 || "\r\n".indexOf(text.charAt(before)) >= 0) {
            return false;
        }
        for (int i = at; i < text.length() && text.charAt(i) == '\t'; i++) {
            text.setCharAt(i, ' ');
        }
        return true;
    }

    private static List<YamlNode> parsed(
            SourceText source,
            String text,
            CodePointOffsets offsets,
            Dialect dialect,
            boolean one,
            DiagnosticCollector problems) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        Parser parser = new ParserImpl(new StreamReader(text), options);
        YamlNodeBuilder builder = new YamlNodeBuilder(source, offsets, parser, dialect, problems);
        List<YamlNode> found = new ArrayList<>();
        SourceSpan first = source.span(0, 0);
        try {
            builder.next();
            while (builder.peek().is(Event.ID.DocumentStart)) {
                DocumentStartEvent start = (DocumentStartEvent) builder.next();
                if (one && !found.isEmpty()) {
                    problems.add(second(offsets.span(source, start), first));
                    return Collections.unmodifiableList(found);
                }
                first = offsets.span(source, start);
                found.add(builder.document());
                builder.next();
            }
        } catch (YamlNodeBuilder.Refused e) {
            problems.add(e.diagnostic());
            return List.of();
        } catch (MarkedYAMLException e) {
            // The caller may retry after replacing a tab.
            throw e;
        } catch (ReaderException e) {
            SyntaxErrorMasking.hide(source);
            problems.add(unreadable(source, offsets.at(e.getPosition())));
            return List.of();
        } catch (YAMLException | IllegalArgumentException | IndexOutOfBoundsException e) {
            // The scanner throws these for escapes and version numbers that Java cannot represent.
            SyntaxErrorMasking.hide(source);
            problems.add(unreadable(source, builder.reached()));
            return List.of();
        }
        if (found.isEmpty()) {
            return empty(source, dialect, problems);
        }
        return Collections.unmodifiableList(found);
    }

    private static List<YamlNode> empty(SourceText source, Dialect dialect, DiagnosticCollector problems) {
        if (dialect == Dialect.PLAYBOOK) {
            problems.add(Diagnostic.error(YamlErrorCode.EMPTY_DOCUMENT, "the file is empty", source.span(0, 0)));
            return List.of();
        }
        return List.of(new YamlNode.Scalar("", YamlNode.Style.PLAIN, false, source.span(0, 0)));
    }

    private static boolean isSamePlace(Diagnostic one, Diagnostic other) {
        return one.code().id().equals(other.code().id())
                && one.span().map(SourceSpan::start).equals(other.span().map(SourceSpan::start));
    }

    private static Diagnostic second(SourceSpan here, SourceSpan first) {
        return Diagnostic.error(YamlErrorCode.MANY_DOCUMENTS, "a second document in the same file", here)
                .label("it begins here")
                .related(first, "the first one begins here")
                .help("remove this `---`, or move the rest to a separate file");
    }

    private static Diagnostic unreadable(SourceText source, int at) {
        int place = Math.min(at, source.text().length());
        return Diagnostic.error(YamlErrorCode.YAML_SYNTAX, "invalid YAML", source.span(place, place));
    }
}
