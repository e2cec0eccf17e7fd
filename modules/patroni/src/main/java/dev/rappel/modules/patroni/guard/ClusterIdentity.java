package dev.rappel.modules.patroni.guard;

/**
 * Identifies a cluster. The name alone does not, because unrelated clusters may have the same scope.
 *
 * @param systemId PostgreSQL's system identifier
 */
record ClusterIdentity(String name, String systemId) {
    /** Parses the result of {@link #toString}, as journals store it. */
    static ClusterIdentity parse(String text) {
        int open = text.lastIndexOf(" (");
        return open < 0
                ? new ClusterIdentity(text, "")
                : new ClusterIdentity(text.substring(0, open), text.substring(open + 2, text.length() - 1));
    }

    @Override
    public String toString() {
        return name + " (" + systemId + ")";
    }
}
