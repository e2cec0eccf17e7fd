package dev.rappel.engine.text;

/** Errors in reading or decoding a file, before it is parsed: R0101 to R0109. */
public enum SourceErrorCode implements DiagnosticCode {
    FILE_MISSING("R0101"),
    NOT_A_FILE("R0102"),
    UNREADABLE("R0103"),
    TOO_LARGE("R0104"),
    NOT_UTF8("R0105"),
    CONTROL_CHARACTER("R0107"),
    HIDDEN_CHARACTER("R0108");

    private final String id;

    SourceErrorCode(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }
}
