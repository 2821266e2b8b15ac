package dev.quorumvip.agent.runtime.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** A gauge with one label, and a series for each of its values, such as each VIP. */
final class LabelledGauges {
    private final MeterRegistry registry;
    private final String label;
    private final String name;
    private final String description;
    private final Map<String, Series> series = new HashMap<>();

    private record Series(Gauge gauge, AtomicReference<Double> value) {}

    LabelledGauges(MeterRegistry registry, String label, String name, String description) {
        this.registry = registry;
        this.label = label;
        this.name = name;
        this.description = description;
    }

    /** Shows exactly these series, and removes all others. */
    synchronized void show(Map<String, Double> values) {
        Set.copyOf(series.keySet()).stream()
                .filter(one -> !values.containsKey(one))
                .forEach(this::remove);
        values.forEach(this::set);
    }

    synchronized void set(String one, double value) {
        series.computeIfAbsent(one, this::register).value.set(value);
    }

    synchronized void remove(String one) {
        Series gone = series.remove(one);
        if (gone != null) {
            registry.remove(gone.gauge);
        }
    }

    private Series register(String value) {
        AtomicReference<Double> shown = new AtomicReference<>(0.0);
        return new Series(
                Gauge.builder(name, shown, AtomicReference::get)
                        .description(description)
                        .tag(label, value)
                        .strongReference(true)
                        .register(registry),
                shown);
    }
}
