package dev.rappel.modules.file.find;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ScriptFactory;

/** Lists the entries of directories that meet given criteria. */
public final class FindModule implements QueryModule<FindArguments> {
    public static final ModuleSpec<FindArguments> SPEC = ModuleSpec.of("find", FindArguments.class, """
        Lists the files in directories by name, type, age and size. It needs GNU find on the host. \
        Ansible's `contains`, `follow`, `get_checksum`, `limit` and `mode` are not supported.\
        """, """
        - find: {paths: /var/log/app, patterns: "*.log", age: 2w}
          register: old_logs
        """)
            .results(
                    new DeclaredOutput(
                            "files",
                            new ValueType.Items(new ValueType.Table(ValueType.Simple.ANY)),
                            "The matches, with Ansible's fields, such as `path`, `mode`, `size`, `mtime` and `isdir`."),
                    new DeclaredOutput("matched", ValueType.Simple.WHOLE, "The number of matches."),
                    new DeclaredOutput("examined", ValueType.Simple.WHOLE, "The number of entries examined."),
                    new DeclaredOutput(
                            "skipped_paths",
                            new ValueType.Table(ValueType.Simple.TEXT),
                            "The paths that are unreadable or are not directories, each with the reason."),
                    new DeclaredOutput("msg", ValueType.Simple.TEXT, "Ansible's summary of the search."));

    private static final String SCRIPT = ScriptFactory.text(FindModule.class, "find.sh");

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
        return new ObservationMethod.Direct<>(host -> {
            FindSearch search = new FindSearch(args);
            for (String path : FindFilter.texts("paths", args.paths())) {
                ScriptResult reply = host.run(Script.of(SCRIPT, args.deadline(), call.text("paths", path), maxDepth)
                        .withImpact(Script.Impact.NONE));
                search.add(
                        path,
                        QueryModule.output(
                                reply,
                                "cannot search " + path,
                                "check that the host has GNU find, or add `become: true`"));
            }
            return search.result();
        });
    }
}
