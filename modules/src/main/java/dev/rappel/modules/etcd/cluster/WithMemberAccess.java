package dev.rappel.modules.etcd.cluster;

/** Arguments that say how to connect to members. The service guard connects the same way. */
public interface WithMemberAccess {
    MemberAccess access();
}
