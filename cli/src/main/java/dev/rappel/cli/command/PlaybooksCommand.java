package dev.rappel.cli.command;

import com.google.common.base.Strings;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.PlaybookDescription;
import dev.rappel.cli.session.ShippedFiles;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists and copies the shipped playbooks and examples. */
@Command(
        name = "playbooks",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the shipped playbooks and examples, or describes a playbook.",
            "Commands accept these playbooks by name: `rappel plan etcd-health -i INVENTORY`. A file of the same name"
                    + " in the current directory takes precedence."
        },
        exitCodeList = {"0:success", "4:the copy failed or would overwrite a file", "64:unknown name"})
@Examples("""
    rappel playbooks
    rappel playbooks etcd-downgrade-3.7-to-3.6
    # Start from an example inventory
    rappel playbooks --copy etcd-tls.yml
    """)
public final class PlaybooksCommand implements Callable<Integer> {
    private static final Pattern IMPORT =
            Pattern.compile("[\\s-]*(?:import_playbook|import_tasks|include_tasks): *(\\S+)(?: +#.*)?");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Show what this playbook does, an example, and its variables.")
    private @Nullable String name;

    @Option(
            names = "--copy",
            paramLabel = "NAME",
            description = "Copy a playbook or example into the current directory for editing.")
    private @Nullable String copy;

    @Override
    public Integer call() throws Failure, IOException {
        ShippedFiles shipped = ShippedFiles.installed();
        PrintWriter out = Streams.out(spec);
        if (name != null && copy != null) {
            throw Failure.of(Failure.Kind.USAGE, "--copy takes one name");
        } else if (name != null) {
            ShippedFiles.Item item = find(shipped, name);
            (shipped.playbooks().contains(item)
                            ? PlaybookDescription.of(item).lines()
                            : List.of(item.summary() + ".", "Copy it with: rappel playbooks --copy " + item.name()))
                    .forEach(out::println);
        } else if (copy == null) {
            out.println("Playbooks (run by name): rappel plan NAME -i INVENTORY; for details: rappel playbooks NAME");
            list(shipped.playbooks(), out);
            out.println();
            out.println("Examples (copy and edit): rappel playbooks --copy NAME");
            list(shipped.examples(), out);
        } else {
            copy(find(shipped, copy), LocalPaths.of("")).forEach(c -> out.println("copied " + c));
        }
        out.flush();
        return ExitCode.DONE.number();
    }

    private static void list(List<ShippedFiles.Item> items, PrintWriter out) throws IOException {
        int longest = items.stream().mapToInt(i -> i.name().length()).max().orElse(0);
        for (ShippedFiles.Item item : items) {
            out.println("  " + Strings.padEnd(item.name(), longest + 2, ' ') + item.summary());
        }
    }

    private static ShippedFiles.Item find(ShippedFiles shipped, String name) throws Failure {
        List<ShippedFiles.Item> all = Stream.concat(shipped.playbooks().stream(), shipped.examples().stream())
                .toList();
        return all.stream()
                .filter(i -> i.name().equals(name) || i.path().endsWith(name))
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "unknown playbook or example \"" + name + "\"")
                        .help(DidYouMean.question(
                                        name,
                                        all.stream()
                                                .map(ShippedFiles.Item::name)
                                                .toList())
                                .orElse("list them with rappel playbooks")));
    }

    /**
     * Copies a file and the files it imports, or a directory and its contents.
     *
     * @return the paths of the copies, starting with the requested file
     */
    static List<Path> copy(ShippedFiles.Item item, Path directory) throws Failure {
        Path from = Optional.ofNullable(item.path().getParent()).orElseThrow();
        try {
            SequencedMap<Path, byte[]> copies = new LinkedHashMap<>();
            for (Path part : parts(item.path())) {
                copies.put(directory.resolve(from.relativize(part).toString()), Files.readAllBytes(part));
            }
            for (Map.Entry<Path, byte[]> copy : copies.entrySet()) {
                Path to = copy.getKey();
                if (Files.exists(to)
                        && !(Files.isRegularFile(to) && Arrays.equals(Files.readAllBytes(to), copy.getValue()))) {
                    throw Failure.of(
                                    Failure.Kind.REFUSED,
                                    to + " already exists with different content; nothing was copied")
                            .help("move the file, or run the command in another directory");
                }
            }
            for (Map.Entry<Path, byte[]> copy : copies.entrySet()) {
                Files.createDirectories(copy.getKey().toAbsolutePath().getParent());
                // Do not copy the permissions: the original may be read-only.
                Files.write(copy.getKey(), copy.getValue());
                DurableFiles.flush(copy.getKey());
            }
            return List.copyOf(copies.keySet());
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot copy " + item.name())
                    .because(e)
                    .help("run the command in a writable directory");
        }
    }

    private static SequencedSet<Path> parts(Path file) throws IOException {
        SequencedSet<Path> parts = new LinkedHashSet<>();
        if (Files.isDirectory(file)) {
            try (Stream<Path> files = Files.walk(file)) {
                files.filter(Files::isRegularFile).sorted().forEach(parts::add);
            }
            return parts;
        }
        parts.add(file);
        for (String line : Files.readAllLines(file)) {
            Matcher imports = IMPORT.matcher(line);
            if (imports.matches()) {
                parts.addAll(parts(file.resolveSibling(imports.group(1))));
            }
        }
        return parts;
    }
}
