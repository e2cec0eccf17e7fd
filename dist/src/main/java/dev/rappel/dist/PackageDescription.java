package dev.rappel.dist;

/** The description that packages carry. */
final class PackageDescription {
    static final String MAINTAINER = "Rappel developers <rappel@localhost>";
    static final String SUMMARY = "changes clusters of hosts over SSH, never losing a quorum";
    static final String DESCRIPTION = """
        A playbook engine that changes one host at a time and takes etcd clusters
        down a version while clients keep working. It brings its own Java runtime.\
        """;

    private PackageDescription() {}
}
