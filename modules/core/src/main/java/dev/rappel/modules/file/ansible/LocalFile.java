package dev.rappel.modules.file.ansible;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.UploadedContent;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Content from this machine, with the mode that {@code mode: preserve} refers to. */
public record LocalFile(FileContent content, int mode) {
    public static LocalFile read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(Files.exists(file) ? file + " is not a regular file" : "no such file: " + file);
        }
        return new LocalFile(new FileContent.Local(file, LocalFileDigest.of(file), Files.size(file)), modeOf(file));
    }

    public static int modeOf(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:mode") & 07777;
    }

    public static Failure unreadable(String source, IOException cause) {
        return Failure.of(Failure.Kind.FAILED, "cannot read " + source)
                .why(reason(cause))
                .help("correct `src`, or create it in an earlier task");
    }

    static String reason(IOException cause) {
        return cause instanceof AccessDeniedException ? "permission denied" : String.valueOf(cause.getMessage());
    }

    public PathQuery.Wanted wanted() {
        return new PathQuery.Wanted(content.sha256(), content.size(), PathQuery.TEXT_LIMIT);
    }

    /**
     * Plans the upload, or only the permissions if the content is already there.
     *
     * @return false if an existing file is skipped because of {@code force: false}
     */
    public boolean copyTo(PathPlan plan, PathQuery query, CopyDestination args) throws BlockedException {
        PathState state = plan.state(query);
        if (!args.force() && !(state.at() instanceof PathEntry.Absent)) {
            return false;
        }
        UploadedContent upload = new UploadedContent(content, args.noLog());
        Permissions permissions = args.attributes().permissions(mode);
        if (plan.hasContent(query, upload)) {
            var _ = plan.setPermissions(query, permissions);
        } else {
            PathEntry.Owned owned = plan.resolve(permissions, plan.inherited(state), false, state);
            plan.write(query, upload, owned, args.options(), "backup_file");
        }
        return true;
    }
}
