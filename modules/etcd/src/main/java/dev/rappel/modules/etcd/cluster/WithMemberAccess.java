package dev.rappel.modules.etcd.cluster;

/**
 * Module arguments that include the member connection settings, which the service guard also uses.
 */
public interface WithMemberAccess {
    MemberAccess access();
}
