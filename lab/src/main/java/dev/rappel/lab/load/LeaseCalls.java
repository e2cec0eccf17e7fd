package dev.rappel.lab.load;

/** The calls that keep a lease through one member. Each throws {@link io.grpc.StatusRuntimeException} on failure. */
interface LeaseCalls {
    /** Grants a lease of {@link LeaseKeeper#TTL} and returns its ID. */
    long grant();

    /** Renews the lease. Returns false if it no longer exists. */
    boolean renew(long lease);

    /** Writes a key that is attached to the lease. */
    void attach(String key, long lease);

    /** Whether a linearizable read finds the key attached to the lease. */
    boolean isAttached(String key, long lease);

    void revoke(long lease);
}
