package dev.rappel.e2e.guards;

/** The Redis scenarios on Debian's Redis. */
final class RedisGuardIT extends RedisScenario {
    RedisGuardIT() {
        super("redis");
    }

    @Override
    void installBinaries() throws Exception {
        lab.installPackages("redis-sentinel", "redis-server", "redis-sentinel");
    }
}
