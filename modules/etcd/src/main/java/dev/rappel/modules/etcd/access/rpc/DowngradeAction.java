package dev.rappel.modules.etcd.access.rpc;

/** The actions of the Downgrade call, with their protocol numbers. */
public enum DowngradeAction {
    /** Only checks whether a downgrade could be enabled. */
    VALIDATE(0),
    ENABLE(1),
    CANCEL(2);

    private final int number;

    DowngradeAction(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }
}
