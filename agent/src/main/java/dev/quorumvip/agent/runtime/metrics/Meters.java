package dev.quorumvip.agent.runtime.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Registers meters with their name, description and tags. A meter that exists already is used again. */
record Meters(MeterRegistry registry) {
    /** A gauge that shows what was last set, and 0 at first. */
    AtomicLong gauge(String name, String description) {
        AtomicLong value = new AtomicLong();
        gauge(name, description, value::get);
        return value;
    }

    /** A gauge that reads {@code value} at each scrape, and keeps it from being garbage-collected. */
    void gauge(String name, String description, Supplier<Number> value, String... tags) {
        Gauge.builder(name, value).description(description).tags(tags).register(registry);
    }

    void count(String name, String description, String... tags) {
        counter(name, description, tags).increment();
    }

    /** To be kept where something is counted very often, because finding it takes longer than counting. */
    Counter counter(String name, String description, String... tags) {
        return Counter.builder(name).description(description).tags(tags).register(registry);
    }

    Timer timer(String name, String description, Duration[] buckets, String... tags) {
        return Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(buckets)
                .tags(tags)
                .register(registry);
    }
}
