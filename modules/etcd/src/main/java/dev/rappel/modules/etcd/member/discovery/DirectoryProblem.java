package dev.rappel.modules.etcd.member.discovery;

/** Explains why a member could not use its data or WAL directory. */
public final class DirectoryProblem {
    private DirectoryProblem() {}

    /** Parses a line that {@code directory_problem} in {@link MemberScripts#DIRECTORY_FUNCTIONS} has printed. */
    public static HostProblem parse(String line) {
        String[] fields = line.split(" ", 2);
        String subject = fields[1];
        return switch (fields[0]) {
            case "no_user" ->
                new HostProblem(
                        "its unit runs as the user " + subject + ", which does not exist",
                        "create the user: useradd --system " + subject);
            case "not_directory" -> new HostProblem(subject + " is not a directory", "move it aside");
            case "read_only" ->
                new HostProblem(subject + " is not writable", "check whether its file system is mounted read-only");
            case "no_state_directory" ->
                new HostProblem(
                        subject + " does not exist, and the unit has DynamicUser= but no StateDirectory= for it",
                        "create the directory so that the member can write to it");
            default -> new HostProblem("the member's user cannot access " + subject, "correct its owner or mode");
        };
    }
}
