package dev.rappel.cli.rehearse;

import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.StringNode;

/**
 * The hosts of a cluster's members, as a play that reads from them. Their variables are resolved as in any playbook.
 *
 * @param options the options that the play was read with
 */
record MemberHosts(LoadedPlaybooks loaded, PlaybookOptions options) {
    private static final Duration DEFAULT_SNAPSHOT_TIMEOUT = Duration.ofMinutes(10);

    /** @param directory where {@code group_vars} and {@code host_vars} are looked for, besides next to the inventory */
    static MemberHosts load(String pattern, Path directory, PlaybookOptions options)
            throws Failure, InterruptedException {
        return load(pattern, "etcd.member: {must_answer: false}", directory, options);
    }

    /** Like {@link #load}, with a task that takes a snapshot. */
    static MemberHosts loadSnapshotPlay(String pattern, Path directory, PlaybookOptions options)
            throws Failure, InterruptedException {
        return load(
                pattern,
                "{etcd.snapshot: {folder: snapshots}, run_once: true, register: snapshot}",
                directory,
                options);
    }

    private static MemberHosts load(String pattern, String task, Path directory, PlaybookOptions options)
            throws Failure, InterruptedException {
        DiagnosticCollector configProblems = new DiagnosticCollector();
        PlaybookOptions own = options.forOwnPlaybook(configProblems);
        // A JSON string is also a YAML scalar.
        String play = "- hosts: %s\n  become: true\n  tasks:\n    - %s\n".formatted(StringNode.valueOf(pattern), task);
        LoadedPlaybooks loaded =
                LoadedPlaybooks.of(new SourceText(directory.resolve("--members").toString(), play), own);
        configProblems.sorted().forEach(loaded.problems()::add);
        return new MemberHosts(loaded, own);
    }

    List<String> names() {
        return play().hosts();
    }

    PlanRequest request() {
        return options.toRequest(List.of(), true);
    }

    /** Returns the settings for connecting to the member on a host. */
    MemberAccess access(String host, KnownSecrets secrets) throws Failure {
        NameBindings nothing = _ -> new NameBindings.Absent();
        CallResolution call = new CallResolver(loaded.request().modules(), Map.of(), true, secrets)
                .iterations(play(), play().tasks().getFirst(), host(host), nothing)
                .getFirst()
                .prepare(nothing);
        if (call instanceof CallResolution.Ready<?, ?> ready
                && ServiceClient.in(ready.call().args()).orElse(null) instanceof MemberAccess access) {
            return access;
        }
        throw Failure.of(Failure.Kind.INVALID, "the etcd connection variables of " + host + " are invalid")
                .why(call instanceof CallResolution.Invalid(var diagnostic) ? diagnostic.title() : "");
    }

    Duration snapshotTimeout() throws Failure {
        NameBindings variables =
                play().names().bindings(host(names().getFirst()), List.of(), _ -> new NameBindings.Absent());
        if (variables.find("etcd_snapshot_timeout") instanceof NameBindings.Known(Value.Scalar given)) {
            return DurationText.parse(given.written())
                    .filter(Duration::isPositive)
                    .orElseThrow(() ->
                            Failure.of(Failure.Kind.INVALID, "etcd_snapshot_timeout takes a duration such as 30m"));
        }
        return DEFAULT_SNAPSHOT_TIMEOUT;
    }

    private Host host(String name) {
        return play().names().host(name).orElseThrow();
    }

    private Play play() {
        return loaded.playbooks().getFirst().plays().getFirst();
    }
}
