package dev.rappel.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.PlannedAccount;
import dev.rappel.modules.file.path.StatFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** Reports the type, permissions and checksum of a path. */
public final class StatModule implements ReadOnlyModule<StatArguments, StatModule.State> {
    /** The result fields. As in Ansible, most are omitted for a missing path. */
    private static final SequencedMap<String, ValueType> FIELDS = new LinkedHashMap<>();

    static {
        for (String name : List.of("exists", "isreg", "isdir", "islnk", "isblk", "ischr", "isfifo", "issock")) {
            FIELDS.put(name, ValueType.Simple.BOOL);
        }
        for (String name : List.of("path", "mode", "pw_name", "gr_name", "checksum", "lnk_target", "lnk_source")) {
            FIELDS.put(name, ValueType.Simple.TEXT);
        }
        for (String name : List.of("size", "uid", "gid", "mtime")) {
            FIELDS.put(name, ValueType.Simple.INT);
        }
        for (String name : List.of("readable", "writeable", "executable")) {
            FIELDS.put(name, ValueType.Simple.BOOL);
        }
    }

    public static final ModuleSpec<StatArguments> SPEC = ModuleSpec.of("stat", StatArguments.class, """
        Reports the attributes of a path on the host, for the conditions of later tasks. \
        It changes nothing. For a missing path, `stat.exists` is false and the only other \
        field is `path`, so guard the others with `stat.exists &&`.\
        """, """
        - stat: {path: /srv/app/data}
          register: data
        - name: Initialize the data directory
          command: /usr/bin/appctl init
          when: "!data.stat.exists"
        """)
            .results(new DeclaredOutput(
                    "stat",
                    new ValueType.RecordType(FIELDS, false),
                    "The path's attributes, named as in Ansible: `"
                            + String.join("`, `", FIELDS.keySet())
                            + "`. `checksum` is a SHA-256 unless `checksum_algorithm` is set, and `mtime` is"
                            + " in seconds since the epoch."));

    /** The fields after {@code exists} and {@code path}, in the order of the result. */
    private static final List<String> ORDER =
            List.of(("isreg isdir islnk isblk ischr isfifo issock mode uid gid pw_name gr_name mtime"
                            + " readable writeable executable size checksum lnk_target lnk_source")
                    .split(" ", -1));

    /** Follows a {@link PathQuery} script, which resolves the path and reports errors. $11 is the checksum command. */
    private static final String ATTRIBUTES_SCRIPT =
            "set -- \"$p\" \"$look\" \"${11}\" 0 0\n(\n" + StatFields.SCRIPT + "\n) 2>/dev/null || :\n";

    /**
     * The state of a path.
     *
     * @param attributes the output of {@link StatFields#SCRIPT}
     * @param settled whether no earlier task in the plan can change the path
     */
    record State(PathState path, Map<String, String> attributes, boolean settled) {}

    @Override
    public ModuleSpec<StatArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<StatArguments> call) {
        StatArguments args = call.args();
        boolean isSha256 = args.checksumAlgorithm() == StatArguments.Algorithm.SHA256;
        PathQuery query = new PathQuery(
                HostPath.of("path", args.path()),
                args.follow(),
                args.getChecksum() && isSha256 ? Optional.of(PathQuery.Wanted.readable()) : Optional.empty(),
                FileOwnership.ANY,
                false);
        Script script = query.script();
        List<Value> parameters = new ArrayList<>(script.parameters());
        parameters.add(new Value.Text(
                args.getChecksum() && !isSha256 ? args.checksumAlgorithm().command() : ""));
        return new ObservationMethod.Scripted<>(
                new Script(script.text() + ATTRIBUTES_SCRIPT, parameters, script.environment(), script.deadline()),
                reply -> new State(query.read(reply), NameValueParser.pairs(reply), true));
    }

    @Override
    public State predict(State observed, ModuleCall<StatArguments> call, List<Act> earlier) {
        StatArguments args = call.args();
        PathState then = PathPrediction.of(observed.path(), HostPath.of("path", args.path()), args.follow(), earlier);
        return new State(
                observed.path(),
                observed.attributes(),
                then.at().equals(observed.path().at())
                        && then.place().equals(observed.path().place())
                        && earlier.stream().noneMatch(StatModule::mayDoAnything));
    }

    /**
     * Whether the effects of a planned action are unpredictable, as when it runs a command, starts a service or
     * extracts an archive.
     */
    private static boolean mayDoAnything(Act act) {
        return act.kind().changes()
                && act.effects().stream().allMatch(PlannedAccount.class::isInstance)
                && !PathPrediction.uploadsSubject(act);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<StatArguments> call) {
        return state.settled()
                ? new Change.None<>()
                : new Change.Blocked<>(
                        "earlier tasks may change " + call.args().path(), "run those first", Change.Lifted.BY_ACTS);
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<StatArguments> call) {
        PathEntry at = state.path().at();
        ResultBuilder stat = new ResultBuilder()
                .put("exists", !(at instanceof PathEntry.Absent))
                .put("path", call.args().path());
        at.permissions().ifPresent(owned -> {
            Map<String, Value> all = StatFields.of(call.args().path(), state.attributes())
                    .put("pw_name", owned.user())
                    .put("gr_name", owned.group())
                    .put("mtime", StatFields.mtime(state.attributes()))
                    .fields()
                    .fields();
            for (String name : ORDER) {
                Value value = all.get(name);
                // Unlike in Ansible, only a regular file has a size.
                boolean isOmitted = name.equals("size") && !(at instanceof PathEntry.RegularFile);
                if (value != null && !isOmitted) {
                    stat.put(name, value);
                }
            }
            at.sha256().ifPresent(hash -> stat.put("checksum", hash));
        });
        return new ResultBuilder().put("stat", stat.fields()).fields();
    }
}
