package dev.rappel.engine.playbook.read;

import dev.rappel.engine.expr.ExpressionErrorCode;
import dev.rappel.engine.playbook.check.AnsibleKeywords;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.template.TemplateErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.AnsibleVariableHints;
import dev.rappel.engine.value.YamlNode;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes an Ansible playbook that was read as a native one, from those of its errors that would be valid in
 * Ansible. A playbook without errors, or with a construct that only native playbooks have, is never Ansible's.
 */
record AnsiblePlaybookDetector(List<PlayDraft> plays, Modules modules) {
    private static final List<String> NATIVE_PLAY_KEYWORDS = List.of("defaults", "secrets", "if_stopped");
    private static final Pattern JINJA_IN_CONDITION =
            Pattern.compile("and|or|not( +in)?|is\\s.*|if|[|~]|True|False|[Nn]one|lookup|(starts|ends)with");

    /**
     * Returns the diagnostics to show. Evidence on a single line may be a slip, so its error is kept and also names the
     * option. With more evidence, one error replaces all diagnostics.
     *
     * @param remedy says how to read the playbook as Ansible's
     */
    List<Diagnostic> summarize(List<Diagnostic> problems, String playbook, Supplier<String> remedy) {
        List<Diagnostic> evidence = problems.stream().filter(this::isEvidence).toList();
        if (evidence.isEmpty() || plays.stream().anyMatch(this::isNative)) {
            return problems;
        }
        Diagnostic first = evidence.getFirst();
        long lines = evidence.stream()
                .flatMap(problem -> problem.span().stream())
                .map(span -> List.of(span.source().name(), span.line()))
                .distinct()
                .count();
        if (lines == 1) {
            return problems.stream()
                    .map(problem -> problem.equals(first)
                            ? problem.help("if this is an Ansible playbook, " + remedy.get())
                            : problem)
                    .toList();
        }
        return List.of(Diagnostic.error(
                        PlaybookErrorCode.ANSIBLE_PLAYBOOK,
                        "`" + playbook + "` is written for Ansible",
                        first.span().orElseThrow())
                .label(first.title())
                .note(lines + " lines use Ansible's language; this is the first")
                .help(remedy.get()));
    }

    private boolean isEvidence(Diagnostic problem) {
        Optional<SourceSpan> span =
                problem.span().filter(found -> !found.source().isDecrypted());
        if (span.isEmpty() || problem.severity() != Diagnostic.Severity.ERROR) {
            return false;
        }
        String source = span.get().text();
        return switch (problem.code()) {
            case PlaybookErrorCode.ANSIBLE_PLAY_WORD, PlaybookErrorCode.ANSIBLE_TASK_WORD ->
                !AnsibleKeywords.isNeverSupported(source);
            case PlaybookErrorCode.INCLUDE_WORD -> source.matches("loop_control|with_.+|apply|notify");
            case ModuleUseErrorCode.ANSIBLE_MODULE, ModuleUseErrorCode.KEY_VALUE_ARGUMENTS -> true;
            case ModuleUseErrorCode.UNKNOWN_ARGUMENT -> isAnsibleArgument(span.get());
            case TemplateErrorCode.NOT_MUSTACHE -> true;
            case ExpressionErrorCode.NOT_CEL ->
                JINJA_IN_CONDITION.matcher(source).matches();
            case TemplateErrorCode.UNKNOWN_NAME, ExpressionErrorCode.UNKNOWN_NAME ->
                AnsibleVariableHints.isAnsibleName(source.split("\\.", 2)[0]);
            case PlaybookErrorCode.NO_SUCH_FILE -> source.matches(".*\\.j2[\"']?") && isInTemplates(source);
            default -> false;
        };
    }

    /** Whether the file is in {@code templates/}, which only Ansible searches. */
    private boolean isInTemplates(String written) {
        String name = written.replaceAll("^[\"']|[\"']$", "");
        return plays.stream()
                .anyMatch(play -> new File(play.directory().resolve("templates").toFile(), name).isFile());
    }

    /** Whether the key at this position is an argument of the task's module in Ansible. */
    private boolean isAnsibleArgument(SourceSpan key) {
        return plays.stream()
                .flatMap(PlayDraft::allTasks)
                .flatMap(task -> task.node().entries().stream())
                .filter(entry -> entry.value() instanceof YamlNode.Mapping arguments
                        && arguments.entries().stream()
                                .anyMatch(argument -> argument.key().span().equals(key)))
                .flatMap(entry -> modules.findAnsible(entry.key().text()).stream())
                .anyMatch(module -> module.spec().argument(key.text()).isPresent()
                        || module.aliases().containsKey(key.text()));
    }

    private boolean isNative(PlayDraft play) {
        return NATIVE_PLAY_KEYWORDS.stream()
                        .anyMatch(keyword -> play.node().entry(keyword).isPresent())
                || play.node()
                        .entry("strategy")
                        .filter(entry -> entry.value() instanceof YamlNode.Mapping)
                        .isPresent()
                || play.allTasks()
                        .flatMap(task -> task.node().entries().stream())
                        .anyMatch(this::isNativeCall);
    }

    /** Whether the entry calls a module, or passes it an argument, that only native playbooks have. */
    private boolean isNativeCall(YamlNode.Entry entry) {
        String name = entry.key().text();
        if (modules.find(name).filter(module -> module.name().equals(name)).isEmpty()) {
            return false;
        }
        return modules.findAnsible(name).isEmpty()
                || (entry.value() instanceof YamlNode.Mapping arguments
                        && Stream.of("read_only", "unless", "reads", "drop_ins", "host_src")
                                .anyMatch(argument -> arguments.entry(argument).isPresent()));
    }
}
