package dev.rappel.modules.file.download;

import dev.rappel.engine.module.Step;
import dev.rappel.modules.file.path.FetchedContent;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathEntry;
import java.util.Optional;

/**
 * Content that the host downloads. Its hash comes from the task, or is known only after the
 * download.
 */
public record DownloadedContent(Download download, String sha256) implements FetchedContent {
    @Override
    public String describe() {
        return "from " + download.describe();
    }

    @Override
    public Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs) {
        return new Step.Run(DownloadScripts.fetch(download, target, permissions.mode(), ids));
    }
}
