package dev.rappel.modules.etcd.access.survey;

/** The arguments of a module that connects to members. */
public interface EtcdArguments {
    MemberAccess access();
}
