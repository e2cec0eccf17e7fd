package dev.rappel.engine.event;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.plan.saved.ActJson;
import dev.rappel.engine.text.KnownSecrets;
import java.util.stream.Stream;

/** Serializes a ledger and its parts for the journal. */
final class LedgerJson {
    private LedgerJson() {}

    static void write(EventFieldWriter to, Ledger ledger) {
        to.text("origin", ledger.origin())
                .identifier("key", ledger.outline().key())
                .objects("plays", ledger.outline().plays(), LedgerJson::write)
                .objects("entries", ledger.entries(), LedgerJson::write)
                .objects("outcomes", ledger.outcomes(), LedgerJson::write)
                .objects(
                        "phases",
                        ledger.phases(),
                        (phase, one) -> phase.text("host", one.host())
                                .number("play", one.play())
                                .number("task", one.task())
                                .identifier("module", one.module())
                                .value("result", one.result()))
                .objects(
                        "batches",
                        ledger.batches(),
                        (batch, one) -> batch.number("play", one.play())
                                .texts("hosts", one.hosts())
                                .mark("pinned", one.pinned())
                                .mark("ended", one.ended()))
                .objects("failures", ledger.failures(), LedgerJson::write)
                .texts("undoing", ledger.undoing());
        if (!ledger.lookups().isEmpty()) {
            to.objects(
                    "lookups",
                    ledger.lookups(),
                    (lookup, one) -> lookup.place(one.place()).text("result", one.result()));
        }
    }

    static Ledger ledger(EventFieldReader from) {
        return new Ledger(
                from.text("origin"),
                new Outline(from.text("key"), from.list("plays", LedgerJson::play)),
                from.list("entries", LedgerJson::entry),
                from.list("outcomes", LedgerJson::outcome),
                from.list(
                        "phases",
                        phase -> new Ledger.Phase(
                                phase.text("host"),
                                phase.count("play"),
                                phase.count("task"),
                                phase.text("module"),
                                phase.fields("result"))),
                from.list(
                        "batches",
                        batch -> new Ledger.Batch(
                                batch.count("play"), batch.texts("hosts"), batch.bool("pinned"), batch.bool("ended"))),
                from.list("failures", LedgerJson::failure),
                from.texts("undoing"),
                from.list("lookups", lookup -> new Ledger.Lookup(lookup.place(), lookup.text("result"))));
    }

    /** Whether a result or an undo lacks a value that the journal's secrets file should have provided. */
    static boolean lacksKept(Ledger ledger, KnownSecrets secrets) {
        KnownSecrets sealing = secrets.sealing();
        ValueJson values = new ValueJson(sealing);
        ActJson acts = new ActJson(sealing);
        return Stream.<Stream<JsonNode>>of(
                        ledger.outcomes().stream().map(outcome -> values.write(outcome.result())),
                        ledger.entries().stream().map(entry -> acts.write(entry.undo())),
                        ledger.lookups().stream().map(lookup -> values.text(lookup.result())))
                .flatMap(nodes -> nodes)
                .anyMatch(node -> secrets.lacksKept(node.toString()));
    }

    /** Restores the secrets that were sealed in a stored ledger and are known by now. */
    static Ledger unseal(Ledger ledger, KnownSecrets secrets) {
        EventFieldWriter stored = new EventFieldWriter(secrets.sealing(), true);
        write(stored, ledger);
        return ledger(new EventFieldReader(ValueJson.unseal(stored.node(), secrets)));
    }

    private static void write(EventFieldWriter to, Outline.PlayAddress play) {
        to.identifier("name", play.name()).objects("tasks", play.tasks(), (task, address) -> {
            task.identifier("module", address.module());
            address.name().ifPresent(name -> task.identifier("name", name));
            address.content().ifPresent(content -> task.identifier("content", content));
        });
    }

    private static Outline.PlayAddress play(EventFieldReader from) {
        return new Outline.PlayAddress(
                from.text("name"),
                from.list(
                        "tasks",
                        task -> new Outline.TaskAddress(
                                task.text("module"), task.optionalText("name"), task.optionalText("content"))));
    }

