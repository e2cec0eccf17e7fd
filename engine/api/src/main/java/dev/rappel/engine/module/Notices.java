package dev.rappel.engine.module;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Notes and hazards, in the order in which they were raised. Those that differ only in their hosts are merged. */
public record Notices(List<Notice> all) {
    public static final Notices NONE = new Notices(List.of());

    private static final NoteKind PLUG_IN = new NoteKind("plug-in");

    public Notices {
        Map<Notice, Set<String>> hosts = new LinkedHashMap<>();
        for (Notice notice : all) {
            hosts.computeIfAbsent(notice.on(List.of()), _ -> new LinkedHashSet<>())
                    .addAll(notice.hosts());
        }
        List<Notice> merged = new ArrayList<>();
        hosts.forEach((notice, names) -> merged.add(notice.on(List.copyOf(names))));
        all = List.copyOf(merged);
    }

    public static Notices of(Notice... notices) {
        return new Notices(List.of(notices));
    }

    public static Notices of(Collection<? extends Notice> notices) {
        return new Notices(List.copyOf(notices));
    }

    /** Returns notes for the texts of a plug-in that declares no kinds. */
    static Notices ofPlugIn(List<String> texts) {
        return of(texts.stream().map(PLUG_IN::of).toList());
    }

    public Notices and(Notices others) {
        return others.isEmpty()
                ? this
                : of(Stream.concat(all.stream(), others.all.stream()).toList());
    }

    /** Attributes those that name no host to this one. */
    public Notices on(String host) {
        return of(all.stream()
                .map(notice -> notice.hosts().isEmpty() ? notice.on(List.of(host)) : notice)
                .toList());
    }

    /** Replaces each hazard. */
    public Notices mapHazards(Function<Hazard, ? extends Notice> replacement) {
        return of(all.stream()
                .map(notice -> notice instanceof Hazard hazard ? replacement.apply(hazard) : notice)
                .toList());
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    public List<Note> notes() {
        return all.stream().filter(Note.class::isInstance).map(Note.class::cast).toList();
    }

    public List<Hazard> hazards() {
        return all.stream()
                .filter(Hazard.class::isInstance)
                .map(Hazard.class::cast)
                .toList();
    }

    /** Returns the {@link Notice#line} of each note. */
    public List<String> noteLines() {
        return notes().stream().map(Note::line).toList();
    }

    /** Whether these include a notice, perhaps for further hosts. */
    public boolean includes(Notice notice) {
        Notice anywhere = notice.on(List.of());
        return all.stream()
                .anyMatch(known ->
                        known.on(List.of()).equals(anywhere) && known.hosts().containsAll(notice.hosts()));
    }
}
