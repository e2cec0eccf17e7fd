package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import java.util.List;
import java.util.function.Supplier;

/** A cursor over tokens that bounds the depth of the syntax tree. */
final class Tokens {
    private final List<Token> tokens;
    private int at;
    private int depth;

    Tokens(List<Token> tokens) {
        this.tokens = tokens;
    }

    Token peek() {
        return tokens.get(at);
    }

    Token peek(int offset) {
        return tokens.get(Math.clamp(at + (long) offset, 0, tokens.size() - 1));
    }

    Token next() {
        Token token = peek();
        at = Math.min(at + 1, tokens.size() - 1);
        return token;
    }

    boolean is(String word) {
        return is(0, word);
    }

    boolean is(int offset, String word) {
        Token token = peek(offset);
        return (token.kind() == Token.Kind.NAME || token.kind() == Token.Kind.OPERATOR)
                && token.text().equals(word);
    }

    boolean accept(String word) {
        boolean found = is(word);
        if (found) {
            next();
        }
        return found;
    }

    void expect(String word) {
        if (!accept(word)) {
            throw expected("`" + word + "`");
        }
    }

    String expect(Token.Kind kind) {
        if (peek().kind() != kind) {
            throw expected(kind == Token.Kind.NAME ? "a name" : "the end of the expression");
        }
        return next().text();
    }

    JinjaException expected(String what) {
        return JinjaException.syntax("expected " + what).at(peek().span());
    }

    /** Adds a level until the enclosing {@link #nested} call returns. */
    void descend() {
        if (++depth > Budget.MAX_DEPTH) {
            throw JinjaException.limit("nested too deeply", Budget.MAX_DEPTH).at(peek().span());
        }
    }

    <T> T nested(Supplier<T> parser) {
        int outer = depth;
        descend();
        T result = parser.get();
        depth = outer;
        return result;
    }
}
