package dev.rappel.cli.session;

import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.plan.check.FailingAssertionCheck;
import dev.rappel.engine.plan.check.MissingLocalFileCheck;
import dev.rappel.engine.plan.check.OfflineTaskCheck;
import dev.rappel.engine.plan.check.UnsupportedFeatureCheck;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.read.DocumentKind;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a command derives from its files before it connects. {@code check} and {@code plan} both find their errors here, so
 * that they agree.
 */
public record OfflineChecks(ConnectionSettingsByHost connections, CallResolver calls) {
    /**
     * Adds the problems to those of the playbooks.
     *
     * @param become whether tasks run as root by default
     * @param scope present if tasks may run on some hosts only
     */
    static OfflineChecks run(
            LoadedPlaybooks loaded,
            Inventory inventory,
            boolean become,
            KnownSecrets secrets,
            Optional<HostScope> scope)
            throws Failure {
        DiagnosticCollector problems = loaded.problems();
        ConnectionSettingsByHost connections = ConnectionSettingsByHost.of(loaded, inventory, secrets, problems);
        Map<String, ConnectionSettings> all = connections.all();
        CallResolver calls = new CallResolver(
                loaded.request().modules(),
                all,
                become,
                secrets,
                loaded.playbooks(),
                scope.map(limits -> limits.confinement(all)));
        if (!problems.hasErrors()) {
            OfflineTaskCheck.errors(loaded.playbooks(), calls, inventory, secrets)
                    .forEach(problems::add);
        }
        return new OfflineChecks(connections, calls);
    }

    /** Reads playbooks as a run does, but does not require that their tasks can be evaluated. */
    public static LoadedPlaybooks read(
            List<Path> files,
            PlaybookOptions options,
            boolean become,
            ConnectingCommandOptions run,
            KnownSecrets secrets)
            throws Failure, InterruptedException {
        LoadedPlaybooks loaded = LoadedPlaybooks.of(files, options, become, run.verbosity());
        loaded.requirePlaybooks();
        loaded.registerExtraSecrets(secrets);
        loaded.registerSecrets(secrets);
        return loaded;
    }

    /** Reads and checks the files of {@code rappel check}. */
    public static LoadedPlaybooks check(
            List<Path> files,
            PlaybookOptions options,
            boolean become,
            ConnectingCommandOptions run,
            KnownSecrets secrets)
            throws Failure, InterruptedException {
        LoadedPlaybooks loaded = new PlaybookLoader(files, Optional.empty(), options, become, run.verbosity()).load();
        DiagnosticCollector problems = loaded.problems();
        GuardSecrets.register(loaded, secrets);
        if (problems.hasErrors()) {
            return loaded;
        }
        Optional<Inventory> inventory = loaded.request().inventory();
        // They tell which hosts are local, and so write the controller's files. Their errors are reported below.
        Map<String, ConnectionSettings> connections = inventory.isEmpty()
                ? Map.of()
                : ConnectionSettingsByHost.of(loaded, inventory.get(), secrets, new DiagnosticCollector())
                        .all();
        // A plan finds these itself, once it knows which tasks the hosts reach.
        UnsupportedFeatureCheck.find(
                        loaded.playbooks(), new CallResolver(loaded.request().modules(), connections, false, secrets))
                .forEach(problems::add);
        if (problems.hasErrors() || inventory.isEmpty()) {
            return loaded;
        }
        // Only a warning: the run may happen on another machine that has the files.
        MissingLocalFileCheck.missing(loaded.playbooks(), inventory.get())
                .forEach(missing -> problems.add(missing.asWarning()));
        OfflineChecks checks =
                run(loaded, inventory.get(), loaded.request().ansible().become(), secrets, Optional.empty());
        if (!problems.hasErrors()) {
            FailingAssertionCheck.first(loaded.playbooks(), checks.calls(), inventory.get())
                    .ifPresent(problems::add);
        }
        if (loaded.kinds().containsValue(DocumentKind.ROLE)) {
            // A role declares no variables, and the playbook that uses it may define any.
            Predicate<Diagnostic> isUndefined = problem -> problem.code() == JinjaErrorCode.UNDEFINED;
            List<Diagnostic> undefined =
                    problems.sorted().stream().filter(isUndefined).toList();
            problems.removeIf(isUndefined);
            undefined.forEach(problem -> problems.add(problem.asWarning()));
        }
        return loaded;
    }
}
