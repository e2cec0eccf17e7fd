package dev.rappel.engine.plan;

import dev.rappel.engine.text.BundledPlaybooks;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.syntax.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the directory to which the relative paths of a plan refer. */
public final class PlanDirectory {
    /** The option that makes a command work in another directory. */
    public static final String OPTION = "--chdir";

    private PlanDirectory() {}

    /** Returns the command line that runs a saved plan in the working directory of this command. */
    public static String runCommand(String file) {
        Path entered = LocalPaths.of("");
        return entered.isAbsolute() ? runCommand(file, entered) : "rappel run " + ShellWords.quote(file);
    }

    public static String runCommand(String file, AccessSettings access) {
        return String.join(
                " ",
                Stream.concat(Stream.of(runCommand(file)), access.prompts().stream())
                        .toList());
    }

    public static String runCommand(String file, Path directory) {
        return "rappel run " + ShellWords.join(List.of(file, OPTION, directory.toString()));
    }

    /** Returns the directory in which the plan was created, whether or not it still exists. */
    public static Optional<Path> original(Plan plan) {
        return plan.binding().directory().map(Path::of);
    }

    /** Like {@link #original}, but empty if the checkout has moved: the directory has none of the plan's inputs. */
    public static Optional<Path> existing(Plan plan) {
        List<Path> inputs = relativeInputs(plan);
        return original(plan)
                .filter(Files::isDirectory)
                .filter(directory -> inputs.isEmpty()
                        || inputs.stream().map(directory::resolve).anyMatch(Files::exists));
    }

    /** Returns the inventories with absolute paths, by which two environments with the same file names differ. */
    public static List<String> inventories(Plan plan) {
        return inventories(plan.request(), existing(plan).orElseGet(LocalPaths::directory));
    }

    /** Returns the playbooks with absolute paths, or their names if they are bundled. */
    public static List<String> playbooks(PlanRequest request, Path directory) {
        return request.playbooks().stream()
                .map(playbook -> BundledPlaybooks.contain(playbook)
                        ? BundledPlaybooks.shorten(playbook)
                        : LocalPaths.in(directory, playbook).normalize().toString())
                .toList();
    }

    public static List<String> inventories(PlanRequest request, Path directory) {
        return request.inventories().stream()
                .map(inventory -> inventory.contains(",")
                        ? inventory
                        : LocalPaths.in(directory, inventory).normalize().toString())
                .toList();
    }

    /** Returns the playbooks and inventories that are relative to the directory. */
    public static List<Path> relativeInputs(Plan plan) {
        return Stream.concat(
                        plan.request().playbooks().stream(),
                        plan.request().inventories().stream().filter(inventory -> !inventory.contains(",")))
                .map(input -> Path.of(LocalPaths.expandHome(input)))
                .filter(path -> !path.isAbsolute())
                .toList();
    }
}
