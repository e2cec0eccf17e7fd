package dev.rappel.cli;

import dev.rappel.cli.command.CheckCommand;
import dev.rappel.cli.command.ExecCommand;
import dev.rappel.cli.command.ExplainCommand;
import dev.rappel.cli.command.FactsCommand;
import dev.rappel.cli.command.InventoryCommand;
import dev.rappel.cli.command.ModulesCommand;
import dev.rappel.cli.command.PathConverter;
import dev.rappel.cli.command.PlanCommand;
import dev.rappel.cli.command.PlaybooksCommand;
import dev.rappel.cli.command.ReportCommand;
import dev.rappel.cli.command.ResumeCommand;
import dev.rappel.cli.command.RunCommand;
import dev.rappel.cli.command.RunStatusCommand;
import dev.rappel.cli.command.SchemaCommand;
import dev.rappel.cli.command.ShowCommand;
import dev.rappel.cli.command.UndoCommand;
import dev.rappel.cli.guards.GuardsCommand;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.help.HelpText;
import dev.rappel.cli.lab.LabCommand;
import dev.rappel.cli.lab.PassThroughCommand;
import dev.rappel.cli.rehearse.RehearseCommand;
import dev.rappel.cli.session.DirectoryOption;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.cli.terminal.StandardOutput;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.cli.terminal.TimedWrite;
import dev.rappel.engine.platform.HomeDirectory;
import dev.rappel.engine.registry.Plugin;
import dev.rappel.engine.report.FailureText;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code rappel} command. */
@Command(
        name = "rappel",
        mixinStandardHelpOptions = true,
        addMethodSubcommands = false,
        description = {
            "Plans and applies playbooks over SSH. The shipped ones downgrade, upgrade, tune and repair etcd clusters: see `rappel playbooks`.",
            "Guards check recognized interruptions of etcd, Kubernetes API servers and Patroni, and interrupt one member at a time. Other services need a guard file: see `rappel guards`."
        },
        footer = {
            "Environment:",
            "  RAPPEL_STATE    Directory for run journals (default: ~/.local/state/rappel).",
            "  RAPPEL_CACHE    Cache directory (default: ~/.cache/rappel).",
            "  RAPPEL_PLUGINS  Plug-in directories (default: ~/.config/rappel/plugins).",
            "",
            "The manual is in share/doc/rappel of an installation, or docs of a checkout."
        })
@Examples("""
    # Try it on a local cluster
    rappel lab up --to 3.6.18
    rappel run etcd-health -i ~/.cache/rappel/lab/default/inventory.yml
    # Review a change, then apply exactly that
    rappel plan site.yml -i hosts.yml --out change.json
    rappel run change.json
    # Show the options of a command
    rappel help run
    """)
public final class Main implements Callable<Integer>, SignalHandling.Source {
    /** The subcommands, in the order of the help output. */
    private static final List<Class<?>> COMMANDS = List.of(
            CheckCommand.class,
            ExecCommand.class,
            ExplainCommand.class,
            FactsCommand.class,
            GuardsCommand.class,
            CommandLine.HelpCommand.class,
            CompletionCandidatesCommand.class,
            InventoryCommand.class,
            LabCommand.class,
            ModulesCommand.class,
            PlanCommand.class,
            PlaybooksCommand.class,
            RehearseCommand.class,
            ReportCommand.class,
            ResumeCommand.class,
            RunCommand.class,
            SchemaCommand.class,
            ShowCommand.class,
            RunStatusCommand.class,
            UndoCommand.class);

    private static final String HELP_SECTION = "page";

    private static final String[] VERSION = {"--version"};

    private static final Set<String> CONNECTING =
            Set.of("exec", "facts", "guards", "plan", "rehearse", "resume", "run");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final SignalHandling signals;

    private Main(SignalHandling signals) {
        this.signals = signals;
    }

    @Override
    public SignalHandling signals() {
        return signals;
    }

