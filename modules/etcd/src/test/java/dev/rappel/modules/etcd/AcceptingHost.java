package dev.rappel.modules.etcd;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.testkit.LocalHost;
import java.util.ArrayList;
import java.util.List;

/** The host of a run that was given these {@code --accept} options. It records the notices of acts. */
public class AcceptingHost extends LocalHost {
    public final List<Notice> recorded = new ArrayList<>();

    private final Acceptances accepted;

    public AcceptingHost(String... names) {
        accepted = Acceptances.of(List.of(names));
    }

    @Override
    public void reportNote(Note note) {
        recorded.add(note);
    }

    @Override
    public boolean proceedsDespite(Hazard raised) {
        Hazard hazard = accepted.applyTo(raised);
        return hazard.isAccepted() && recorded.add(hazard);
    }
}
