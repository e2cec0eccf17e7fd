package dev.rappel.modules.file.download;

import dev.rappel.engine.module.Step;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NewContent;
import dev.rappel.modules.file.path.PathEntry;
import java.util.Optional;

/**
 * Content that the host downloads. Its hash comes from the task, or is known only after the
 * download.
 */
record DownloadedContent(Download download, String sha256) implements NewContent {
    @Override
    public long size() {
        return -1;
    }

    @Override
    public boolean secret() {
        return false;
    }

    @Override
    public boolean isFetched() {
        return true;
    }

    @Override
    public Optional<String> text() {
        return Optional.empty();
    }

    @Override
    public String describe() {
        return "from " + download.describe();
    }

    @Override
    public Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs) {
        return new Step.Run(DownloadScripts.fetch(download, target, permissions.mode(), ids));
    }
}
