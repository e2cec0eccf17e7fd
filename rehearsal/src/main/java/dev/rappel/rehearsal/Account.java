package dev.rappel.rehearsal;

/** A user and a group, by name and ID. An ID that has no name uses the number as its name. */
public record Account(String user, long uid, String group, long gid) {
    public static final Account ROOT = new Account("root", 0, "root", 0);

    public Account {
        BundleSyntax.name("user", user);
        BundleSyntax.name("group", group);
        BundleSyntax.require(uid >= 0 && uid < 0xffff_ffffL, "uid", uid);
        BundleSyntax.require(gid >= 0 && gid < 0xffff_ffffL, "gid", gid);
    }
}
