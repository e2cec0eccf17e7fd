package dev.rappel.ansible.modules.file.download;

import dev.rappel.engine.module.Step;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.FetchedContent;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathEntry;
import java.util.Optional;

/** Stands in a plan for a response that has not been received yet. */
record ResponseContent(String request) implements FetchedContent {
    @Override
    public String sha256() {
        return "";
    }

    @Override
    public String describe() {
        return "from " + request;
    }

    @Override
    public Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs) {
        // Never run: DownloadTarget.store uploads the actual response.
        return ScriptFactory.step("false");
    }
}
