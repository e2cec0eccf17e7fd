package dev.rappel.engine.playbook.read;

import static dev.rappel.engine.playbook.model.DiagnosticPhrases.begin;

import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.PlaybookDraft.HandlerDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Loads a playbook and expands its imports, includes and blocks. */
final class IncludeResolver {
    /** The maximum nesting depth of includes. */
    static final int MAX_DEPTH = 20;

    /** The maximum number of tasks after includes are expanded. Nested includes can multiply the task count. */
    static final int MAX_TASKS = 20_000;

    private static final String INCLUDE = "include_tasks";
    private static final List<String> INCLUDES = List.of(INCLUDE, "import_tasks");
    private static final String IMPORT = "import_playbook";
    private static final List<String> INCLUDE_KEYWORDS =
            List.of("name", "when", "vars", "become", "become_user", "tags");
    private static final List<String> IMPORT_KEYWORDS = List.of("name", "when", "vars", "tags");

    private final PlaybookFileLoader files;
    private final DiagnosticCollector problems;
    private int taskCount;

    /** The blocks with {@code rescue} or {@code always} in the current play so far. */
    private int blockCount;

    /** Keeps the blocks of a hook apart from those of its play. */
    private String blockPrefix = "block ";

    IncludeResolver(PlaybookFileLoader files, DiagnosticCollector problems) {
        this.files = files;
        this.problems = problems;
    }

    /** A file and the chain of includes that leads to it. */
    private record Trail(
            PlaybookFileLoader.Opened file,
            List<YamlNode.Mapping> elements,
            List<BlockSection> sections,
            List<Step> steps) {
        record Step(PlaybookFileLoader.Opened file, SourceSpan place) {}

        Trail into(PlaybookFileLoader.Opened next, YamlNode.Mapping element, SourceSpan place) {
            List<YamlNode.Mapping> longer = new ArrayList<>(elements);
            longer.add(element);
            List<Step> further = new ArrayList<>(steps);
            further.add(new Step(file, place));
            return new Trail(next, longer, sections, further);
        }

        Trail inBlock(YamlNode.Mapping block, Optional<BlockSection> section) {
            return new Trail(
                    file,
                    Stream.concat(elements.stream(), Stream.of(block)).toList(),
                    Stream.concat(sections.stream(), section.stream()).toList(),
                    steps);
        }

        boolean contains(PlaybookFileLoader.Opened other) {
            return file.real().equals(other.real())
                    || steps.stream().anyMatch(s -> s.file().real().equals(other.real()));
        }
    }

    List<PlayDraft> plays(PlaybookFileLoader.Opened file) {
        List<PlayDraft> plays = new ArrayList<>();
        file.root().ifPresent(root -> plays(root, new Trail(file, List.of(), List.of(), List.of()), plays));
        return plays;
    }

    private void plays(YamlNode root, Trail trail, List<PlayDraft> plays) {
        if (!(root instanceof YamlNode.Sequence list)) {
            problems.add(
                    DiagnosticPhrases.wrongKind(PlaybookErrorCode.NOT_PLAYS, "a playbook must be a list of plays", root)
                            .help("begin each play with `- hosts: …`"));
            return;
        }
        for (YamlNode item : list.items()) {
            if (!(item instanceof YamlNode.Mapping play)) {
                problems.add(DiagnosticPhrases.wrongKind(PlaybookErrorCode.NOT_A_PLAY, "a play must be a mapping", item)
                        .help("begin each play with `- hosts: …`"));
                continue;
            }
            Optional<YamlNode.Entry> imported = play.entry(IMPORT).or(() -> play.entry("ansible.builtin." + IMPORT));
            if (imported.isPresent()) {
                enter(imported.get(), play, trail)
                        .ifPresent(next -> next.file().root().ifPresent(r -> plays(r, next, plays)));
            } else {
                blockCount = 0;
                plays.add(new PlayDraft(
                        play,
                        trail.file().directory(),
                        trail.elements(),
                        tasks(play.entry("tasks"), trail),
                        HandlerDraft.group(tasks(play.entry("handlers"), trail)),
                        tasks(guard(play), trail),
                        Map.of()));
            }
        }
    }

    /** Expands the tasks of a hook that are written in the play. */
    List<TaskDraft> hook(Hook hook, YamlNode list, Path directory) {
        return hook(
                hook,
                new PlaybookFileLoader.Opened(hook.keyword(), directory, directory, Optional.of(list)),
                list.span());
    }

    /** Expands the tasks of a hook's file. */
    List<TaskDraft> hook(Hook hook, PlaybookFileLoader.Opened file, SourceSpan place) {
        blockPrefix = hook.keyword() + " block ";
        List<TaskDraft> tasks = new ArrayList<>();
        included(place, new Trail(file, List.of(), List.of(BlockSection.of(hook)), List.of()), tasks);
        return tasks;
    }

