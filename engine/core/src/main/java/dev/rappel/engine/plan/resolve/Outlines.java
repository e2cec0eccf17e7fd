package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.value.NameBindings;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the addresses of plays and tasks. */
public final class Outlines {
    private Outlines() {}

    static Outline of(List<Play> plays, DigestKey key) {
        return new Outline(
                key.fingerprint(),
                plays.stream()
                        .map(play -> new Outline.PlayAddress(
                                key.digest(play.title()),
                                play.tasks().stream()
                                        .map(task -> address(task, key))
                                        .toList()))
                        .toList());
    }

    private static Outline.TaskAddress address(Task task, DigestKey key) {
        String module = task.module().name();
        String content = Stream.of(
                        new TreeMap<>(task.argumentSources()),
                        task.loop().map(loop -> loop.span().text()),
                        task.delegateTo().map(delegate -> delegate.span().text()))
                .map(Object::toString)
                .collect(Collectors.joining("\n"));
        return new Outline.TaskAddress(
                module,
                name(CallResolver.title(task, _ -> new NameBindings.Unknown()), module, key),
                Optional.of(key.digest(content)));
    }

    /** Returns the addresses that follow from a plan alone, for journals that have none. */
    public static Outline of(Plan plan, DigestKey key) {
        return new Outline(
                key.fingerprint(),
                plan.plays().stream()
                        .map(play -> new Outline.PlayAddress(
                                key.digest(play.title()),
                                play.tasks().stream()
                                        .map(task -> new Outline.TaskAddress(
                                                task.module(),
                                                name(task.title(), task.module(), key),
                                                Optional.empty()))
                                        .toList()))
                        .toList());
    }

    private static Optional<String> name(String title, String module, DigestKey key) {
        return title.equals(module) ? Optional.empty() : Optional.of(key.digest(title));
    }
}
