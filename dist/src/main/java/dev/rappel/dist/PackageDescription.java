package dev.rappel.dist;

/** The description that packages carry. */
final class PackageDescription {
    static final String MAINTAINER = "Rappel developers <rappel@localhost>";
    static final String SUMMARY = "playbook engine for rolling changes to clusters over SSH";
    static final String DESCRIPTION = """
        Plans and applies playbooks, guards etcd, Kubernetes API servers and Patroni,
        and downgrades etcd while clients keep working. Includes a Java runtime.\
        """;

    private PackageDescription() {}
}
