package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.RecordedLookup;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.DeferredLookups;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The lookups of one task on one host, including those that an earlier run has recorded. Not thread-safe.
 *
 * <p>A result is recorded as one opaque word that is registered as an inferred secret. It therefore reaches the
 * journal's private file, but never the journal itself, and the plain value is not masked in the output. A keyed digest
 * is recorded for a result that is not kept, and for a generated secret.
 */
public final class TaskLookups implements DeferredLookups {
    private static final int MAX_STORED_LENGTH = 256 * 1024;

    private final String host;
    private final List<RecordedLookup.Content> recorded;
    private final BooleanSupplier mayRun;
    private final Consumer<String> recorder;
    private final KnownSecrets secrets;
    private final Map<Use, EvaluationResult> results = new HashMap<>();

    /** The number of uses of each call. An ordinal, unlike a position, survives an edit of the playbook. */
    private final Map<String, Integer> useCounts = new HashMap<>();

    private boolean permitted;
    private boolean refused;

    /**
     * @param earlier the task's lookups in the run being resumed
     * @param mayRun is asked until it has returned true once
     * @param recorder receives the stored form of each new record
     */
    public TaskLookups(
            String host,
            List<Ledger.Lookup> earlier,
            BooleanSupplier mayRun,
            Consumer<String> recorder,
            KnownSecrets secrets) {
        this.host = host;
        this.recorded =
                earlier.stream().map(lookup -> lookup.recorded().content()).toList();
        this.mayRun = mayRun;
        this.recorder = recorder;
        this.secrets = secrets;
    }

    /** Returns lookups that run again and are not recorded, for conditions that poll. */
    public TaskLookups forAttempt() {
        return new TaskLookups(host, List.of(), () -> permitted || mayRun.getAsBoolean(), _ -> {}, secrets);
    }

    /** Whether the run being resumed has had a result that it could not keep. */
    public boolean hasLostResult() {
        return recorded(RecordedLookup.Digest.class).anyMatch(digest -> !digest.kept());
    }

    /** Whether a lookup was needed and was not permitted to run. */
    public boolean hasRefused() {
        return refused;
    }

    @Override
    public String host() {
        return host;
    }

    @Override
    public Optional<EvaluationResult> once(Use use, Supplier<Returned> lookup) {
        if (results.containsKey(use)) {
            return Optional.of(results.get(use));
        }
        int ordinal = useCounts.merge(use.call(), 1, Integer::sum);
        String key = Sha256.of((ordinal + " " + use.call()).getBytes(StandardCharsets.UTF_8));
        Optional<EvaluationResult> result = recall(key).or(() -> run(key, lookup));
        result.ifPresent(found -> {
            results.put(use, found);
            if (found instanceof EvaluationResult.Known(Value value)) {
                SecretTexts.maskSecrets(value, secrets::add);
            }
        });
        return result;
    }

    private Optional<EvaluationResult> run(String key, Supplier<Returned> lookup) {
        permitted = permitted || mayRun.getAsBoolean();
        if (!permitted) {
            refused = true;
            return Optional.empty();
        }
        Returned returned = lookup.get();
        if (!(returned.result() instanceof EvaluationResult.Known(Value value))) {
            return Optional.of(returned.result());
        }
        String json = JsonValues.write(value);
        String use = secrets.key().digest(key);
        String digest = secrets.key().digest(json);
        boolean isGenerated = returned.ifReplaced().isPresent();
        if (isGenerated
                && recorded(RecordedLookup.Digest.class)
                        .anyMatch(earlier ->
                                earlier.use().equals(use) && !earlier.result().equals(digest))) {
            return returned.ifReplaced().map(EvaluationResult.Failed::new);
        }
        boolean kept = returned.storable() && json.length() <= MAX_STORED_LENGTH && !secrets.needsInput(json);
        if (kept) {
            RecordedLookup.Kept result = new RecordedLookup.Kept(key, value instanceof Value.Secret, json);
            secrets.addInferred("lookup", result.stored());
            recorder.accept(new RecordedLookup(isGenerated, result).stored());
        }
        if (isGenerated || !kept) {
            recorder.accept(new RecordedLookup(isGenerated, new RecordedLookup.Digest(use, digest, kept)).stored());
        }
        return Optional.of(returned.result());
    }

    private Optional<EvaluationResult> recall(String key) {
        return recorded(RecordedLookup.Kept.class)
                .filter(kept -> kept.use().equals(key))
                .findFirst()
                .map(kept -> {
                    Value value = JsonValues.read(kept.json());
                    return new EvaluationResult.Known(kept.secret() ? new Value.Secret(value) : value);
                });
    }

    private <C extends RecordedLookup.Content> Stream<C> recorded(Class<C> kind) {
        return recorded.stream().filter(kind::isInstance).map(kind::cast);
    }
}
