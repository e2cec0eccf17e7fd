package dev.rappel.engine.secret;

/** Receives secrets as they are resolved. */
public interface SecretSink {
    /** Discards everything, for evaluations whose result is neither shown nor stored. */
    SecretSink NONE = new SecretSink() {
        @Override
        public void add(String secret) {}

        @Override
        public void addHidden(String text) {}

        @Override
        public void addInferred(String name, String value) {}
    };

    /** Registers a value that the user has marked as secret. It is never written to any file. */
    void add(String secret);

    /** Registers an argument of a {@code no_log} task. It is written only if it is also an inferred secret. */
    void addHidden(String text);

    /**
     * Registers a value that is taken for a secret because of its name or use. It may be kept in a {@link SecretsFile}.
     * If it could be mistaken for other text, it is masked only where it is assigned to this name.
     */
    void addInferred(String name, String value);
}
