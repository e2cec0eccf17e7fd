package dev.rappel.engine.playbook.model;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Compiles templated variables on first use, so unused variables may contain syntax meant for other
 * tools.
 */
public final class TemplatedVariables {
    private final NameScope scope;
    private final Map<InventoryVariable, YamlNode> nodes;
    private final Set<String> secrets;
    private final IdentityHashMap<InventoryVariable, Compiled> compiled = new IdentityHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();

    /** A compiled value and its diagnostics. */
    public record Compiled(Optional<TemplatedValue> input, DiagnosticCollector problems) {}

    /**
     * @param nodes the YAML node of each variable's value, if available, used to report exact positions; keyed by
     *     identity
     * @param secrets the variables listed in the play's {@code secrets}
     */
    public TemplatedVariables(NameScope scope, Map<InventoryVariable, YamlNode> nodes, Set<String> secrets) {
        this.scope = scope;
        this.nodes = nodes;
        this.secrets = Set.copyOf(secrets);
    }

    /** Returns a copy that compiles against a wider scope. */
    TemplatedVariables in(NameScope wider) {
        return new TemplatedVariables(wider, nodes, secrets);
    }

    /** Whether a value contains no templates. This is the common case and needs no compilation. */
    public static boolean isPlain(Value value) {
        return !UntypedDecoder.anyLeaf(
                value,
                leaf -> leaf instanceof Value.Secret secret
                        ? !isPlain(secret.reveal())
                        : leaf instanceof Value.Text(String text) && text.contains("{{"));
    }

    /** Caches a variable that was compiled in a wider scope. */
    public void put(InventoryVariable variable, Optional<TemplatedValue> input) {
        lock.lock();
        try {
            compiled.put(variable, new Compiled(input, new DiagnosticCollector()));
        } finally {
            lock.unlock();
        }
    }

    public Compiled compile(InventoryVariable variable) {
        lock.lock();
        try {
            return compiled.computeIfAbsent(variable, this::compiled);
        } finally {
            lock.unlock();
        }
    }

    private Compiled compiled(InventoryVariable variable) {
        DiagnosticCollector problems = new DiagnosticCollector();
        TemplatedValueReader reader = new TemplatedValueReader(scope, problems);
        YamlNode node = nodes.get(variable);
        boolean secret = variable.value() instanceof Value.Secret;
        Optional<TemplatedValue> input =
                node != null && !secret ? reader.any(node) : reader.any(variable.value(), variable.span());
        return new Compiled(input, problems);
    }

    /** Evaluates a variable with the given bindings. */
    EvaluationResult value(InventoryVariable variable, NameBindings bindings) {
        EvaluationResult outcome = open(variable, bindings);
        return outcome instanceof EvaluationResult.Known(Value value) && isSecret(variable)
                ? new EvaluationResult.Known(new Value.Secret(value))
                : outcome;
    }

    /** The variables listed in the play's {@code secrets}. */
    Set<String> secrets() {
        return secrets;
    }

    /** Whether a variable is itself secret, rather than merely referencing a secret. */
    private boolean isSecret(InventoryVariable variable) {
        return secrets.contains(variable.name()) || variable.value() instanceof Value.Secret;
    }

    /**
     * Registers the secrets that a variable itself defines for masking. A variable that only references a secret is
     * not registered, because most of its text is usually not secret and the referenced secret is registered
     * separately.
     *
     * @param value the variable's value on a host
     */
    void registerSecrets(InventoryVariable variable, Value value, SecretSink mask) {
        if (isSecret(variable)) {
            SecretTexts.maskAll(value, mask::add);
        } else if (SecretTexts.isIn(variable.value())) {
            SecretTexts.maskSecrets(value, mask::add);
        }
        NamedSecrets.register(variable.name(), value, mask);
    }

    private EvaluationResult open(InventoryVariable variable, NameBindings bindings) {
        if (isPlain(variable.value())) {
            return new EvaluationResult.Known(variable.value());
        }
        return compile(variable)
                .input()
                .map(input -> TemplatedValueEvaluator.evaluate(input, bindings))
                .orElseGet(() -> new EvaluationResult.Unknown(new TreeSet<>(Set.of(variable.name()))));
    }
}
