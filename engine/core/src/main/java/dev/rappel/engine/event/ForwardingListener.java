package dev.rappel.engine.event;

import java.time.Duration;

/** A listener that wraps a view and has its properties. Subclasses decide which events the view receives. */
public abstract class ForwardingListener implements EventListener {

    protected final EventListener view;

    protected ForwardingListener(EventListener view) {
        this.view = view;
    }

    @Override
    public final boolean showsOutput() {
        return view.showsOutput();
    }

    @Override
    public final Duration drainTimeout() {
        return view.drainTimeout();
    }
}