    /** Reads the version from the jar or the build's output. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"rappel " + (version == null ? "(checkout)" : version)};
        }
    }

    public static void main(String[] args) {
        HomeDirectory.honourEnvironment();
        DirectoryOption.enterIfGiven(args);
        if (args.length > 0 && CONNECTING.contains(args[0])) {
            // Warms up SSH while arguments and files are parsed. No host is contacted until they
            // are valid.
            HostConnections.prepare();
        }
        SignalHandling signals = SignalHandling.of(Thread.currentThread());
        StandardOutput out = new StandardOutput(signals);
        CommandLine command = Streams.connect(commandLine(signals, args), out);
        int code = signals.code(execute(command, args));
        Streams.out(command.getCommandSpec()).flush();
        int shown = finalExitCode(code, out);
        TimedWrite.attempt(() -> System.exit(shown));
        Runtime.getRuntime().halt(shown);
    }

    private static int execute(CommandLine command, String[] args) {
        try {
            return command.execute(args);
        } catch (LinkageError | OutOfMemoryError e) {
            // Classes are linked lazily, so an incompatible plug-in can fail long after it was loaded.
            return reportFailure(e, Streams.err(command.getCommandSpec()));
        }
    }

    /**
     * Returns the final exit code, which is an error if the command succeeded but standard output could not be
     * written.
     */
    private static int finalExitCode(int code, StandardOutput out) {
        Optional<String> writeError = out.errorMessage();
        writeError.ifPresent(why -> Streams.standardError().println("rappel: cannot write to standard output: " + why));
        return writeError.isPresent() && code == ExitCode.DONE.number() ? ExitCode.INTERNAL_ERROR.number() : code;
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "missing command");
    }

    /** Creates the command-line parser. */
    public static CommandLine commandLine(String... args) {
        return commandLine(SignalHandling.none(), args);
    }

    /**
     * Creates a parser with only the subcommands that the arguments need, because each subcommand adds about a tenth
     * to a short command's run time. Registers only the named subcommand if there is one, no subcommand for {@code
     * --version}, and all subcommands otherwise.
     */
    private static CommandLine commandLine(SignalHandling signals, String... args) {
        CommandLine commandLine = new CommandLine(new Main(signals));
        List<Class<?>> named = COMMANDS.stream()
                .filter(c -> args.length > 0 && name(c).equals(args[0]))
                .toList();
        boolean all =
                !Arrays.equals(args, VERSION) && (named.isEmpty() || named.contains(CommandLine.HelpCommand.class));
        // picocli applies a model transformer only to a command that is created this way.
        (all ? COMMANDS : named).forEach(command -> commandLine.addSubcommand(new CommandLine(command)));
        commandLine
                .setParameterExceptionHandler((e, arguments) -> UsageError.report(e, List.of(arguments)))
                .setExecutionExceptionHandler(
                        (e, command, parsed) -> reportFailure(e, Streams.err(command.getCommandSpec())))
                // `-e @FILE` and `-l @FILE` are handled by the options themselves.
                .setExpandAtFiles(false)
                .registerConverter(Path.class, new PathConverter())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setHelpSectionKeys(List.of(HELP_SECTION))
                .setHelpSectionMap(Map.of(HELP_SECTION, HelpText::render));
        configureRecursively(commandLine);
        return commandLine;
    }

    private static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    private static void configureRecursively(CommandLine command) {
        command.getCommandSpec().versionProvider(new Version());
        command.setStopAtPositional(command.getCommand() instanceof PassThroughCommand);
        command.getSubcommands().values().forEach(Main::configureRecursively);
    }

    private static int reportFailure(Throwable e, PrintWriter err) {
        return switch (e) {
            case Failure failure -> {
                // Secrets in the failure are already masked.
                new FailureText(OutputCapabilities.err(new KnownSecrets()))
                        .lines("rappel: ", failure)
                        .forEach(err::println);
                err.flush();
                yield ExitCode.of(failure.kind()).number();
            }
            case Throwable any
            when Stream.iterate(any, Objects::nonNull, Throwable::getCause)
                    .anyMatch(OutOfMemoryError.class::isInstance) -> {
                err.println("rappel: out of memory, with a limit of "
                        + QuantityText.size(Runtime.getRuntime().maxMemory()));
                err.println(
                        "  help: raise it, as with RAPPEL_JAVA_OPTS=-Xmx8g; `rappel status` shows how far a run has got");
                err.flush();
                yield ExitCode.INTERNAL_ERROR.number();
            }
            case InterruptedException interrupted -> {
                err.println("rappel: stopped on request");
                err.flush();
                yield ExitCode.INTERRUPTED.number();
            }
            default -> {
                err.println(Plugin.blame(e)
                        .map(plugin -> "rappel: error in the " + plugin
                                + "; rebuild it for this version of Rappel, or report the lines below to its author")
                        .orElse("rappel: internal error, please report it with the lines below"));
                e.printStackTrace(err);
                err.flush();
                yield ExitCode.INTERNAL_ERROR.number();
            }
        };
    }
}
