package dev.rappel.modules.file.find;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.HostQueries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;

/** Lists the entries of directories that meet given criteria. */
public final class FindModule implements QueryModule<FindArguments> {
    public static final ModuleSpec<FindArguments> SPEC = ModuleSpec.of("find", FindArguments.class, """
        Lists the files in directories by name, type, age and size. It needs GNU find on the host. \
        Ansible's `contains`, `follow`, `limit` and `mode` are not supported.\
        """, """
        - find: {paths: /var/log/app, patterns: "*.log", age: 2w}
          register: old_logs
        """)
            .results(
                    new DeclaredOutput(
                            "files",
                            new ValueType.ListType(new ValueType.MapType(ValueType.Simple.ANY)),
                            "The matches, with Ansible's fields, such as `path`, `mode`, `size`, `mtime` and `isdir`."),
                    Outputs.integer("matched", "The number of matches."),
                    Outputs.integer("examined", "The number of entries examined."),
                    new DeclaredOutput(
                            "skipped_paths",
                            new ValueType.MapType(ValueType.Simple.TEXT),
                            "The paths that are unreadable or are not directories, each with the reason."),
                    Outputs.text("msg", "Ansible's summary of the search."));

    private static final String SCRIPT = ScriptFactory.text(FindModule.class, "find.sh");
    private static final String CHECKSUMS = ScriptFactory.text(FindModule.class, "checksums.sh");

    @Override
    public ModuleSpec<FindArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<FindArguments> call) {
        FindArguments args = call.args();
        // Ansible counts the entries one level below `depth` as examined.
        long levels = args.depth() == 0 ? Integer.MAX_VALUE : Math.min(Integer.MAX_VALUE, args.depth() + 1L);
        Value maxDepth = new Value.Int(args.recurse() ? levels : 1);
        return ExpandedPath.observe(FindFilter.texts("paths", args.paths()), new LinkedHashMap<>(), paths -> {
            paths.forEach(ExpandedPath::location);
            return new ObservationMethod.Direct<>(host -> {
                FindSearch search = new FindSearch(args);
                for (ExpandedPath path : paths) {
                    Value root = call.text("paths", path.location().text());
                    search.add(path.text(), run(host, Script.of(SCRIPT, args.deadline(), root, maxDepth), path.text()));
                    if (args.getChecksum()) {
                        addChecksums(host, search, path, args.deadline());
                    }
                }
                return search.result();
            });
        });
    }

    private static void addChecksums(HostAccess host, FindSearch search, ExpandedPath root, Duration deadline)
            throws Failure, InterruptedException {
        List<FindSearch.Match> files = search.filesWithoutChecksum();
        List<String> paths = files.stream()
                .map(file -> root.location().in(file.entry().path()).text())
                .toList();
        List<String> checksums = run(host, HostQueries.script(CHECKSUMS, deadline, paths), root.text())
                .lines()
                .toList();
        for (int i = 0; i < files.size(); i++) {
            search.setChecksum(files.get(i), checksums.get(i));
        }
    }

    private static String run(HostAccess host, Script script, String path) throws Failure, InterruptedException {
        return QueryModule.output(
                host.run(script.withImpact(Script.Impact.NONE)),
                "cannot search " + path,
                "check that the host has GNU find, or add `become: true`");
    }
}
