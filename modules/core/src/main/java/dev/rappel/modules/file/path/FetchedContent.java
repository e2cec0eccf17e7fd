package dev.rappel.modules.file.path;

import java.util.Optional;

/** Content that is not available when the plan is made, because the host obtains it. */
public interface FetchedContent extends NewContent {
    @Override
    default long size() {
        return -1;
    }

    @Override
    default boolean secret() {
        return false;
    }

    @Override
    default boolean isFetched() {
        return true;
    }

    @Override
    default Optional<String> text() {
        return Optional.empty();
    }
}
