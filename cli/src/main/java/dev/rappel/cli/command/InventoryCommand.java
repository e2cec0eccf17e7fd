package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.session.InputOptions;
import dev.rappel.cli.terminal.DiagnosticsView;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.inventory.AnsibleInventoryView;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows an inventory in the output formats of {@code ansible-inventory}. */
@Command(
        name = "inventory",
        mixinStandardHelpOptions = true,
        description = "Shows the hosts, groups and variables of an inventory.",
        exitCodeList = {"0:success", "64:usage error", "65:invalid inventory or pattern"})
@Examples("""
    rappel inventory -i hosts.yml --graph
    rappel inventory -i hosts.yml --host etcd1
    rappel inventory -i hosts.yml --list-hosts 'etcd,!etcd2'
    """)
public final class InventoryCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @OptionGroup(Heading.INVENTORY)
    @Option(
            names = {"-i", "--inventory"},
            required = true,
            paramLabel = "INVENTORY",
            description =
                    "Inventory file, directory or comma-separated host list. Repeatable: later inventories are merged"
                            + " into earlier ones, and their variables take precedence.")
    private List<String> sources = List.of();

    @OptionGroup(Heading.INVENTORY)
    @Option(
            names = {"-l", "--limit"},
            paramLabel = "PATTERN",
            description = "Limit to hosts matching the pattern; @FILE reads one pattern per line.")
    private @Nullable String limit;

    @OptionGroup(Heading.INVENTORY)
    @Option(
            names = "--playbook-dir",
            paramLabel = "DIR",
            description = "Also read group_vars and host_vars from this directory.")
    private @Nullable Path playbookDirectory;

    @Option(names = "--vars", description = "With --graph, also show variables.")
    private boolean vars;

    @Mixin
    private InputOptions inputs = new InputOptions();

    @ArgGroup(multiplicity = "1")
    private View view = new View();

    /** The mutually exclusive output options. */
    static final class View {
        @Option(names = "--list", description = "Print the whole inventory as JSON.")
        private boolean list;

        @Option(
                names = "--graph",
                arity = "0..1",
                fallbackValue = HostGroup.ALL,
                paramLabel = "GROUP",
                description = "Print the groups and hosts under GROUP (default: all) as a tree.")
        private @Nullable String graph;

        @Option(names = "--host", paramLabel = "NAME", description = "Print the variables of one host as JSON.")
        private @Nullable String host;

        @Option(
                names = "--list-hosts",
                paramLabel = "PATTERN",
                description = "Print the hosts matching a pattern, one per line.")
        private @Nullable String pattern;
    }

    @Override
    public Integer call() throws Failure, InterruptedException {
        if (vars && view.graph == null) {
            throw new ParameterException(spec.commandLine(), "--vars requires --graph");
        }
        if (playbookDirectory != null && !Files.isDirectory(playbookDirectory)) {
            throw new ParameterException(
                    spec.commandLine(), "--playbook-dir: no such directory `" + playbookDirectory + "`");
        }
        DiagnosticCollector problems = new DiagnosticCollector();
        Duration scriptTimeout = inputs.scriptTimeout();
        Inventory inventory = inputs.vault().whileUnlocked(() -> read(scriptTimeout, problems));
        Optional<HostLimit> hostLimit = limit == null ? Optional.empty() : HostLimit.parse(limit, problems);
        Collection<Host> hosts = hosts(inventory, hostLimit, problems);
        DiagnosticsView.print(problems, Streams.err(spec));
        if (problems.hasErrors()) {
            return ExitCode.INVALID.number();
        }
        show(inventory, hosts, Streams.out(spec));
        return ExitCode.DONE.number();
    }

    private Inventory read(Duration scriptTimeout, DiagnosticCollector problems) {
        Inventory inventory = InventoryReader.read(sources, Set.copyOf(sources), scriptTimeout, problems);
        return playbookDirectory == null ? inventory : inventory.withPlaybookVars(playbookDirectory, problems);
    }

    /** Returns the selected hosts. Returns no hosts if the inventory is invalid, to avoid follow-on errors. */
    private Collection<Host> hosts(Inventory inventory, Optional<HostLimit> hostLimit, DiagnosticCollector problems) {
        if (problems.hasErrors()) {
            return List.of();
        }
        if (view.pattern == null && hostLimit.isEmpty()) {
            return HostPattern.all().select(inventory, problems);
        }
        Optional<HostPattern> pattern =
                view.pattern == null ? Optional.of(HostPattern.all()) : HostPattern.parse(view.pattern, problems);
        if (pattern.isEmpty()) {
            return List.of();
        }
        return hostLimit.isPresent()
                ? pattern.get().select(inventory, hostLimit.get(), problems)
                : pattern.get().select(inventory, problems);
    }

    private void show(Inventory inventory, Collection<Host> hosts, PrintWriter out) throws Failure {
        AnsibleInventoryView inventoryView = new AnsibleInventoryView(inventory);
        if (view.pattern != null) {
            hosts.forEach(host -> out.println(host.name()));
        } else if (view.host != null) {
            Optional<Host> host = inventory.host(view.host);
            if (host.isEmpty()) {
                throw unknown(
                        "host",
                        view.host,
                        inventory.hosts().stream().map(Host::name).toList());
            }
            out.print(inventoryView.host(host.get()) + "\n");
        } else if (view.graph != null) {
            Optional<HostGroup> group = inventory.group(view.graph);
            if (group.isEmpty()) {
                throw unknown(
                        "group",
                        view.graph,
                        inventory.groups().stream().map(HostGroup::name).toList());
            }
            inventoryView.graph(group.get(), vars).forEach(out::println);
        } else if (view.list) {
            out.print(inventoryView.list(hosts) + "\n");
        }
        out.flush();
    }

    private static Failure unknown(String what, String name, List<String> known) {
        Failure failure = Failure.of(Failure.Kind.INVALID, "unknown " + what + " `" + name + "`");
        return DidYouMean.question(name, known).map(failure::help).orElse(failure);
    }
}