    private static void write(EventFieldWriter to, Entry entry) {
        Entry.Progress progress = entry.progress();
        to.number("id", entry.id())
                .place(entry.place())
                .object("call", entry.invocation(), LedgerJson::write)
                .number("batch", entry.batch())
                .acts("acts", entry.intent().acts())
                .undo("undo", entry.undo())
                .mark("side_effects", entry.changesAnything())
                .value("checkpoint", entry.intent().checkpoint())
                .number("started", progress.started())
                .enumValue("state", progress.state())
                .value("done", progress.done())
                .objects("members", progress.interruptions(), LedgerJson::write)
                .enumValue("reversal", progress.reversal())
                .enumValues("marks", progress.marks());
    }

    private static Entry entry(EventFieldReader from) {
        return new Entry(
                from.number("id"),
                from.place(),
                invocation(from.object("call")),
                from.count("batch"),
                new Entry.Intent(
                        from.acts("acts"),
                        from.undo("undo"),
                        from.bool("side_effects"),
                        from.optionalFields("checkpoint")),
                new Entry.Progress(
                        from.count("started"),
                        from.enumValue("state", Entry.State.class),
                        from.optionalFields("done"),
                        from.list("members", LedgerJson::interruption),
                        from.enumValue("reversal", Entry.Reversal.class),
                        from.enumValues("marks", Entry.Mark.class)));
    }

    static void write(EventFieldWriter to, Invocation call) {
        call.item().ifPresent(item -> to.identifier("item", item));
        call.arguments().ifPresent(digest -> to.identifier("digest", digest));
        to.text("on", call.on())
                .text("machine", call.machine())
                .text("user", call.user().user())
                .enumValues("traits", call.traits());
    }

    static Invocation invocation(EventFieldReader from) {
        return new Invocation(
                from.optionalText("item"),
                from.optionalText("digest"),
                from.text("on"),
                from.text("machine"),
                new RunAs(from.optionalText("user")),
                from.enumValues("traits", Invocation.Trait.class));
    }

    static void write(EventFieldWriter to, Interruption interruption) {
        write(to, interruption.member());
        to.text("user", interruption.user().user())
                .mark("temporary", interruption.temporary())
                .mark("ran_before", interruption.ranBefore())
                .mark("down", interruption.down())
                .mark("undeclared", interruption.undeclared());
    }

    static Interruption interruption(EventFieldReader from) {
        return new Interruption(
                member(from),
                new RunAs(from.optionalText("user")),
                from.bool("temporary"),
                from.bool("ran_before"),
                from.bool("down"),
                from.bool("undeclared"));
    }

    static void write(EventFieldWriter to, Interruption.Member member) {
        to.identifier("service", member.service())
                .text("host", member.host())
                .text("unit", member.unit())
                .text("cluster", member.clusterId());
    }

    static Interruption.Member member(EventFieldReader from) {
        return new Interruption.Member(
                from.text("service"), from.text("host"), from.text("unit"), from.optionalText("cluster"));
    }

    private static void write(EventFieldWriter to, TaskOutcome outcome) {
        to.place(outcome.place())
                .object("call", outcome.invocation(), LedgerJson::write)
                .value("result", outcome.result())
                .value("facts", outcome.facts());
        outcome.failed()
                .ifPresent(failed -> to.failure("failure", failed.failure()).mark("rescuable", failed.rescuable()));
    }

    private static TaskOutcome outcome(EventFieldReader from) {
        return new TaskOutcome(
                from.place(),
                invocation(from.object("call")),
                from.fields("result"),
                from.fields("facts"),
                from.optionalFailure("failure")
                        .map(failure -> new TaskOutcome.Failed(failure, from.bool("rescuable"))));
    }

    static void write(EventFieldWriter to, BatchFailure failure) {
        to.number("play", failure.play())
                .number("task", failure.task())
                .objects(
                        "hosts",
                        failure.hosts(),
                        (host, state) -> host.text("host", state.host())
                                .failure("failure", state.failure())
                                .mark("reopened", state.reopened())
                                .objects(
                                        "blocks",
                                        state.blocks(),
                                        (block, open) -> block.number("start", open.start())
                                                .number("always", open.always())
                                                .number("end", open.end())));
    }

    static BatchFailure failure(EventFieldReader from) {
        return new BatchFailure(
                from.count("play"),
                from.count("task"),
                from.list(
                        "hosts",
                        host -> new BatchFailure.HostState(
                                host.text("host"),
                                host.optionalFailure("failure"),
                                host.bool("reopened"),
                                host.list(
                                        "blocks",
                                        block -> new BatchFailure.OpenBlock(
                                                block.count("start"), block.count("always"), block.count("end"))))));
    }
}