    private static Optional<YamlNode.Entry> guard(YamlNode.Mapping play) {
        return play.entry("strategy")
                .map(YamlNode.Entry::value)
                .filter(YamlNode.Mapping.class::isInstance)
                .flatMap(strategy -> ((YamlNode.Mapping) strategy).entry("guard"));
    }

    private List<TaskDraft> tasks(Optional<YamlNode.Entry> list, Trail trail) {
        List<TaskDraft> tasks = new ArrayList<>();
        list.ifPresent(entry -> tasks(
                entry.value(),
                entry.key().span(),
                new Trail(trail.file(), List.of(), List.of(), trail.steps()),
                tasks));
        return tasks;
    }

    private void tasks(YamlNode node, SourceSpan place, Trail trail, List<TaskDraft> tasks) {
        if (!(node instanceof YamlNode.Sequence list)) {
            boolean nothing = node instanceof YamlNode.Scalar scalar && YamlNodes.isNull(scalar);
            if (!nothing) {
                problems.add(DiagnosticPhrases.wrongKind(PlaybookErrorCode.NOT_TASKS, "tasks must be a list", node)
                        .help("begin each task with `- `"));
            } else if (!trail.elements().isEmpty()) {
                problems.add(nothing(place));
            }
            return;
        }
        if (list.items().isEmpty() && !trail.elements().isEmpty()) {
            problems.add(nothing(place));
        }
        for (YamlNode item : list.items()) {
            if (taskCount > MAX_TASKS) {
                return;
            }
            if (!(item instanceof YamlNode.Mapping task)) {
                problems.add(DiagnosticPhrases.wrongKind(PlaybookErrorCode.NOT_TASKS, "a task must be a mapping", item)
                        .help("begin each task with `- name: …`"));
                continue;
            }
            if (Blocks.isBlock(task)) {
                block(task, trail, tasks);
                continue;
            }
            List<YamlNode.Scalar> misplaced = Blocks.failureKeys(task);
            misplaced.forEach(key -> problems.add(Blocks.withoutBlock(key)));
            if (!misplaced.isEmpty()
                    && task.entries().stream()
                            .allMatch(entry ->
                                    Blocks.KEYWORDS.contains(entry.key().text()))) {
                continue; // It has no module either, which needs no second error.
            }
            Optional<YamlNode.Entry> include = include(task);
            if (include.isPresent()) {
                enter(include.get(), task, trail)
                        .ifPresent(next -> included(include.get().value().span(), next, tasks));
            } else if (++taskCount <= MAX_TASKS) {
                tasks.add(Blocks.inherit(
                        new TaskDraft(task, trail.file().directory(), trail.elements(), trail.sections())));
            } else {
                problems.add(Diagnostic.error(
                                PlaybookErrorCode.TOO_DEEP, "there are more than " + MAX_TASKS + " tasks", begin(task))
                        .note("a file's tasks are counted each time the file is included"));
            }
        }
    }

    /** Adds the tasks of a block's parts in the order in which they run, whatever the order of their keys. */
    private void block(YamlNode.Mapping block, Trail trail, List<TaskDraft> tasks) {
        Blocks.checkKeywords(block, problems);
        Optional<String> id =
                Blocks.failureKeys(block).isEmpty() ? Optional.empty() : Optional.of(blockPrefix + ++blockCount);
        for (BlockSection.Part part : BlockSection.Part.values()) {
            block.entry(part.keyword()).ifPresent(entry -> {
                boolean empty = entry.value() instanceof YamlNode.Sequence list
                        ? list.items().isEmpty()
                        : YamlNodes.isNull(entry.value());
                if (!empty) {
                    Trail inside = trail.inBlock(block, id.map(name -> new BlockSection(name, part)));
                    tasks(entry.value(), entry.key().span(), inside, tasks);
                } else if (part == BlockSection.Part.BODY) {
                    problems.add(Diagnostic.warning(
                            PlaybookErrorCode.NOTHING_TO_DO,
                            "this block has no tasks",
                            entry.key().span()));
                }
            });
        }
    }

    private static Diagnostic nothing(SourceSpan place) {
        return Diagnostic.warning(PlaybookErrorCode.NOTHING_TO_DO, "the included file has no tasks", place);
    }

