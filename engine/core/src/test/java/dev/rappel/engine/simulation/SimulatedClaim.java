package dev.rappel.engine.simulation;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.HostClaim.Cluster;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;

/** A claim as {@code hold-claim.sh} and {@code fence.sh} treat it. It is renewed whenever its run can do that. */
final class SimulatedClaim implements HostClaim {
    private static final String CLAIM = "claim";
    private static final String CHECKED = "checked";

    private final SharedSite site;
    private final SiteRun run;
    private final String host;
    private final Cluster cluster;
    private final Owner owner;
    private final String file = UUID.randomUUID().toString();
    private Intent intent = Intent.NONE;
    private Duration renewed;
    private boolean contested;
    private boolean connected = true;
    private boolean lapsed;

    SimulatedClaim(SharedSite site, SiteRun run, String host, Cluster cluster, Owner owner) {
        this.site = site;
        this.run = run;
        this.host = host;
        this.cluster = cluster;
        this.owner = owner;
        this.renewed = site.scheduler.now();
        site.claims.add(this);
    }

    SiteRun run() {
        return run;
    }

    String host() {
        return host;
    }

    boolean isPublishedBy(SiteRun other) {
        return run.equals(other) && !intent.members().isEmpty();
    }

    private Duration age() {
        return site.scheduler.now().minus(renewed);
    }

    void renew() {
        if (connected && run.isRunning()) {
            renewed = site.scheduler.now();
        }
    }

    /** Renews the claim after a pause of any run. */
    void renewLate() {
        lapsed |= age().compareTo(VALIDITY) >= 0;
        renew();
    }

    void disconnect(SiteRun from, String on) {
        connected &= !(run.equals(from) && host.equals(on));
    }

    void lookForRivals() {
        contested = site.claims.stream().anyMatch(other -> other.host.equals(host) && !other.owner.equals(owner));
    }

    Rival asRival() {
        boolean running = site.slowActsOn(host)
                .anyMatch(act -> act.kind() == SharedSite.SlowAct.Kind.COMMAND && fences(act.script()));
        State state = connected && !run.isGone() ? State.CONNECTED : State.DISCONNECTED;
        return new Rival(cluster, owner, intent, age(), running ? State.RUNNING : state, file, "rm " + file);
    }

    private boolean fences(Script script) {
        return new Value.Text(file).equals(script.environment().get(CLAIM));
    }

    /** Whether the host refuses to start a script, because the claim that it relies on has lapsed. */
    static boolean refuses(SharedSite site, Script script) {
        return script.environment().containsKey(CHECKED)
                && site.claims.stream()
                        .noneMatch(claim -> claim.fences(script)
                                && !claim.lapsed
                                && claim.age().compareTo(VALIDITY) < 0);
    }

    @Override
    public String file() {
        return file;
    }

    @Override
    public String machine() {
        return host;
    }

    @Override
    public boolean isContested() {
        return contested;
    }

    @Override
    public void publish(Intent changed) throws InterruptedException {
        run.step("publish on " + host);
        lapsed |= !site.claims.contains(this);
        intent = connected && run.isRunning() ? changed : intent;
    }

    @Override
    public boolean isHeld() {
        return connected && !lapsed && !run.isKilled();
    }

    @Override
    public Script fence(Script script, Optional<String> onLapse) {
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.put(CLAIM, new Value.Text(file));
        onLapse.ifPresent(code -> environment.put(CHECKED, new Value.Text(code)));
        return new Script(script.text(), script.parameters(), environment, script.deadline(), script.impact());
    }

    @Override
    public boolean release() throws InterruptedException {
        run.step("release on " + host);
        return connected && run.isRunning() && site.claims.remove(this);
    }

    @Override
    public void abandon() {
        connected = false;
    }
}
