package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.InstalledModules;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the module reference, generated from the modules' declarations. */
@Command(
        name = "modules",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the available modules, or describes the named ones.",
            "Playbooks are validated against these same declarations."
        },
        exitCodeList = {"0:success", "64:unknown module"})
@Examples("""
    rappel modules
    rappel modules etcd.snapshot
    rappel modules --ansible copy
    """)
public final class ModulesCommand implements Callable<Integer> {
    private static final int WIDTH = 100;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "Modules to describe (default: list all modules).")
    private List<String> names = List.of();

    @Option(names = "--ansible", description = "Show the modules for roles, Ansible playbooks and `rappel exec`.")
    private boolean ansible;

    @Override
    public Integer call() throws Failure {
        Modules modules = InstalledModules.get();
        PrintWriter out = Streams.out(spec);
        ModulePage page = new ModulePage(out, WIDTH);
        if (ansible) {
            printAnsibleModules(modules.ansibleModules(), page);
        } else if (names.isEmpty()) {
            page.list(modules.all());
            modules.plugins().forEach(page::describe);
        } else {
            for (String name : names) {
                page.describe(find(modules, name));
            }
        }
        out.flush();
        return ExitCode.DONE.number();
    }

    private void printAnsibleModules(Map<String, AnsibleModule> modules, ModulePage page) throws Failure {
        if (names.isEmpty()) {
            SortedMap<String, ModuleSpec<?>> byName = new TreeMap<>();
            modules.values().forEach(module -> module.names().forEach(name -> byName.put(name, module.spec())));
            page.list(byName);
        }
        for (String name : names) {
            AnsibleModule module = modules.get(name);
            if (module == null) {
                throw Failure.of(Failure.Kind.USAGE, "unknown module \"" + name + "\"")
                        .help(DidYouMean.question(name, modules.keySet())
                                .orElse("list them with rappel modules --ansible"));
            }
            page.describe(module);
        }
    }

    private static ModuleSpec<?> find(Modules modules, String name) throws Failure {
        return modules.find(name)
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "unknown module \"" + name + "\"")
                        .help(DidYouMean.question(name, modules.names()).orElse("list them with rappel modules")));
    }
}