    private void included(SourceSpan place, Trail next, List<TaskDraft> tasks) {
        if (next.file().root().isEmpty()) {
            return;
        }
        YamlNode root = next.file().root().get();
        if (root instanceof YamlNode.Sequence list
                && list.items().stream()
                        .anyMatch(i -> i instanceof YamlNode.Mapping m
                                && m.entry("hosts").isPresent())) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.NOT_TASKS,
                            "`" + next.file().name() + "` is a playbook, not a list of tasks",
                            place)
                    .related(begin(root), "its first play")
                    .help("import it at the top level: `- import_playbook: …`"));
            return;
        }
        tasks(root, place, next, tasks);
    }

    static Optional<YamlNode.Entry> include(YamlNode.Mapping task) {
        return task.entries().stream()
                .filter(e -> INCLUDES.contains(plain(e.key().text())))
                .findFirst();
    }

    /**
     * Whether the element is an {@code include_tasks}, whose keywords apply to the file as a whole
     * rather than to each task.
     */
    static boolean isEvaluatedOnce(YamlNode.Mapping element) {
        return include(element)
                .filter(e -> plain(e.key().text()).equals(INCLUDE))
                .isPresent();
    }

    static String plain(String word) {
        return dev.rappel.engine.registry.Modules.plainName(word);
    }

    /** Rejects keywords that are not allowed on an include or import. */
    private void checkKeywords(YamlNode.Entry include, YamlNode.Mapping element) {
        String word = plain(include.key().text());
        List<String> allowed = word.equals(IMPORT) ? IMPORT_KEYWORDS : INCLUDE_KEYWORDS;
        for (YamlNode.Entry entry : element.entries()) {
            String other = entry.key().text();
            // HandlerReader checks that only handlers listen.
            boolean listens = other.equals("listen") && word.equals(INCLUDE);
            boolean reported = Blocks.FAILURE_KEYWORDS.contains(other) && !word.equals(IMPORT);
            if (!other.equals(include.key().text()) && !allowed.contains(other) && !listens && !reported) {
                problems.add(Diagnostic.error(
                                PlaybookErrorCode.INCLUDE_WORD,
                                "`" + entry.key() + "` cannot be used with `" + word + "`",
                                entry.key().span())
                        .note("allowed keywords: " + String.join(", ", allowed))
                        .help("set it on the " + (word.equals(IMPORT) ? "plays" : "tasks") + " in the file"));
            }
        }
    }

    private Optional<Trail> enter(YamlNode.Entry entry, YamlNode.Mapping element, Trail trail) {
        checkKeywords(entry, element);
        YamlNode value = entry.value();
        if (value instanceof YamlNode.Mapping arguments
                && arguments.entry("file").isPresent()) {
            value = arguments.entry("file").get().value();
            arguments.entries().stream()
                    .map(YamlNode.Entry::key)
                    .filter(k -> !k.text().equals("file"))
                    .forEach(k -> problems.add(unsupportedArgument(entry, k)));
        }
        if (!(value instanceof YamlNode.Scalar path) || path.text().isBlank()) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.NO_SUCH_FILE,
                            "`" + entry.key().text() + "` needs the path of a file",
                            entry.key().span())
                    .help("write `" + entry.key().text() + ": FILE.yml`"));
            return Optional.empty();
        }
        if (path.text().contains("{{")) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.NEEDS_TEMPLATE_FREE_TEXT,
                            "the path of an included file cannot contain `{{…}}`",
                            path.span())
                    .note("all files are read and checked before anything runs")
                    .help("include each file separately, with its own `when`"));
            return Optional.empty();
        }
        Optional<PlaybookFileLoader.Opened> next =
                files.open(path.text(), trail.file().directory(), path.span(), problems);
        if (next.isEmpty()) {
            return Optional.empty();
        }
        if (trail.contains(next.get())) {
            problems.add(cycle(next.get(), path.span(), trail));
            return Optional.empty();
        }
        if (trail.steps().size() >= MAX_DEPTH) {
            problems.add(Diagnostic.error(
                    PlaybookErrorCode.TOO_DEEP,
                    "files are included more than " + MAX_DEPTH + " levels deep",
                    path.span()));
            return Optional.empty();
        }
        return Optional.of(trail.into(next.get(), element, path.span()));
    }

    private static Diagnostic unsupportedArgument(YamlNode.Entry include, YamlNode.Scalar key) {
        return Diagnostic.error(
                        PlaybookErrorCode.INCLUDE_WORD,
                        "`" + include.key() + "` takes only `file`, not `" + key + "`",
                        key.span())
                .help("write `when`, `vars`, `become` and `tags` next to `" + include.key() + "`");
    }

    private static Diagnostic cycle(PlaybookFileLoader.Opened next, SourceSpan place, Trail trail) {
        Diagnostic cycle = Diagnostic.error(
                        PlaybookErrorCode.INCLUDE_CYCLE, "`" + next.name() + "` includes itself", place)
                .label("this include closes the cycle");
        boolean within = false;
        for (Trail.Step step : trail.steps()) {
            within |= step.file().real().equals(next.real());
            if (within) {
                cycle = cycle.related(step.place(), "included from here");
            }
        }
        return cycle.help("to repeat a task, use `loop` or `until`");
    }
}
