package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.filter.PathFilters;
import dev.rappel.ansible.jinja.filter.ScalarFilters;
import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Members;
import dev.rappel.ansible.jinja.runtime.Py;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The lookup {@code first_found}. A dictionary among its terms sets the options for itself and for later terms. */
final class FirstFound {
    private static final Set<String> OPTIONS = Set.of("files", "paths", "skip");

    private final String subdirectory;
    private final boolean skipUndefined;
    private final Evaluation evaluation;
    private Map<Object, Object> options;

    FirstFound(String subdirectory, boolean skipUndefined, Arguments arguments) {
        this.subdirectory = subdirectory;
        this.skipUndefined = skipUndefined;
        evaluation = arguments.evaluation();
        options = readOptions(arguments.keywords());
    }

    /** In a loop, the subdirectory depends on the task's action, and undefined names are skipped. */
    static FirstFound forLoop(Arguments arguments) {
        String action = arguments.evaluation().read(arguments.evaluation().variable("ansible_task_action"))
                        instanceof String name
                ? name
                : "";
        return new FirstFound(
                action.contains("template") ? "templates" : action.contains("var") ? "vars" : "files", true, arguments);
    }

    List<Object> find(List<?> terms) {
        for (String name : candidates(terms.isEmpty() ? options.getOrDefault("files", List.of()) : terms)) {
            Optional<Path> found = FileLookups.find(subdirectory, name, evaluation);
            if (found.isPresent()) {
                return List.of(found.get().normalize().toString());
            }
        }
        if (ScalarFilters.isYes(options.getOrDefault("skip", false))) {
            return List.of();
        }
        new PendingFiles(evaluation).deferIfAnyMayBeCreated();
        throw JinjaException.unreadable("`first_found` found none of its files");
    }

    private List<String> candidates(Object term) {
        if (term instanceof List) {
            return defined(term).stream()
                    .flatMap(item -> candidates(item).stream())
                    .toList();
        }
        Object files = term;
        if (term instanceof Map<?, ?> given) {
            options = readOptions(given);
            files = options.getOrDefault("files", List.of());
        }
        List<String> names = split(files, "[,;]");
        List<String> paths = split(options.getOrDefault("paths", List.of()), "[,:;]");
        return paths.isEmpty()
                ? names
                : paths.stream()
                        .flatMap(path -> names.stream().map(name -> PathFilters.join(path, name)))
                        .toList();
    }

    private Map<Object, Object> readOptions(Map<?, ?> given) {
        Map<Object, Object> read = new HashMap<>();
        for (Object key : Py.items(given)) {
            if (!OPTIONS.contains(Py.string(key))) {
                throw JinjaException.unsupported("the option `" + key + "` of `first_found`");
            }
            defined(List.of(evaluation.read(Members.find(given, key, false, evaluation))))
                    .forEach(value -> read.put(key, value));
        }
        return read;
    }

    private List<String> split(Object names, String separators) {
        return names instanceof List
                ? defined(names).stream()
                        .flatMap(name -> split(name, separators).stream())
                        .toList()
                : List.of(Py.string(names).split(separators, -1));
    }

    private List<Object> defined(Object list) {
        return Py.list(Py.view(list).stream()
                .filter(item -> !(skipUndefined && item instanceof Py.Undefined))
                .map(Py::defined));
    }
}
