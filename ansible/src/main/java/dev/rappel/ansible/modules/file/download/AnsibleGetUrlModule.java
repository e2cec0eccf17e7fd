package dev.rappel.ansible.modules.file.download;

import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.download.Download;
import dev.rappel.modules.file.download.DownloadChecksum;
import dev.rappel.modules.file.download.DownloadScripts;
import dev.rappel.modules.file.download.DownloadedContent;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NewContent;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PlannedAccount;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Downloads a file as Ansible does. Without a checksum, only the server knows whether an existing file is current, so
 * the observation requests the file and hashes the response without storing it.
 */
public final class AnsibleGetUrlModule implements Module<AnsibleGetUrlArguments, AnsibleGetUrlModule.State> {
    public static final ModuleSpec<AnsibleGetUrlArguments> SPEC =
            ModuleSpec.of("ansible.builtin.get_url", AnsibleGetUrlArguments.class, """
                Downloads a file on the host with `curl` or `wget`. An existing file is replaced if it does not match \
                `checksum` or, without one, if the server has newer and different content.\
                """, """
                - get_url: {url: "https://example.org/app.tar.gz", dest: /opt/app.tar.gz}
                """);

    private static final String DIGESTS = "sha1sum < \"$1\" && md5sum < \"$1\"";
    private static final Set<String> RESPONSE_FIELDS = Set.of("checksum_src", "checksum_dest", "md5sum", "size");

    /** What is known about the content at the destination. */
    enum Content {
        /** It is missing or must be replaced. */
        OUTDATED,
        MATCHES_CHECKSUM,
        /** The server has nothing newer. As in Ansible, the permissions are then left alone too. */
        NOT_MODIFIED,
        MATCHES_RESPONSE,
        /** {@code dest} ends with a slash, but is not a directory. */
        NO_DIRECTORY,
        /** The server refused this task's download. */
        REFUSED,
        /** Earlier tasks change it. */
        KNOWN_LATER
    }

    /**
     * The state of the destination.
     *
     * @param target {@code dest}, or the file in it if that is a directory
     * @param digests the result's checksum fields
     */
    record State(DownloadTarget target, Content content, Value.MapValue digests) {
        State(DownloadTarget target, Content content) {
            this(target, content, ModuleCall.nothing());
        }
    }

