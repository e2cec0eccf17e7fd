package dev.rappel.engine.inventory;

import dev.rappel.engine.value.Value;
import java.util.Optional;

/** A template with {@code {{ expressions }}} and {@code {% if %}} blocks. */
final class JinjaText {
    private final String text;
    private final JinjaRenderer renderer;
    private int at;
    private boolean secret;
    private int conditions;

    JinjaText(String text, JinjaRenderer renderer) {
        this.text = text;
        this.renderer = renderer;
    }

    /**
     * Renders the template. A template that is a single expression yields that expression's value
     * unconverted.
     */
    Value value() throws JinjaExpression.UnresolvedException {
        String whole = text.strip();
        if (whole.matches("(?s)\\{\\{[^-].*[^-]}}") && whole.indexOf("}}") == whole.length() - 2) {
            return new JinjaExpression(whole.substring(2, whole.length() - 2), renderer)
                    .value()
                    .orElseThrow(JinjaExpression.UnresolvedException::new);
        }
        StringBuilder out = new StringBuilder();
        if (!renderBlock(out, true).isEmpty()) {
            throw new JinjaExpression.UnresolvedException();
        }
        Value rendered = new Value.Text(JinjaRenderer.checkLength(out.toString()));
        return secret ? new Value.Secret(rendered) : rendered;
    }

    /**
     * Renders up to the end of the current block.
     *
     * @param emit whether to emit output; false in a branch that is not taken
     * @return the content of the tag that ends the block, or an empty string at the end of the
     *     template
     */
    private String renderBlock(StringBuilder out, boolean emit) throws JinjaExpression.UnresolvedException {
        while (true) {
            int open = next();
            append(out, text.substring(at, open), emit);
            if (open == text.length()) {
                at = open;
                return "";
            }
            boolean value = text.startsWith("{{", open);
            int close = text.indexOf(value ? "}}" : "%}", open);
            if (close < 0 || text.startsWith("{#", open)) {
                throw new JinjaExpression.UnresolvedException();
            }
            String inner = text.substring(open + 2, close);
            at = close + 2;
            if (inner.startsWith("-")) {
                out.setLength(out.toString().stripTrailing().length());
                inner = inner.substring(1);
            }
            if (inner.endsWith("-")) {
                inner = inner.substring(0, inner.length() - 1);
                while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
                    at++;
                }
            }
            String content = inner.strip();
            if (value) {
                if (emit) {
                    print(out, new JinjaExpression(content, renderer).value());
                }
            } else if (content.startsWith("if ")) {
                renderConditional(out, content.substring(3), emit);
            } else {
                return content;
            }
        }
    }

    private int next() {
        for (int i = at; i + 1 < text.length(); i++) {
            if (text.charAt(i) == '{' && "{%#".indexOf(text.charAt(i + 1)) >= 0) {
                return i;
            }
        }
        return text.length();
    }

    private void renderConditional(StringBuilder out, String condition, boolean emit)
            throws JinjaExpression.UnresolvedException {
        if (++conditions > JinjaRenderer.MAX_DEPTH) {
            throw new JinjaExpression.UnresolvedException();
        }
        boolean open = emit;
        boolean branchTaken = open && JinjaExpression.isTrue(new JinjaExpression(condition, renderer).value());
        while (true) {
            String end = renderBlock(out, branchTaken);
            open &= !branchTaken;
            if (end.equals("endif")) {
                return;
            } else if (end.equals("else")) {
                branchTaken = open;
            } else if (end.startsWith("elif ")) {
                branchTaken = open && JinjaExpression.isTrue(new JinjaExpression(end.substring(5), renderer).value());
            } else {
                throw new JinjaExpression.UnresolvedException();
            }
        }
    }

    private void print(StringBuilder out, Optional<Value> value) throws JinjaExpression.UnresolvedException {
        Value found = value.orElseThrow(JinjaExpression.UnresolvedException::new);
        secret |= found instanceof Value.Secret;
        out.append(JinjaExpression.written(found));
    }

    private static void append(StringBuilder out, String additional, boolean emit) {
        if (emit) {
            out.append(additional);
        }
    }
}
