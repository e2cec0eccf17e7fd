package dev.rappel.ansible.jinja;

import dev.rappel.engine.text.SourceSpan;

/** A token; the text of a string literal is already unescaped. */
record Token(Kind kind, String text, SourceSpan span) {
    enum Kind {
        DATA,
        PRINT,
        STATEMENT,
        CLOSE,
        NAME,
        NUMBER,
        STRING,
        OPERATOR,
        END
    }
}
