package dev.rappel.modules.config;

import java.util.Locale;

/** The {@code state} of something that either exists or does not. */
public enum Presence {
    PRESENT,
    ABSENT;

    /** Returns the word that tasks use. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
