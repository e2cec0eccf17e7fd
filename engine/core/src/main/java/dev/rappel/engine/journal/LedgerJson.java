package dev.rappel.engine.journal;

import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.inline;
import static dev.rappel.engine.json.StoredField.omitEmpty;
import static dev.rappel.engine.json.StoredField.unmasked;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Encoding;
import dev.rappel.engine.json.Schema;
import dev.rappel.engine.json.StoredField;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Entry.State;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.ServiceWatch;
import dev.rappel.engine.ledger.SettledSafeguard;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.ActJson;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The stored form of a ledger and its parts, which events use too. */
final class LedgerJson {
    static final Schema SCHEMA = ActJson.SCHEMA.extendLeniently();

    private record StoredFailure(Failure.Kind kind, String what, String why, String help, List<String> evidence) {
        static StoredFailure of(Failure failure) {
            return new StoredFailure(failure.kind(), failure.what(), failure.why(), failure.help(), failure.evidence());
        }

        Failure toFailure() {
            return Failure.of(kind, what).why(why).help(help).evidence(evidence);
        }
    }

    /** The life cycle is stored in two fields: how the acts have ended, and how far the rollback has got. */
    private record StoredProgress(
            int started,
            State state,
            Optional<Value.MapValue> done,
            List<Interruption> members,
            String reversal,
            Set<Entry.Mark> marks,
            Optional<ServiceWatch> watch) {

        static StoredProgress of(Entry.Progress now) {
            String reversal = switch (now.state()) {
                case STARTED, DONE, FAILED -> "none";
                case REVERTING -> "started";
                default -> now.state().name().toLowerCase(Locale.ROOT);
            };
            State acts = reversal.equals("none") ? now.state() : now.done().isPresent() ? State.DONE : State.FAILED;
            return new StoredProgress(
                    now.started(), acts, now.done(), now.interruptions(), reversal, now.marks(), now.watch());
        }

        Entry.Progress toProgress() {
            if (reversal.equals("none")) {
                return new Entry.Progress(started, state, done, members, marks, watch);
            }
            return new Entry.Progress(
                    started,
                    reversal.equals("started") ? State.REVERTING : State.valueOf(reversal.toUpperCase(Locale.ROOT)),
                    done.or(() -> Optional.of(ModuleCall.nothing())).filter(_ -> state == State.DONE),
                    members,
                    marks,
                    watch);
        }
    }

