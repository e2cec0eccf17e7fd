package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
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
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"\n]*+\"|\\S)++");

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

    /** An effect after which other users may no longer be able to read files. */
    public interface Restriction extends Effect {
        boolean hides(String path);
    }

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
        if (!(whole.before() instanceof Value.Text(String before)
                && whole.after() instanceof Value.Text(String after))) {
            return whole;
        }
        String removed = linesOnlyIn(before, after);
        String added = linesOnlyIn(after, before);
        return new Act.Difference(wordsOnlyIn(removed, added), wordsOnlyIn(added, removed));
    }

    private static String linesOnlyIn(String text, String other) {
        Set<String> common = other.lines().collect(Collectors.toSet());
        return text.lines()
                .filter(line -> !common.contains(line))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** One line can hold several settings, as a unit's {@code Environment=} does. Those that stay are left out. */
    private static Value wordsOnlyIn(String text, String other) {
        Set<String> common = WORD.matcher(other)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.contains("="))
                .collect(Collectors.toSet());
        return new Value.Text(WORD.matcher(text)
                .replaceAll(word -> common.contains(word.group()) ? "…" : "$0")
                .replaceAll("…(?: …)+", "…"));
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

    /** Hides the files that the planned acts hide. A plan also knows which files later tasks make private. */
    public static <S> Change<S> asPlanned(Change<S> change, List<Act> planned) {
        Set<String> hidden = planned.stream()
                .filter(act -> scopeOf(act).equals(Optional.of(Scope.PRIVATE_FILE)))
                .map(Act::subject)
                .collect(Collectors.toSet());
        return change instanceof Change.Some<S>(var acts, var promised, var unknown)
                ? new Change.Some<>(withPrivateFiles(acts, hidden::contains), promised, unknown)
                : change;
    }

    /** Marks the acts that would show one of these files. */
    public static List<Act> withPrivateFiles(List<Act> acts, Predicate<String> isPrivate) {
        return acts.stream()
                .map(act -> act.difference().isPresent() && !hidesFile(act) && isPrivate.test(act.subject())
                        ? act.withAddedEffects(List.of(PRIVATE_FILE))
                        : act)
                .toList();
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
