package dev.rappel.modules.etcd.access.survey;

/**
 * Module arguments that include the member connection settings. The quorum check that runs before a member is stopped
 * uses the same settings.
 */
public interface WithMemberAccess {
    MemberAccess access();
}
