package dev.rappel.modules.file.path;

/** The effect of creating a symbolic link or changing its target. */
public record PlannedLink(String path, String target) implements FileEffect {}
