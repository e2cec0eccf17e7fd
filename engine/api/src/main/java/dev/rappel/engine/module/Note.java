package dev.rappel.engine.module;

import java.util.List;

/** Something that is worth knowing, and harms nothing. Created by a {@link NoteKind}. */
public record Note(String name, List<String> hosts, String text) implements Notice {
    /** What precedes a note in text output. */
    public static final String LABEL = "note: ";

    public Note {
        hosts = List.copyOf(hosts);
    }

    @Override
    public Note on(List<String> others) {
        return new Note(name, others, text);
    }

    public Note on(String host) {
        return on(List.of(host));
    }
}
