package dev.rappel.modules.file.download;

import dev.rappel.engine.module.Step;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NewContent;
import dev.rappel.modules.file.path.PathEntry;
import java.util.Optional;

/** Stands in a plan for a response that has not been received yet. */
record ResponseContent(String request) implements NewContent {
    @Override
    public String sha256() {
        return "";
    }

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
        return "from " + request;
    }

    @Override
    public Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs) {
        // Never run: DownloadTarget.store uploads the actual response.
        return ScriptFactory.step("false");
    }
}
