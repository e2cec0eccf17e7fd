package dev.rappel.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.PlannedAccount;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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

    private static final String SOURCE = "source=";
    private static final String SUM = "sum=";

    /**
     * Appended to a {@link PathQuery} script. Prints the mtime, the user's access, the type of a
     * special file, the resolved target of a link, and the hash computed by the command $11, if
     * given.
     */
    private static final String ATTRIBUTES_SCRIPT = """
        shift 10
        if s=$(stat $look -c %Y -- "$p" 2>/dev/null); then
          for t in r w x b c p S; do [ ! "-$t" "$p" ] || s="$s $t"; done
          if [ -z "$look" ] && [ -L "$p" ]; then s="$s source=$(readlink -nm -- "$p" | b64)"
          elif [ -n "$1" ] && [ -f "$p" ] && h=$("$1" 2>/dev/null <"$p"); then s="$s sum=${h%% *}"; fi
          echo "more $s"
        fi
        """;

    /**
     * The state of a path.
     *
     * @param attributes the tokens printed by {@link #ATTRIBUTES_SCRIPT}
     * @param settled whether no earlier task in the plan can change the path
     */
    record State(PathState path, List<String> attributes, boolean settled) {
        /** Returns the remainder of the token that starts with the prefix. */
        Optional<String> word(String prefix) {
            return attributes.stream()
                    .filter(word -> word.startsWith(prefix))
                    .findFirst()
                    .map(word -> word.substring(prefix.length()));
        }
    }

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
                args.getChecksum() && !isSha256
                        ? args.checksumAlgorithm().name().toLowerCase(Locale.ROOT) + "sum"
                        : ""));
        return new ObservationMethod.Scripted<>(
                new Script(script.text() + ATTRIBUTES_SCRIPT, parameters, script.environment(), script.deadline()),
                reply -> new State(
                        query.read(reply),
                        reply.out()
                                .lines()
                                .filter(line -> line.startsWith("more "))
                                .flatMap(line ->
                                        List.of(line.split(" ")).stream().skip(1))
                                .toList(),
                        true));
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
                && act.steps().stream()
                        .noneMatch(step -> step instanceof Step.Put(Upload file)
                                && file.target().equals(act.subject()));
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
        at.permissions()
                .ifPresent(owned -> stat.put("isreg", at instanceof PathEntry.RegularFile)
                        .put("isdir", at instanceof PathEntry.Directory)
                        .put("islnk", at instanceof PathEntry.Link)
                        .put("isblk", isOther(state, "b"))
                        .put("ischr", isOther(state, "c"))
                        .put("isfifo", isOther(state, "p"))
                        .put("issock", isOther(state, "S"))
                        .put("mode", PathChangeSteps.octal(owned).substring(1))
                        .put("uid", owned.uid())
                        .put("gid", owned.gid())
                        .put("pw_name", owned.user())
                        .put("gr_name", owned.group())
                        .put("mtime", Long.parseLong(state.attributes().getFirst()))
                        .put("readable", state.attributes().contains("r"))
                        .put("writeable", state.attributes().contains("w"))
                        .put("executable", state.attributes().contains("x")));
        if (at instanceof PathEntry.RegularFile plain) {
            stat.put("size", plain.size());
            plain.sha256().or(() -> state.word(SUM)).ifPresent(hash -> stat.put("checksum", hash));
        }
        if (at instanceof PathEntry.Link(var _, String target)) {
            stat.put("lnk_target", target);
            state.word(SOURCE)
                    .map(Base64.getDecoder()::decode)
                    .ifPresent(path -> stat.put("lnk_source", new String(path, StandardCharsets.UTF_8)));
        }
        return new ResultBuilder().put("stat", stat.fields()).fields();
    }

    private static boolean isOther(State state, String test) {
        return state.path().at() instanceof PathEntry.Other
                && state.attributes().contains(test);
    }
}
