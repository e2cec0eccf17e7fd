package dev.rappel.cli.command;

import com.google.common.base.Strings;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.InventoryOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Shows the facts of hosts as playbooks see them. */
@Command(
        name = "facts",
        mixinStandardHelpOptions = true,
        description = "Shows the facts of hosts, under the names used in expressions.",
        exitCodeList = {
            "0:success",
            "7:a host is unreachable or refused the login",
            "64:usage error",
            "65:invalid input file"
        })
@Examples("""
    rappel facts etcd1 -i hosts.yml
    rappel facts all -i hosts.yml --json
    """)
public final class FactsCommand implements Callable<Integer> {
    private static final String MODULE = "facts";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "PATTERN", arity = "1..*", description = "Hosts to query: host names, groups or all.")
    private List<String> patterns = List.of();

    @Mixin
    private InventoryOptions hosts = new InventoryOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    @Override
    public Integer call() throws Failure, InterruptedException {
        CommandOutput output = CommandOutput.of(spec, connectionOptions.json(), new KnownSecrets());
        return output.reportingFailures(() -> call(output));
    }

    private int call(CommandOutput output) throws Failure, InterruptedException {
        // Plans a one-task playbook, so the output is exactly what a playbook would see.
        SourceText playbook = new SourceText(
                "rappel facts",
                "- hosts: " + StringNode.valueOf(String.join(",", patterns)) + "\n  tasks:\n    - " + MODULE
                        + ": {}\n");
        LoadedPlaybooks loaded = LoadedPlaybooks.of(playbook, PlaybookOptions.of(hosts));
        try (PlanCreation planning = new PlanCreation(output, connectionOptions, connectionOptions.become())) {
            return switch (planning.planReachable(
                    loaded, PlaybookOptions.of(hosts).toRequest(List.of(), false))) {
                case PlanCreation.Result.Failed failed -> failed.code().number();
                case PlanCreation.Result.Created made -> {
                    SequencedMap<String, Failure> blocked = blocked(made.plan());
                    made.session().hosts().stream()
                            .filter(h -> !blocked.containsKey(h))
                            .forEach(h -> show(h, facts(h, made.learnedValues(), loaded), output));
                    if (!blocked.isEmpty()) {
                        output.unreachable(blocked, false);
                    }
                    yield (made.coversAllHosts() && blocked.isEmpty() ? ExitCode.DONE : ExitCode.UNREACHABLE).number();
                }
            };
        }
    }

    /**
     * Returns the hosts that are reachable but cannot be queried, for example because the become
     * user does not exist.
     */
    private static SequencedMap<String, Failure> blocked(Plan plan) {
        SequencedMap<String, Failure> all = new LinkedHashMap<>();
        plan.plays().stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(task -> task.hostPlans().stream())
                .forEach(on -> on.iterations().stream()
                        .flatMap(outcome -> blocked(on.host(), outcome).stream())
                        .forEach(why -> all.put(on.host(), why)));
        return all;
    }

    private static Optional<Failure> blocked(String host, PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Blocked(var what, var why, var help)
                ? Optional.of(Failure.of(Failure.Kind.UNREACHABLE, host + ": " + what)
                        .why(why)
                        .help(help))
                : Optional.empty();
    }

    private static SequencedMap<String, Value> facts(String host, LearnedValues learnedValues, LoadedPlaybooks loaded) {
        SequencedMap<String, Value> facts = new LinkedHashMap<>();
        NameBindings bindings = learnedValues.bindings(host);
        loaded.request().modules().find(MODULE).stream()
                .flatMap(m -> m.facts().stream())
                .map(DeclaredOutput::name)
                .forEach(name -> {
                    if (bindings.find(name) instanceof NameBindings.Known(Value value)) {
                        facts.put(name, value);
                    }
                });
        return facts;
    }

    private static void show(String host, SequencedMap<String, Value> facts, CommandOutput output) {
        ValueJson json = new ValueJson(output.secrets());
        if (output.json()) {
            ObjectNode line = JsonNodeFactory.instance.objectNode().put("host", host);
            ObjectNode all = line.putObject("facts");
            facts.forEach((name, value) -> all.set(name, json.write(value)));
            output.line(line);
            return;
        }
        OutputSanitizer style = OutputCapabilities.out(output.secrets());
        int width = facts.keySet().stream().mapToInt(String::length).max().orElse(0);
        List<String> lines = new ArrayList<>();
        lines.add(style.line(host));
        facts.forEach((name, value) -> lines.add("  "
                + Strings.padEnd(name, width + 2, ' ')
                + style.line(
                        value instanceof Value.Scalar scalar
                                ? scalar.written()
                                : json.write(value).toString())));
        output.text(lines);
    }
}
