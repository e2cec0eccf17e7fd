package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.Checksums;
import dev.rappel.modules.file.ansible.CopyDestination;
import dev.rappel.modules.file.ansible.LocalFile;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.UploadedContent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Copies a local file, literal content or a rendered template to the host. */
record FileUploadOperation(LocalFile file, Checksums checksums, FileTarget target) implements CopyOperation {
    static FileUploadOperation of(LocalFile file, Optional<Path> source, ExpandedPath dest, CopyDestination args)
            throws IOException {
        Optional<String> name = source.map(Path::getFileName).map(Path::toString);
        return new FileUploadOperation(
                file, Checksums.of(file.content()), new FileTarget(args, dest, name, file.wanted()));
    }

    @Override
    public PathSnapshot.Request request() {
        return new PathSnapshot.Request(
                target.queries(), target.args().options().backup());
    }

    @Override
    public void plan(PathPlan plan) throws BlockedException {
        FileTarget.Choice choice = target.choose(plan);
        boolean differs = !plan.hasContent(choice.query(), new UploadedContent(file.content()));
        if (!file.copyTo(plan, choice.query(), target.args())) {
            plan.result().put("dest", target.dest().text());
            return;
        }
        plan.result().put("dest", choice.text()).put("path", choice.text()).put("checksum", protect(checksums.sha1()));
        plan.describe(choice.query());
        if (differs) {
            target.verify(checksums.sha1());
            plan.report().put("md5sum", protect(checksums.md5()));
        }
    }

    /** A short secret could be guessed from its checksum. */
    private Value protect(String checksum) {
        Value text = new Value.Text(checksum);
        return new UploadedContent(file.content()).secret() ? new Value.Secret(text) : text;
    }
}
