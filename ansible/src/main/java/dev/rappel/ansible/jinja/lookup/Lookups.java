package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.filter.PathFilters;
import dev.rappel.ansible.jinja.filter.Plugins;
import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.ExternalCalls;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The lookup plugins. Those that run commands, write files or use the network are {@link ExternalPlugins}. */
public final class Lookups {
    /** The value of what depends on a local file that has yet to be written. */
    public static final Binding PENDING_FILE = new Binding.Unknown("a local file that an earlier task writes");

    @FunctionalInterface
    interface Lookup {
        List<Object> run(List<Object> terms, Arguments options);
    }

    private static final String FIRST_FOUND = "first_found";
    private static final Set<String> FILE_READERS =
            Set.of("file", "template", "fileglob", FIRST_FOUND, "ini", "csvfile", "unvault");

    private static final Map<String, Lookup> PLUGINS = new HashMap<>();

    static {
        ListLookups.register(PLUGINS);
        VariableLookups.register(PLUGINS);
        PLUGINS.put("sequence", SequenceLookup::run);
        PLUGINS.put("template", TemplateFiles::lookup);
        PLUGINS.put("file", FileLookups::file);
        PLUGINS.put("fileglob", FileLookups::fileglob);
        PLUGINS.put(FIRST_FOUND, (terms, options) -> new FirstFound("", false, options).find(terms));
    }

    private Lookups() {}

    /**
     * Searches each directory, first in its subdirectory and then directly.
     *
     * @param searchPath ends with the playbook's directory
     */
    public static Optional<Path> findFile(List<Path> searchPath, String subdirectory, String name) {
        return candidates(searchPath, subdirectory, name).filter(Files::exists).findFirst();
    }

    /** Returns the paths that {@link #findFile} tries, in order. */
    public static Stream<Path> candidates(List<Path> searchPath, String subdirectory, String name) {
        if (name.indexOf('\0') >= 0) {
            return Stream.empty();
        }
        return name.startsWith("/") || name.startsWith("~")
                ? Stream.of(LocalPaths.of(PathFilters.expandHome(name))
                        .toAbsolutePath()
                        .normalize())
                : searchPath.stream()
                        .map(directory -> directory.toAbsolutePath().normalize())
                        .flatMap(directory -> Stream.of(directory.resolve(subdirectory), directory))
                        .map(directory -> directory.resolve(name));
    }

    /** Returns the global function of this name if it runs a lookup. */
    public static Optional<Py.Callable> function(String name) {
        return switch (name) {
            case "lookup" -> Optional.of(arguments -> call(arguments, false));
            case "query", "q" -> Optional.of(arguments -> call(arguments, true));
            default -> Optional.empty();
        };
    }

    /** Whether the terms of a lookup name local files. */
    public static boolean readsFiles(String plugin) {
        return FILE_READERS.contains(Plugins.shortName(plugin));
    }

    public static boolean isSupported(String plugin) {
        return PLUGINS.containsKey(Plugins.shortName(plugin));
    }

    /** Returns the list of items for {@code with_PLUGIN}. */
    public static Binding loop(String plugin, Binding terms, JinjaContext context, SourceSpan use) {
        if (terms instanceof Binding.Omitted && Plugins.shortName(plugin).equals("fileglob")) {
            // Before 2.19, `omit` was a text that matched no file, and roles use it to make the loop optional.
            return new Binding.Known(new Value.ListValue(List.of()));
        }
        context.impurity().run();
        Supplier<Binding> items = () -> items(plugin, terms, context, use);
        return context.files()
                .search()
                .filter(_ -> readsFiles(plugin))
                .map(search -> search.reading(use, items))
                .orElseGet(items);
    }

    private static Binding items(String plugin, Binding terms, JinjaContext context, SourceSpan use) {
        Evaluation evaluation = new Evaluation(context, false);
        Arguments options = new Arguments(List.of(), Map.of(), evaluation, use);
        Binding items = evaluation.run(
                () -> {
                    Object given = evaluation.read(evaluation.select(terms));
                    Object list = given instanceof List ? given : List.of(given);
                    return Plugins.shortName(plugin).equals(FIRST_FOUND)
                            ? FirstFound.forLoop(options).find(Py.view(list))
                            : find(plugin, options)
                                    .run(Py.list(Py.view(list).stream().map(Py::defined)), options);
                },
                use,
                true);
        return items instanceof Binding.Known(Value.Secret secret) && secret.reveal() instanceof Value.ListValue list
                ? new Binding.Known(new Value.ListValue(
                        list.items().stream().<Value>map(Value.Secret::new).toList()))
                : items;
    }

    private static Object call(Arguments arguments, boolean query) {
        Lookup lookup = find(arguments.string("plugin"), arguments);
        boolean wantList = arguments.keywordFlag("wantlist") || query;
        boolean strict = !Set.of("ignore", "warn").contains(Printer.str(arguments.keyword("errors", "strict")));
        List<Object> terms = arguments.rest();
        List<Object> results;
        try {
            results = lookup.run(terms, arguments);
        } catch (JinjaException e) {
            if (strict || !e.isInputError()) {
                throw e;
            }
            arguments.discard();
            return wantList ? List.of() : Py.Constant.NONE;
        }
        if (wantList || results.isEmpty()) {
            return results;
        }
        return results.size() == 1 ? results.getFirst() : joinIfText(results, arguments);
    }

    private static Object joinIfText(List<Object> results, Arguments arguments) {
        List<Object> values = Py.list(results.stream().map(arguments::read));
        return values.stream().allMatch(String.class::isInstance) ? Strings.join(",", values) : values;
    }

    private static Lookup find(String plugin, Arguments arguments) {
        if (!Plugins.shortName(plugin).equals("vars")) {
            arguments.evaluation().markImpure();
        }
        Lookup lookup = PLUGINS.get(Plugins.shortName(plugin));
        if (lookup == null) {
            ExternalPlugins.Reference external =
                    new ExternalPlugins.Reference(ExternalPlugins.Type.LOOKUP, plugin, arguments.span());
            ExternalCalls calls = arguments.evaluation().externalCalls();
            calls.require(external);
            return (terms, options) -> {
                FileLookups.searchExternal(plugin, terms, options);
                return Py.list(Py.view(calls.call(external, terms, options)).stream());
            };
        }
        return (terms, options) -> Py.list(lookup.run(terms, options).stream().map(options.evaluation()::share));
    }
}
