package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.filter.Glob;
import dev.rappel.ansible.jinja.filter.PathFilters;
import dev.rappel.ansible.jinja.filter.Plugins;
import dev.rappel.ansible.jinja.filter.ScalarFilters;
import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.FileSearch;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lookups that read files on the controller. */
final class FileLookups {
    private static final Pattern WORD_BREAK = Pattern.compile("[\\s='\"]+");

    private FileLookups() {}

    static List<Object> file(List<Object> terms, Arguments options) {
        Evaluation evaluation = options.evaluation();
        boolean left = ScalarFilters.isYes(options.keyword("lstrip", false));
        boolean right = ScalarFilters.isYes(options.keyword("rstrip", true));
        return Py.list(terms.stream()
                .map(term -> evaluation.context().files().text(require("files", term, evaluation)))
                .map(text -> Strings.strip(Py.string(evaluation.read(text)), Strings::isSpace, left, right)));
    }

    /** Each pattern takes its matches from the first directory that has any. */
    static List<Object> fileglob(List<Object> terms, Arguments options) {
        Evaluation evaluation = options.evaluation();
        PendingFiles pending = new PendingFiles(evaluation);
        List<Object> matches = new ArrayList<>();
        for (Object term : terms) {
            String pattern = Py.string(term);
            Stream<Path> directories = pattern.contains("/")
                    ? find("files", PathFilters.dirname(pattern), evaluation, pending::deferIfEntriesChange).stream()
                    : evaluation.searchPath().stream().flatMap(base -> Stream.of(base.resolve("files"), base));
            directories
                    .map(directory -> {
                        pending.deferIfEntriesChange(directory);
                        return Glob.files(directory + "/" + PathFilters.basename(pattern), evaluation.budget());
                    })
                    .filter(found -> !found.isEmpty())
                    .findFirst()
                    .ifPresent(matches::addAll);
        }
        evaluation
                .context()
                .files()
                .search()
                .ifPresent(search -> matches.forEach(file -> search.source(LocalPaths.of(Py.string(file)))));
        return matches;
    }

    /**
     * Reports the files that the arguments of a lookup of ansible-core name, as in {@code port file=db.ini}. Unless the
     * lookup is known to read files, an absolute path may be a remote one, or part of a command.
     */
    static void searchExternal(String plugin, List<Object> terms, Arguments options) {
        Evaluation evaluation = options.evaluation();
        Optional<FileSearch> search = evaluation.context().files().search();
        // `password` writes the file that it reads.
        if (search.isEmpty() || Plugins.shortName(plugin).equals("password")) {
            return;
        }
        List<Object> words = new ArrayList<>(terms);
        words.addAll(options.keywords().values());
        List<String> names = words.stream()
                .map(evaluation::read)
                .flatMap(word -> word instanceof String text
                        ? Stream.concat(Stream.of(text), WORD_BREAK.splitAsStream(text))
                        : Stream.empty())
                .filter(name -> Lookups.readsFiles(plugin) || !(name.startsWith("/") || name.startsWith("~")))
                .toList();
        if (Lookups.readsFiles(plugin)) {
            search.get().nameResolved();
        }
        names.stream()
                .flatMap(name -> Lookups.findFile(evaluation.searchPath(), "files", name).stream())
                .filter(Files::isRegularFile)
                .forEach(search.get()::data);
    }

    static Path require(String subdirectory, Object term, Evaluation evaluation) {
        String name = Py.string(term);
        PendingFiles pending = new PendingFiles(evaluation);
        Optional<Path> found = find(subdirectory, name, evaluation, pending::deferIfReplaced);
        if (found.isEmpty()) {
            pending.deferIfAnyMayBeCreated();
        }
        return found.orElseThrow(() -> JinjaException.unreadable("file `" + name + "` not found"));
    }

    static Optional<Path> find(String subdirectory, String name, Evaluation evaluation) {
        return find(subdirectory, name, evaluation, new PendingFiles(evaluation)::deferIfWritten);
    }

    /** @param check is called for each path before it is tried */
    private static Optional<Path> find(String subdirectory, String name, Evaluation evaluation, Consumer<Path> check) {
        for (Path candidate :
                Lookups.candidates(evaluation.searchPath(), subdirectory, name).toList()) {
            check.accept(candidate);
            if (Files.exists(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