    @Override
    public ModuleSpec<AnsibleGetUrlArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<AnsibleGetUrlArguments> call) {
        AnsibleGetUrlArguments args = call.args();
        if (call.done().filter(done -> done.fields().containsKey("failed")).isPresent()) {
            return new ObservationMethod.Direct<>(host -> new State(inspectDone(host, call), Content.REFUSED));
        }
        Optional<String> downloaded = DownloadScripts.doneText(call, "sha256");
        if (downloaded.isPresent()) {
            return new ObservationMethod.Direct<>(
                    host -> compare(host, inspectDone(host, call), downloaded.get(), args.deadline()));
        }
        return ExpandedPath.observe(List.of(args.dest()), call.texts("environment", args.environment()), paths -> {
            HostPath dest = paths.getFirst().location();
            return new ObservationMethod.Direct<>(host -> inspect(host, call, dest));
        });
    }

    private static DownloadTarget inspectDone(HostAccess host, ModuleCall<AnsibleGetUrlArguments> call)
            throws Failure, InterruptedException {
        return DownloadTarget.inspect(
                host,
                DownloadScripts.doneText(call, "dest").orElseThrow(),
                call.args().permissions());
    }

    private static State inspect(HostAccess host, ModuleCall<AnsibleGetUrlArguments> call, HostPath dest)
            throws Failure, InterruptedException {
        AnsibleGetUrlArguments args = call.args();
        Download download = args.download(call.secret());
        State state = verify(host, args, download, dest);
        PathEntry entry = state.target().state().at();
        if (entry instanceof PathEntry.Directory || (entry instanceof PathEntry.Link && isDirectory(host, dest))) {
            DownloadProbe response = DownloadProbe.of(host, download, Optional.empty());
            State named = verify(host, args, download, dest.in(response.name()));
            return download.checksum().isPresent()
                    ? named
                    : compare(host, named.target(), response.sha256(), args.deadline());
        }
        if (args.dest().endsWith("/")) {
            return new State(state.target(), Content.NO_DIRECTORY);
        }
        if (download.checksum().isPresent() || !(entry instanceof PathEntry.RegularFile)) {
            return state;
        }
        DownloadProbe response =
                DownloadProbe.of(host, download, Optional.of(dest).filter(_ -> !args.force()));
        return response.status() == DownloadProbe.NOT_MODIFIED
                ? new State(state.target(), Content.NOT_MODIFIED)
                : compare(host, state.target(), response.sha256(), args.deadline());
    }

    private static boolean isDirectory(HostAccess host, HostPath path) throws Failure, InterruptedException {
        return host.run(ScriptFactory.reading("[ -d \"$1\" ]", path.text())).ok();
    }

    /** Inspects a path and compares it with the task's checksum, if there is one. */
    private static State verify(HostAccess host, AnsibleGetUrlArguments args, Download download, HostPath file)
            throws Failure, InterruptedException {
        PathQuery query = DownloadTarget.query(file, args.permissions());
        Script plain = DownloadTarget.script(query);
        ScriptResult reply = host.run(download.checksum()
                .map(checksum ->
                        DownloadScripts.check(plain, download, checksum).withImpact(Script.Impact.NONE))
                .orElse(plain));
        return new State(
                DownloadTarget.read(query, reply, args.permissions()),
                DownloadScripts.isGenuine(reply.out()) ? Content.MATCHES_CHECKSUM : Content.OUTDATED);
    }

    /** Compares a file with the SHA-256 of a response. */
    private static State compare(HostAccess host, DownloadTarget target, String sha256, Duration deadline)
            throws Failure, InterruptedException {
        if (!target.sha256().equals(Optional.of(sha256))) {
            return new State(target, Content.OUTDATED);
        }
        List<String> digests = digests(host, target.file(), deadline);
        ResultBuilder fields = new ResultBuilder();
        if (digests.size() == 2) {
            fields.put("checksum_src", digests.get(0))
                    .put("checksum_dest", digests.get(0))
                    .put("md5sum", digests.get(1));
        }
        return new State(target, Content.MATCHES_RESPONSE, fields.fields());
    }

    private static List<String> digests(HostAccess host, HostPath file, Duration deadline)
            throws Failure, InterruptedException {
        return host.run(ScriptFactory.reading(DIGESTS, deadline, file.text()))
                .out()
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Override
    public State predict(State observed, ModuleCall<AnsibleGetUrlArguments> call, List<Act> earlier) {
        DownloadTarget before = observed.target();
        DownloadTarget target = before.after(earlier);
        if (observed.content() == Content.NO_DIRECTORY || observed.content() == Content.REFUSED) {
            return observed;
        }
        if (target.state().at() instanceof PathEntry.Absent) {
            return new State(target, Content.OUTDATED);
        }
        boolean same = target.state().place().isPresent()
                && target.state().at().getClass() == before.state().at().getClass()
                && target.sha256().equals(before.sha256());
        return new State(target, same ? observed.content() : Content.KNOWN_LATER, observed.digests());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<AnsibleGetUrlArguments> call) {
        return switch (state.content()) {
            case NOT_MODIFIED, REFUSED -> unchanged(state);
            case KNOWN_LATER ->
                FileOwnership.unpredictable(state.target().file()).blocked();
            case NO_DIRECTORY ->
                new Change.Blocked<>(
                        "no such directory: " + call.args().dest(),
                        "create it first, or correct `dest`",
                        Change.Lifted.BY_ACTS);
            case OUTDATED, MATCHES_CHECKSUM, MATCHES_RESPONSE ->
                switch (state.target().diff(content(state, call))) {
                    case Change.None<DownloadTarget>() -> unchanged(state);
                    case Change.Blocked<DownloadTarget>(String why, String help, Change.Lifted lifted) ->
                        new Change.Blocked<>(why, help, lifted);
                    case Change.Some<DownloadTarget>(List<Act> acts, DownloadTarget then, var _) ->
                        new Change.Some<>(
                                acts,
                                new State(then, state.content(), state.digests()),
                                unknownFields(state.content(), then));
                };
        };
    }

    private static Change<State> unchanged(State state) {
        return state.target().hasPlaceholderId() ? PlannedAccount.unknownIds().blocked() : new Change.None<>();
    }

    private static Set<String> unknownFields(Content content, DownloadTarget promised) {
        Set<String> fields = new HashSet<>(content == Content.OUTDATED ? RESPONSE_FIELDS : Set.of());
        if (promised.hasPlaceholderId()) {
            fields.addAll(List.of("uid", "gid"));
        }
        return fields;
    }

    private static NewContent content(State state, ModuleCall<AnsibleGetUrlArguments> call) {
        Download download = call.args().download(call.secret());
        Optional<String> sha256 = state.content() == Content.OUTDATED
                ? download.checksum().flatMap(DownloadChecksum::sha256)
                : state.target().sha256();
        return new DownloadedContent(download, sha256.orElse(""));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsibleGetUrlArguments> call, Act act)
            throws Failure, InterruptedException {
        List<String> previous = act.kind() == Act.Kind.CREATE
                ? List.of()
                : digests(host, new HostPath(act.subject()), call.args().deadline());
        ResultBuilder done = new ResultBuilder()
                .put("dest", act.subject())
                .put("checksum_dest", previous.isEmpty() ? new Value.Nothing() : new Value.Text(previous.getFirst()));
        try {
            DownloadScripts.run(host, act).ifPresent(sha256 -> done.put("sha256", sha256));
        } catch (Failure failure) {
            if (failure.reason() != DownloadScripts.Reason.HTTP_ERROR) {
                throw failure;
            }
            // Roles decide by `status_code` whether a missing file matters, so this is a result and not a failure.
            Download download = call.args().download(call.secret());
            int status = DownloadProbe.errorStatus(host, download).orElseThrow(() -> failure);
            done.put("failed", true)
                    .put("changed", false)
                    .put("status_code", status)
                    .put("msg", "Request failed: " + download.describe() + " returned status " + status);
        }
        return done.fields();
    }

    @Override
    public Undo undo(State before, ModuleCall<AnsibleGetUrlArguments> call, Change.Some<State> change) {
        return before.target().undo(content(before, call));
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<AnsibleGetUrlArguments> call) {
        ResultBuilder result = new ResultBuilder()
                .put("dest", call.text("dest", state.target().file().text()))
                .put("url", call.text("url", UrlParts.of(call.args().url()).url()))
                .put("elapsed", 0);
        PathEntry entry = state.target().state().at();
        long size = entry instanceof PathEntry.RegularFile file ? file.size() : 0;
        switch (state.content()) {
            case NOT_MODIFIED ->
                result.put("status_code", DownloadProbe.NOT_MODIFIED).put("msg", "HTTP Error 304: Not Modified");
            case REFUSED -> call.done().orElseThrow().fields().forEach(result::put);
            case MATCHES_CHECKSUM ->
                result.put("msg", "file already exists")
                        .put("checksum_src", new Value.Nothing())
                        .put("checksum_dest", new Value.Nothing());
            case MATCHES_RESPONSE, OUTDATED, NO_DIRECTORY, KNOWN_LATER ->
                result.put("status_code", 200).put("msg", "OK (" + size + " bytes)");
        }
        state.digests().fields().forEach(result::put);
        if (DownloadScripts.doneText(call, "sha256").isPresent()) {
            result.put(
                    "checksum_dest",
                    ResultBuilder.field(call.done().orElseThrow(), "checksum_dest", new Value.Nothing()));
        }
        entry.permissions()
                .ifPresent(owned -> result.put("state", "file")
                        .put("size", size)
                        .put("mode", FileMode.octal(owned.mode()))
                        .put("owner", owned.user())
                        .put("group", owned.group())
                        .put("uid", owned.uid())
                        .put("gid", owned.gid()));
        return result.fields();
    }
}
