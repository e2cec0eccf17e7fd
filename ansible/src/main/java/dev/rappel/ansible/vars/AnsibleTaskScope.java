package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.FileSearch;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.LocalFileSink;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The variables of an Ansible task, as the engine sees them.
 *
 * @param parts everything that the task evaluates
 */
public record AnsibleTaskScope(VariableStack stack, List<Evaluable> parts, SourceSpan span) implements TaskScope {

    /** The errors that may go away once the results of earlier tasks are known. */
    private static final Set<DiagnosticCode> DEPENDING_ON_VALUES =
            Set.of(JinjaErrorCode.UNDEFINED, JinjaErrorCode.BAD_VALUE, AnsibleErrorCode.ROLE_ARGUMENT);

    public AnsibleTaskScope {
        parts = List.copyOf(parts);
    }

    @Override
    public NameBindings bindings(Host host, NameBindings learned, SecretSink mask) {
        return stack.on(Optional.of(host), learned, mask);
    }

    @Override
    public Collection<String> files() {
        return stack.play().playbook().sources();
    }

    @Override
    public List<String> undecryptedFilesAfterJoins(Host host) {
        return stack.play()
                .joined(host)
                .map(joined -> joined.widest().undecryptedFiles())
                .orElse(List.of());
    }

    @Override
    public List<String> undecryptedFilesAbove(Host host, NameBindings learned, String variable) {
        return stack.on(Optional.of(host), learned, SecretSink.NONE).undecryptedFilesAbove(variable);
    }

    @Override
    public List<String> templatesOf(String variable) {
        return stack.layers().stream()
                .flatMap(layer -> layer.templatesOf(variable))
                .toList();
    }

    @Override
    public void findNamedFiles(NameBindings bindings, LocalFileSink sink) {
        search(
                parts.stream().filter(NamedFiles.class::isInstance).toList(),
                (HostScope) bindings,
                new FileSearch(sink));
    }

    @Override
    public void findAllFiles(NameBindings bindings, LocalFileSink sink) {
        FileSearch search = new FileSearch(sink);
        search(parts, (HostScope) bindings, search);
        ((HostScope) bindings).finish(search);
    }

    private void search(List<Evaluable> searched, HostScope scope, FileSearch search) {
        scope.reportFilesTo(search);
        searched.forEach(part -> JinjaExpression.evaluate(part, scope, span));
    }

    @Override
    public Optional<Diagnostic> findUnsupported(NameBindings bindings) {
        HostScope scope = (HostScope) bindings;
        List<Diagnostic> found = new ArrayList<>();
        scope.reportUnsupportedTo(found::add);
        for (Evaluable part : parts) {
            if (JinjaExpression.evaluate(part, scope, span) instanceof EvaluationResult.Failed(Diagnostic error)
                    && !DEPENDING_ON_VALUES.contains(error.code())) {
                return Optional.of(error);
            }
        }
        return found.stream().findFirst();
    }

    @Override
    public void registerSecrets(NameBindings bindings) {
        HostScope scope = (HostScope) bindings;
        if (!stack.play().playbook().extra().names(scope).isEmpty()) {
            parts.forEach(part -> JinjaExpression.evaluate(part, scope, span));
        }
    }

    @Override
    public boolean failsOnlyIfReached(Diagnostic error) {
        return error.code() != AnsibleErrorCode.UNSUPPORTED
                && error.code() != JinjaErrorCode.UNSUPPORTED
                && error.code() != JinjaErrorCode.LIMIT
                && error.code() != InventoryErrorCode.ENCRYPTED;
    }

    @Override
    public List<SpareItem> spareItems() {
        return stack.spareItems();
    }
}
