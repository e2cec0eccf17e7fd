package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.StatFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ansible's {@code stat}. A plan knows the result if earlier acts leave the path alone or remove it. It cannot know the
 * inode and times of a path that they create or change, nor anything after a command or a package installation.
 */
public final class AnsibleStatModule implements ReadOnlyModule<AnsibleStatArguments, AnsibleStatModule.State> {
    public static final ModuleSpec<AnsibleStatArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.stat", AnsibleStatArguments.class, "Reports the attributes of a path on the host.", """
            - stat: {path: /srv/app}
              register: app
            """);

    /** Ansible's names for the letters of chattr(1). */
    private static final Map<Character, String> ATTRIBUTES = Stream.of(
                    "A noatime",
                    "a append",
                    "c compressed",
                    "C nocow",
                    "d nodump",
                    "D dirsync",
                    "e extents",
                    "E encrypted",
                    "h blocksize",
                    "i immutable",
                    "I indexed",
                    "j journalled",
                    "N inline",
                    "s zero",
                    "S synchronous",
                    "t notail",
                    "T blockroot",
                    "u undelete",
                    "X compressedraw",
                    "Z compresseddirty")
            .collect(Collectors.toUnmodifiableMap(entry -> entry.charAt(0), entry -> entry.substring(2)));

    /**
     * @param snapshot empty for the empty path, which never exists
     * @param fields empty if they are known only after earlier tasks have run
     */
    record State(Optional<PathSnapshot> snapshot, Optional<Value.MapValue> fields) {}

    @Override
    public ModuleSpec<AnsibleStatArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<AnsibleStatArguments> call) {
        AnsibleStatArguments args = call.args();
        if (args.path().isEmpty()) {
            return new ObservationMethod.Known<>(new State(Optional.empty(), Optional.of(StatFields.MISSING)));
        }
        return ExpandedPath.observe(List.of(args.path()), call.texts("environment", args.environment()), paths -> {
            ExpandedPath path = paths.getFirst();
            boolean follow = args.follow() || path.endsWithSlash();
            PathQuery query = new PathQuery(path.location(), follow, Optional.empty(), FileOwnership.ANY, false);
            List<String> parameters = List.of(
                    // Scripts do not run in the login directory.
                    path.text().startsWith("/") ? path.text() : path.resolved(),
                    args.follow() ? "-L" : "",
                    args.getChecksum() ? args.checksumAlgorithm().command() : "",
                    args.getMime() ? "1" : "0",
                    args.getAttributes() ? "1" : "0");
            return new PathSnapshot.Request(List.of(query), false, StatFields.SCRIPT, parameters)
                    .observe(
                            args.deadline(),
                            snapshot ->
                                    new State(Optional.of(snapshot), Optional.of(fields(path.text(), snapshot, args))));
        });
    }

    private static Value.MapValue fields(String path, PathSnapshot output, AnsibleStatArguments args) {
        if (output.value("status").isEmpty()) {
            return StatFields.MISSING;
        }
        ResultBuilder stat = StatFields.of(path, output.values());
        if (args.getMime()) {
            String[] mime = output.value("mime").orElse("").split("; charset=", -1);
            stat.put("mimetype", mime.length == 2 ? mime[0] : "unknown")
                    .put("charset", mime.length == 2 ? mime[1] : "unknown");
        }
        if (args.getAttributes()) {
            String[] lsattr = output.value("lsattr").orElse("").strip().split("\\s+", -1);
            String flags = lsattr.length < 2 ? "" : lsattr[1].replace("-", "");
            stat.put("version", lsattr.length < 2 ? new Value.Nothing() : new Value.Text(lsattr[0]))
                    .put("attr_flags", flags)
                    .put(
                            "attributes",
                            flags.chars()
                                    .mapToObj(flag -> ATTRIBUTES.getOrDefault((char) flag, ""))
                                    .filter(name -> !name.isEmpty())
                                    .toList());
        }
        return stat.fields();
    }

    @Override
    public State predict(State observed, ModuleCall<AnsibleStatArguments> call, List<Act> earlier) {
        if (observed.snapshot().isEmpty()) {
            return observed;
        }
        PathSnapshot before = observed.snapshot().get();
        PathSnapshot after = before.after(earlier);
        PathState state = after.states().values().iterator().next();
        Optional<Value.MapValue> fields;
        if (state.place().isEmpty() || earlier.stream().anyMatch(PathPrediction::mayChangeAnyPath)) {
            fields = Optional.empty();
        } else if (state.at() instanceof PathEntry.Absent) {
            fields = Optional.of(StatFields.MISSING);
        } else {
            boolean same = before.states().values().iterator().next().place().equals(state.place())
                    && !after.isTouched(state.place().get());
            fields = observed.fields().filter(_ -> same);
        }
        return new State(observed.snapshot(), fields);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<AnsibleStatArguments> call) {
        return state.fields().isPresent()
                ? new Change.None<>()
                : new Change.Blocked<>(
                        "earlier tasks may change " + call.args().path(), "run those first", Change.Lifted.BY_ACTS);
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<AnsibleStatArguments> call) {
        return new ResultBuilder().put("stat", state.fields().orElseThrow()).fields();
    }
}
