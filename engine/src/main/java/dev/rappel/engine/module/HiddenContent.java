package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Marks an act with data that plans and reports neither show nor store. A journal has it only sealed.
 *
 * @param saved what stands for the data in an act that was read from a plan
 */
public record HiddenContent(Scope scope, Optional<Saved> saved) implements Effect {
    public static final HiddenContent ARGUMENTS = new HiddenContent(Scope.ARGUMENTS, Optional.empty());
    public static final HiddenContent CONTEXT = new HiddenContent(Scope.CONTEXT, Optional.empty());
    public static final HiddenContent PRIVATE_FILE = new HiddenContent(Scope.PRIVATE_FILE, Optional.empty());
    private static final HiddenContent BY_REQUEST = new HiddenContent(Scope.BY_REQUEST, Optional.empty());

    private static final int READ_BY_OTHERS = 0004;

    /** What is hidden, from the least to the most. */
    public enum Scope {
        /** What the steps are given besides a user's command, such as a command's input and environment. */
        ARGUMENTS,
        /** Also the lines of a file that do not change. */
        CONTEXT,
        /** Also all of a file, because other users may not read it before or after the act. */
        PRIVATE_FILE,
        /** All of a file, for a task with {@code diff: false}. Not even a journal has it. */
        BY_REQUEST
    }

    /** The value of a task's keyword {@code diff}. */
    public enum Request {
        NONE,
        SHOW,
        HIDE
    }

    /** @param digest keyed, and equal for acts whose hidden data is equal */
    public record Saved(String digest, Optional<ChangedLines> lines) {}

    /** Returns the act's mark that hides the most. */
    public static Optional<HiddenContent> of(Act act) {
        return act.effects(HiddenContent.class).max(Comparator.comparing(HiddenContent::scope));
    }

    public static Optional<Scope> scopeOf(Act act) {
        return of(act).map(HiddenContent::scope);
    }

    /** Whether at least a part of the act's file is hidden. */
    public static boolean hidesFile(Act act) {
        return scopeOf(act).filter(scope -> scope != Scope.ARGUMENTS).isPresent();
    }

    public static boolean isPrivate(int mode) {
        return (mode & READ_BY_OTHERS) == 0;
    }

    /** Returns the part of an act's difference that may be shown. */
    public static Optional<Act.Difference> visible(Act act) {
        return switch (scopeOf(act).orElse(Scope.ARGUMENTS)) {
            case ARGUMENTS -> act.difference();
            case CONTEXT -> act.difference().map(HiddenContent::withoutContext);
            case PRIVATE_FILE, BY_REQUEST -> Optional.empty();
        };
    }

    private static Act.Difference withoutContext(Act.Difference whole) {
        return whole.before() instanceof Value.Text(String before) && whole.after() instanceof Value.Text(String after)
                ? new Act.Difference(linesOnlyIn(before, after), linesOnlyIn(after, before))
                : whole;
    }

    private static Value linesOnlyIn(String text, String other) {
        Set<String> common = other.lines().collect(Collectors.toSet());
        return new Value.Text(text.lines()
                .filter(line -> !common.contains(line))
                .map(line -> line + "\n")
                .collect(Collectors.joining()));
    }

    /** Returns how many lines of its file an act changes, if that is known. */
    public static Optional<ChangedLines> changedLines(Act act) {
        Optional<Saved> saved = of(act).flatMap(HiddenContent::saved);
        return saved.isPresent() ? saved.get().lines() : act.difference().flatMap(ChangedLines::of);
    }

    /** Adds the marks that follow from an act's steps, so that no module can forget them, and applies {@code diff}. */
    public static <S> Change<S> apply(Change<S> change, Request request) {
        return change instanceof Change.Some<S> some
                ? new Change.Some<>(
                        some.acts().stream().map(act -> apply(act, request)).toList(), some.promised(), some.unknown())
                : change;
    }

    private static Act apply(Act act, Request request) {
        List<Effect> effects = new ArrayList<>(act.effects());
        if (act.steps().stream().anyMatch(HiddenContent::hasEnvironment)) {
            effects.add(ARGUMENTS);
        }
        if (request == Request.SHOW) {
            effects.removeAll(List.of(CONTEXT, PRIVATE_FILE));
        } else if (request == Request.HIDE) {
            if (act.difference().isPresent() || act.steps().stream().anyMatch(Step.Put.class::isInstance)) {
                effects.add(BY_REQUEST);
            }
        } else if (!hidesFile(act) && act.steps().stream().anyMatch(step -> writesPrivateText(act, step))) {
            effects.add(PRIVATE_FILE);
        }
        return act.withEffects(effects);
    }

    private static boolean hasEnvironment(Step step) {
        return step instanceof Step.Run(Script script) && !script.environment().isEmpty();
    }

    /** The mode of an upload to another path says nothing: a staged file is private until it is moved. */
    private static boolean writesPrivateText(Act act, Step step) {
        return step instanceof Step.Put(Upload upload)
                && isPrivate(Integer.parseInt(upload.mode(), 8))
                && (act.difference().isPresent()
                        ? upload.target().equals(act.subject())
                        : upload.content() instanceof FileContent.Inline);
    }
}
