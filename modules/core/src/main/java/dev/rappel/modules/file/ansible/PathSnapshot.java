package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.kubelet.ManifestDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The states of several paths, read with one script.
 *
 * @param defaultAcls the default ACL of each path's nearest existing parent, if it has one
 * @param values the {@code name=value} lines that the script printed after the states
 * @param earlier the planned acts that precede the task and are already applied to the states
 */
public record PathSnapshot(
        Map<PathQuery, PathState> states,
        Map<PathQuery, DefaultAcl> defaultAcls,
        Map<String, String> values,
        List<Act> earlier) {
    private static final String SCRIPT = ScriptFactory.text(PathSnapshot.class, "snapshot.sh");
    private static final String DEFAULT_ACL = ScriptFactory.text(PathSnapshot.class, "default-acl.sh");

    private static final String MANIFEST_DIRECTORIES = "(\n" + ManifestDirectory.SEARCH
            + ScriptFactory.text(PathSnapshot.class, "manifest-directories.sh") + ")\n";

    /**
     * What to read.
     *
     * @param needsSuffix whether {@link #backupPath} will be used
     * @param script an additional script that prints {@code name=value} lines
     */
    public record Request(List<PathQuery> queries, boolean needsSuffix, String script, List<String> parameters) {
        public Request {
            queries = queries.stream().distinct().toList();
        }

        public Request(List<PathQuery> queries, boolean needsSuffix) {
            this(queries, needsSuffix, "", List.of());
        }

        public <S> ObservationMethod<S> observe(Duration deadline, Function<PathSnapshot, S> state) {
            List<Value> all = new ArrayList<>();
            queries.forEach(query -> all.addAll(query.script().parameters()));
            all.addAll(List.of(ScriptFactory.values(Stream.of("--", needsSuffix ? "1" : "0"))));
            all.addAll(List.of(ScriptFactory.values(parameters.stream())));
            String text = "query() (\n" + queries.getFirst().script().text() + DEFAULT_ACL + ")\n" + SCRIPT
                    + (needsSuffix ? MANIFEST_DIRECTORIES : "") + script;
            return new ObservationMethod.Scripted<>(
                    new Script(text, all, new LinkedHashMap<>(), deadline, Script.Impact.NONE),
                    reply -> state.apply(read(reply)));
        }

        private PathSnapshot read(ScriptResult reply) throws Failure {
            String what = "cannot inspect " + queries.getFirst().path().text();
            String[] parts = QueryModule.output(reply, what, "check the path on the host")
                    .split("(?m)^next\n", -1);
            Map<PathQuery, PathState> states = new HashMap<>();
            Map<PathQuery, DefaultAcl> defaultAcls = new HashMap<>();
            for (int i = 0; i < queries.size(); i++) {
                PathQuery query = queries.get(i);
                DefaultAcl.find(parts[i]).ifPresent(acl -> defaultAcls.put(query, acl));
                try {
                    states.put(query, query.read(new ScriptResult(0, parts[i], reply.err())));
                } catch (Failure failure) {
                    // Missing access is an ordinary failure in Ansible, which a task may ignore.
                    throw Failure.of(Failure.Kind.FAILED, failure.what())
                            .why(failure.why())
                            .help(failure.help())
                            .evidence(failure.evidence());
                }
            }
            return new PathSnapshot(
                    states,
                    defaultAcls,
                    NameValueParser.pairs(new ScriptResult(0, parts[queries.size()], "")),
                    List.of());
        }
    }

    /** Returns the predicted snapshot after the acts. */
    public PathSnapshot after(List<Act> acts) {
        Map<PathQuery, PathState> predicted = new HashMap<>(states);
        predicted.replaceAll((query, state) -> PathPrediction.withAccounts(state, query.path(), query.follow(), acts));
        return new PathSnapshot(predicted, defaultAcls, values, acts);
    }

    public PathState state(PathQuery query) {
        return Objects.requireNonNull(states.get(query));
    }

    /** Whether an earlier act changes the path itself or something below it. */
    public boolean isTouched(HostPath path) {
        return earlier.stream()
                .anyMatch(act -> act.kind().changes() && (act.place() + "/").startsWith(path.text() + "/"));
    }

    /** Whether an earlier act may change what is in a directory. */
    public boolean mayChangeContents(HostPath directory) {
        return PathPrediction.mayFill(directory, earlier)
                || earlier.stream()
                        .anyMatch(act -> act.place().startsWith(directory.text() + "/")
                                || (act.kind() == Act.Kind.REMOVE
                                        && (directory.text() + "/").startsWith(act.place() + "/"))
                                || act.effects(FileEffect.Modified.class)
                                        .anyMatch(modified -> modified.path().isIn(directory)));
    }

    public Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    int umask() {
        return Integer.parseInt(value("umask").orElseThrow(), 8);
    }

    /** A process ID and the host's time, as in the names of Ansible's backups. */
    private String uniqueSuffix() {
        return value("suffix").orElseThrow();
    }

    /**
     * Returns where a task's {@code backup} of a file goes: beside it, as in Ansible. The kubelet would run such a copy of a
     * static pod's manifest instead of the original, so there its name begins with a dot.
     */
    HostPath backupPath(HostPath file, HostPath place) {
        List<String> watched = List.of(value("manifest_directories").orElse("").split("\t", -1));
        boolean hidden = !ManifestDirectory.ignores(file.name())
                && (watched.contains(file.parent().text())
                        || watched.contains(place.parent().text()));
        return file.parent().in((hidden ? "." : "") + file.name() + "." + uniqueSuffix());
    }
}