    static {
        Codec<StoredFailure> failure = SCHEMA.record(StoredFailure.class, "kind", "what", "why", "help", "evidence");
        SCHEMA.define(Failure.class, failure.map(StoredFailure::toFailure, StoredFailure::of));
        SCHEMA.record(Place.class, "play", "task", field("turn").of("iteration"), "host", "title");
        SCHEMA.record(RunAs.class, "user");
        StoredField traits = field("traits").using(sortedByName(Invocation.Trait.class));
        SCHEMA.record(
                Invocation.class,
                unmasked("item"),
                unmasked("digest").of("arguments"),
                "on",
                "machine",
                inline("user"),
                traits);

        SCHEMA.record(
                Interruption.Member.class,
                unmasked("service"),
                "host",
                "unit",
                field("cluster").of("clusterId"));
        SCHEMA.record(
                Interruption.class,
                inline("member"),
                inline("user"),
                omitEmpty("temporary"),
                omitEmpty("ran_before"),
                omitEmpty("down"),
                omitEmpty("undeclared"));

        SCHEMA.record(
                ServiceInstance.class,
                "unit",
                unmasked("invocation"),
                "restarts",
                omitEmpty("needs_process"),
                omitEmpty("failed_dependents"));
        SCHEMA.record(ServiceWatch.class, "services", "next_entry", omitEmpty("restored"), omitEmpty("expired"));

        StoredField acts = field("acts").using(ActJson.FOR_ROLLBACK.list());
        StoredField marks = field("marks").using(sortedByName(Entry.Mark.class));
        SCHEMA.record(Entry.Intent.class, acts, "undo", omitEmpty("side_effects"), "checkpoint");
        Codec<StoredProgress> progress =
                SCHEMA.record(StoredProgress.class, "started", "state", "done", "members", "reversal", marks, "watch");
        SCHEMA.define(Entry.Progress.class, progress.map(StoredProgress::toProgress, StoredProgress::of));
        SCHEMA.record(
                Entry.class,
                "id",
                inline("place"),
                field("call").of("invocation"),
                "batch",
                inline("intent"),
                inline("progress"));

        SCHEMA.record(InheritedChange.class, "origin", "role", "entry");
        SCHEMA.record(TaskOutcome.Failed.class, "failure", omitEmpty("rescuable"));
        SCHEMA.record(
                TaskOutcome.class,
                inline("place"),
                field("call").of("invocation"),
                "result",
                "facts",
                inline("failure").of("failed"));
        SCHEMA.record(BatchFailure.OpenBlock.class, "start", "always", "end");
        SCHEMA.record(
                BatchFailure.HostState.class,
                "host",
                "failure",
                omitEmpty("reopened").of("crashed"),
                "blocks");
        SCHEMA.record(BatchFailure.class, "play", "task", "hosts");

        SCHEMA.record(Outline.TaskAddress.class, unmasked("module"), unmasked("name"), unmasked("content"));
        SCHEMA.record(Outline.PlayAddress.class, unmasked("name"), "tasks");
        SCHEMA.record(Outline.class, unmasked("key"), "plays");
        SCHEMA.record(Ledger.Phase.class, "host", "play", "task", unmasked("module"), "result");
        SCHEMA.record(Ledger.Batch.class, "play", "hosts", omitEmpty("pinned"), omitEmpty("ended"));
        SCHEMA.record(Ledger.Lookup.class, inline("place"), "result");
        SCHEMA.record(WaitCondition.class, "host", "port", "path", "wanted", "regex", "flags", "from_end", "timeout");
        SCHEMA.record(HostRecord.Check.class, "on", inline("user"), "condition");
        SCHEMA.record(HostRecord.State.class, "subject", unmasked("attributes"));
        SCHEMA.record(HostRecord.class, "host", "on", "moment", "next_entry", "states", omitEmpty("checks"), "soak");
        SCHEMA.record(Ledger.DueBlocks.class, "host", "play", "blocks", "titles");
        SCHEMA.record(OpenHooks.class, "host", "play", "stage", "titles");
        SCHEMA.record(UndoOptions.LaterChange.class, "on", "subject", "run");
        SCHEMA.record(
                UndoOptions.class,
                omitEmpty("skip"),
                omitEmpty("overwrite"),
                omitEmpty("later"),
                omitEmpty("runs_always"));
        SCHEMA.record(RollbackRecipe.Input.class, unmasked("placeholder"), unmasked("description"));
        SCHEMA.record(RollbackRecipe.class, "playbook", "variables", "inputs", "dropped", "hosts_variable");
        SCHEMA.record(Ledger.PlaybookRollback.class, "recipe", "hosts");
        SCHEMA.record(SettledSafeguard.class, unmasked("change"), unmasked("members"), "next_entry");
        SCHEMA.record(BackgroundTask.Totals.class, "state", "line");
        SCHEMA.record(
                Ledger.class,
                "origin",
                inline("outline"),
                "entries",
                "outcomes",
                "phases",
                omitEmpty("safeguards"),
                "batches",
                "failures",
                "undoing",
                omitEmpty("lookups"),
                omitEmpty("records"),
                omitEmpty("due"),
                inline("undo_options"),
                omitEmpty("left_out"),
                "playbook_rollback",
                omitEmpty("open_hooks"),
                omitEmpty("totals")
                        .using(SCHEMA.codec(BackgroundTask.Totals.class).byName()),
                omitEmpty("inherited"));
        SCHEMA.define(Plan.class, new Codec<>(LedgerJson::writePlan, LedgerJson::readPlan));
    }

    private LedgerJson() {}

    private static <E extends Enum<E>> Codec<Set<E>> sortedByName(Class<E> type) {
        return Codec.ofEnum(type).set(Comparator.comparing(Enum::name, String.CASE_INSENSITIVE_ORDER));
    }

    /** In a journal, a plan includes the ledger that it resumes. */
    private static JsonNode writePlan(Plan plan, Encoding to) {
        ObjectNode node = new PlanJson(to.secrets()).write(plan);
        return to.journal() ? node.set("ledger", SCHEMA.write(plan.resumed(), to)) : node;
    }

    private static Plan readPlan(JsonNode node) {
        Plan plan = PlanJson.read(node);
        return node.has("ledger") ? plan.resuming(SCHEMA.codec(Ledger.class).read(node.get("ledger"))) : plan;
    }

    /** Whether a result or an undo lacks a value that the journal's secrets file should have provided. */
    static boolean lacksKept(Ledger ledger, KnownSecrets secrets) {
        KnownSecrets sealing = secrets.sealing();
        ValueJson values = new ValueJson(sealing);
        Encoding journal = new Encoding(sealing, true);
        return Stream.<Stream<JsonNode>>of(
                        ledger.outcomes().stream().map(outcome -> values.write(outcome.result())),
                        ledger.entries().stream().map(entry -> SCHEMA.write(entry.undo(), journal)),
                        ledger.lookups().stream().map(lookup -> values.text(lookup.result())))
                .flatMap(nodes -> nodes)
                .anyMatch(node -> secrets.lacksKept(node.toString()));
    }

    /** Restores the secrets that were sealed in a stored ledger and are known by now. */
    static Ledger unseal(Ledger ledger, KnownSecrets secrets) {
        JsonNode stored = SCHEMA.write(ledger, new Encoding(secrets.sealing(), true));
        return SCHEMA.codec(Ledger.class).read(ValueJson.unseal(stored, secrets));
    }
}
