package dev.rappel.engine.playbook.read;

import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.playbook.read.PlaybookDraft.HandlerDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the names of a play's handlers, and checks where the keywords for handlers are used. */
record HandlerReader(KeywordValueReader words, DiagnosticCollector problems) {
    private static final List<String> META_KEYWORDS = List.of("name", "when", "vars", "tags");

    /** @param topics its name and the topics under {@code listen} */
    record Named(HandlerDraft draft, Optional<String> name, Set<String> topics) {
        SourceSpan span() {
            return DiagnosticPhrases.begin(draft.node());
        }

        /** Whether the task lists one of the topics, or a template that may yield one. */
        boolean mayBeNotifiedBy(TaskDraft task) {
            return KeywordValueReader.elements(task.node(), "notify").stream()
                    .anyMatch(topic -> TemplatedValueReader.holdsTemplate(topic)
                            || (topic instanceof YamlNode.Scalar literal && topics.contains(literal.text())));
        }
    }

    List<Named> read(PlayDraft play) {
        checkKeywords(play);
        List<Named> handlers = new ArrayList<>();
        for (HandlerDraft draft : play.handlers()) {
            Optional<String> name = draft.node().entry("name").flatMap(entry -> words.title(entry.value()));
            Set<String> topics = new HashSet<>();
            name.ifPresent(topics::add);
            KeywordValueReader.elements(draft.node(), "listen")
                    .forEach(topic -> words.text(topic).ifPresent(topics::add));
            Named handler = new Named(draft, name, topics);
            handlers.stream()
                    .filter(other -> name.isPresent() && other.name().equals(name))
                    .findFirst()
                    .ifPresent(first -> problems.add(error("two handlers have the same name", handler.span())
                            .related(first.span(), "the first one")
                            .help("rename one; to notify both at once, give them the same `listen`")));
            handlers.add(handler);
        }
        return handlers;
    }

    private void checkKeywords(PlayDraft play) {
        List<YamlNode.Mapping> handlers =
                play.handlers().stream().map(HandlerDraft::node).toList();
        play.allTasks()
                .flatMap(task -> task.path().stream())
                .filter(node -> node.entry("listen").isPresent() && !Blocks.isBlock(node) && !handlers.contains(node))
                .flatMap(node -> node.entry("listen").stream())
                .forEach(entry -> problems.add(
                        error("only a handler can have `listen`", entry.key().span())
                                .help("move the task under `handlers`, or write `notify` to trigger a handler")));
        play.tasks().forEach(task -> task.meta().ifPresent(meta -> checkMeta(task.node(), meta)));
        play.allTasks()
                .skip(play.tasks().size())
                .flatMap(task -> task.meta().stream())
                .forEach(entry -> problems.add(error(
                                "`meta` cannot be used in a handler or a `guard`",
                                entry.key().span())
                        .help("move it under `tasks`")));
        // Each task of a block under `handlers` is a handler of its own.
        play.handlers().stream()
                .flatMap(handler -> handler.tasks().getFirst().includes().stream()
                        .takeWhile(element -> !element.equals(handler.node())))
                .flatMap(element -> Blocks.failureKeys(element).stream())
                .forEach(key -> problems.add(error("`" + key + "` cannot be used in a block of handlers", key.span())
                        .help("move the block to a file, and write one handler with `include_tasks`")));
        play.guard().stream()
                .flatMap(task -> task.includes().stream())
                .flatMap(element -> Blocks.failureKeys(element).stream())
                .forEach(key -> problems.add(error("`" + key + "` cannot be used in a `guard`", key.span())
                        .help("remove it: a guard's refusal cannot be rescued")));
        play.guard().stream()
                .flatMap(task -> task.node().entry("notify").stream())
                .forEach(entry -> problems.add(error(
                                "a `guard` task cannot notify a handler",
                                entry.key().span())
                        .help("remove `notify`: a guard never reports a change")));
    }

    private void checkMeta(YamlNode.Mapping task, YamlNode.Entry meta) {
        if (!(meta.value() instanceof YamlNode.Scalar action && action.text().equals("flush_handlers"))) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.ANSIBLE_TASK_WORD,
                            "native playbooks support only `meta: flush_handlers`",
                            meta.key().span())
                    .help("to skip tasks, put them in a `block` with `when`"));
        }
        task.entries().stream()
                .filter(entry -> !entry.equals(meta)
                        && !META_KEYWORDS.contains(entry.key().text()))
                .forEach(entry -> problems.add(error(
                                "`" + entry.key() + "` cannot be used with `meta`",
                                entry.key().span())
                        .note("allowed keywords: " + String.join(", ", META_KEYWORDS))));
    }

    private static Diagnostic error(String title, SourceSpan span) {
        return Diagnostic.error(PlaybookErrorCode.HANDLER_USE, title, span);
    }
}
