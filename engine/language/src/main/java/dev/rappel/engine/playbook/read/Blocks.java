package dev.rappel.engine.playbook.read;

import dev.rappel.engine.playbook.check.AnsibleKeywords;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.List;

/** The keywords of a {@code block}. */
final class Blocks {
    static final List<String> KEYWORDS = List.of(
            "block",
            "rescue",
            "always",
            "name",
            "when",
            "vars",
            "become",
            "become_user",
            "tags",
            "notify",
            "delegate_to",
            "diff",
            "run_once");

    static final List<String> FAILURE_KEYWORDS = List.of("rescue", "always");

    /** The keywords that are copied to a task that lacks them. The others are read as those of an import are. */
    private static final List<String> COPIED = List.of("become_user", "notify", "delegate_to", "diff", "run_once");

    private Blocks() {}

    static boolean isBlock(YamlNode.Mapping element) {
        return element.entry("block").isPresent();
    }

    /** Returns the keys {@code rescue} and {@code always} of an element. */
    static List<YamlNode.Scalar> failureKeys(YamlNode.Mapping element) {
        return element.entries().stream()
                .map(YamlNode.Entry::key)
                .filter(key -> FAILURE_KEYWORDS.contains(key.text()))
                .toList();
    }

    static Diagnostic withoutBlock(YamlNode.Scalar key) {
        return Diagnostic.error(
                        PlaybookErrorCode.INCLUDE_WORD, "`" + key + "` cannot be used without `block`", key.span())
                .help("list the tasks that may fail under `block`, at the same indentation as `" + key + "`");
    }

    static void checkKeywords(YamlNode.Mapping block, DiagnosticCollector problems) {
        for (YamlNode.Entry entry : block.entries()) {
            YamlNode.Scalar key = entry.key();
            if (KEYWORDS.contains(key.text()) || AnsibleKeywords.isRedundant(entry)) {
                continue;
            }
            problems.add(AnsibleKeywords.onTask(key)
                    .orElseGet(() -> Diagnostic.error(
                                    PlaybookErrorCode.INCLUDE_WORD,
                                    "`" + key + "` cannot be used with `block`",
                                    key.span())
                            .note("allowed keywords: " + String.join(", ", KEYWORDS))
                            .help(DidYouMean.question(key.text(), KEYWORDS)
                                    .orElse("set it on the tasks in the block"))));
        }
    }

    /** Returns the task with the keywords that it inherits from its blocks. The innermost value wins. */
    static TaskDraft inherit(TaskDraft task) {
        if (task.meta().isPresent() || task.includes().stream().noneMatch(Blocks::isBlock)) {
            return task;
        }
        List<YamlNode.Entry> entries = new ArrayList<>(task.node().entries());
        for (String keyword : COPIED) {
            task.path().reversed().stream()
                    .filter(element -> element.entry(keyword).isPresent())
                    .findFirst()
                    .filter(Blocks::isBlock)
                    .flatMap(block -> block.entry(keyword))
                    .ifPresent(entries::add);
        }
        return new TaskDraft(
                new YamlNode.Mapping(entries, task.node().span()), task.directory(), task.includes(), task.sections());
    }
}
