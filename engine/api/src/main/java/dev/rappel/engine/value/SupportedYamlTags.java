package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Interprets the supported YAML tags and rejects all others. */
final class SupportedYamlTags {
    private static final String CORE = "tag:yaml.org,2002:";

    /** Standard YAML tags that are accepted because they only restate the kind of the node. */
    private static final Set<String> HARMLESS = Set.of(CORE + "map", CORE + "seq");

    private SupportedYamlTags() {}

    /** The effect of a tag, which applies to the tagged value and all values nested in it. */
    record Marks(boolean secret, boolean verbatim) {}

    /** Whether the tag forces a plain scalar to be a string. */
    static boolean isText(@Nullable String tag) {
        return tag != null && (tag.equals("!") || tag.equals(CORE + "str"));
    }

    static boolean isVault(@Nullable String tag) {
        return "!vault".equals(tag) || "!vault-encrypted".equals(tag);
    }

    static Marks read(
            SourceText source,
            int start,
            int end,
            String tag,
            boolean scalar,
            Marks outer,
            DiagnosticCollector problems) {
        String text = source.text();
        int from = Math.min(Math.max(start, text.indexOf('!', start)), end);
        int to = from;
        while (to < end && !Character.isWhitespace(text.charAt(to))) {
            to++;
        }
        SourceSpan span = source.span(from, to);
        return switch (tag) {
            case "!secret" -> new Marks(true, outer.verbatim);
            case "!unsafe" -> new Marks(outer.secret, true);
            case "!vault", "!vault-encrypted" -> {
                // Reached only by a value that could not be decrypted.
                problems.add(vault(span));
                yield new Marks(true, true);
            }
            default -> {
                if (!(scalar ? isText(tag) : HARMLESS.contains(tag) || tag.equals("!"))) {
                    problems.add(refused(tag, span));
                }
                yield outer;
            }
        };
    }

    private static Diagnostic vault(SourceSpan span) {
        return Diagnostic.error(YamlErrorCode.VAULT, "this value is encrypted with ansible-vault", span)
                .label(Vault.current().valueFailureReason())
                .help(Vault.PASSWORD_HELP);
    }

    private static Diagnostic refused(String tag, SourceSpan span) {
        String shown = tag.startsWith(CORE) ? "!!" + tag.substring(CORE.length()) : tag;
        Diagnostic refused = Diagnostic.error(
                        YamlErrorCode.TAG, "the tag `" + UntypedDecoder.shorten(shown) + "` is not supported", span)
                .note("supported tags: `!secret`, `!unsafe` and `!!str`");
        if (shown.startsWith("!!python/") || shown.startsWith("!!java") || shown.contains(".")) {
            return refused.note("Rappel never instantiates classes from tags");
        }
        return tag.startsWith(CORE)
                ? refused.help("remove the tag: the type of a value is inferred from its context")
                : refused.help("if this is a string that begins with `!`, quote it");
    }
}
