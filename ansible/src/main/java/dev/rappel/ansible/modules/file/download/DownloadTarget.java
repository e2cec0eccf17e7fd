package dev.rappel.ansible.modules.file.download;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.file.ansible.Permissions;
import dev.rappel.modules.file.path.AttributeSource;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NewContent;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.UploadedContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file in which one of Ansible's modules stores a response.
 *
 * @param umask the login umask, which decides the mode of a new file
 */
public record DownloadTarget(HostPath file, PathState state, int umask, RequestedPermissions permissions) {
    private static final String PRINT_UMASK = "echo \"umask=${rappel_umask:-022}\"\n";

    /** Rejects a {@code dest} that is not a valid absolute path. */
    public static void check(String dest) {
        HostPath.of("dest", dest);
    }

    public static DownloadTarget inspect(HostAccess host, String dest, RequestedPermissions permissions)
            throws Failure, InterruptedException {
        PathQuery query = query(HostPath.of("dest", dest), permissions);
        return read(query, host.run(script(query)), permissions);
    }

    static PathQuery query(HostPath file, RequestedPermissions permissions) {
        return PathQuery.hashing(file, false, permissions.accounts());
    }

    static Script script(PathQuery query) {
        Script plain = query.script();
        return new Script(
                PRINT_UMASK + plain.text(),
                plain.parameters(),
                plain.environment(),
                plain.deadline(),
                Script.Impact.NONE);
    }

    static DownloadTarget read(PathQuery query, ScriptResult reply, RequestedPermissions permissions) throws Failure {
        PathState state = query.read(reply);
        int umask = Integer.parseInt(NameValueParser.pairs(reply).getOrDefault("umask", "022"), 8);
        return new DownloadTarget(query.path(), state, umask, permissions);
    }

    /** Predicts the file after earlier acts. */
    public DownloadTarget after(List<Act> earlier) {
        return new DownloadTarget(file, PathPrediction.withAccounts(state, file, false, earlier), umask, permissions);
    }

    boolean hasPlaceholderId() {
        return state.at()
                .permissions()
                .filter(PathEntry.Owned::hasPlaceholderId)
                .isPresent();
    }

    Optional<String> sha256() {
        return state.at().sha256();
    }

    /** Returns the change that gives the file this content and the task's permissions. */
    Change<DownloadTarget> diff(NewContent content) {
        if (state.at() instanceof PathEntry.Link(var _, String target)) {
            return new Change.Blocked<>(
                    file.text() + " is a symbolic link to " + target,
                    "set `dest` to the link's target, or remove the link",
                    Change.Lifted.BY_PROGRAMS);
        }
        Optional<FileOwnership.Obstacle> unknownAccount = permissions.accounts().obstacle(state);
        if (unknownAccount.isPresent()) {
            return unknownAccount.get().blocked();
        }
        return DelegatedCalls.convert(
                placement(content).diff(state.requesting(owned(content))),
                then -> new DownloadTarget(file, then, umask, permissions));
    }

    Undo undo(NewContent content) {
        return placement(content).undo(state);
    }

    /** Returns the change that stands in a plan for {@link #store}. */
    public Change<DownloadTarget> planStoring(String request) {
        // The response to an earlier request has no hash yet either, and must not count as the same content.
        return sha256().filter(String::isEmpty).isPresent()
                ? FileOwnership.unpredictable(file).blocked()
                : diff(new ResponseContent(request));
    }

    /** Returns the rollback of {@link #store}. */
    public Undo undoStoring() {
        return undo(new ResponseContent(""));
    }

    /** Uploads a response that Rappel has received. */
    public void store(HostAccess host, Path response) throws Failure, InterruptedException {
        UploadedContent content;
        try {
            content = new UploadedContent(new FileContent.Local(response, Sha256.of(response), Files.size(response)));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the response").because(e);
        }
        switch (diff(content)) {
            case Change.None<DownloadTarget> _ -> {}
            case Change.Blocked<DownloadTarget>(String why, String help, var _) ->
                throw Failure.of(Failure.Kind.FAILED, why).help(help);
            case Change.Some<DownloadTarget> some -> {
                for (Act act : some.acts()) {
                    // The undo was journalled before the response was known.
                    List<Step> steps = new ArrayList<>(act.steps());
                    if (!sha256().equals(Optional.of(content.sha256()))) {
                        steps.addFirst(BackupScripts.backUpAndNote(file, content.sha256()));
                    }
                    StepRunner.run(host, act.subject() + " was not changed", steps);
                }
            }
        }
    }

    private FilePlacement placement(NewContent content) {
        PathEntry.Owned owned = owned(content);
        FilePlacement placement = new FilePlacement(file, content, FileOwnership.of(owned), Optional.empty(), true);
        return AttributeSource.replaced(file, state)
                .map(source -> placement.finishedBy(source.copyTo(file.stagingPath(), owned)))
                .orElse(placement);
    }

    private PathEntry.Owned owned(NewContent content) {
        PathEntry.Owned before = sha256().equals(Optional.of(content.sha256()))
                ? state.at().permissions().orElseThrow()
                : state.rewritten(umask);
        return Permissions.of(permissions.mode()).apply(before, false, state, umask);
    }
}
