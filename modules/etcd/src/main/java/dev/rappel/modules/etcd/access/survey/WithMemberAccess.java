package dev.rappel.modules.etcd.access.survey;

/**
 * Arguments whose connection settings also serve the quorum check before a member is stopped.
 */
public interface WithMemberAccess extends EtcdArguments {}
