package dev.quorumvip.operator.events;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts notices to the API server as Events, in order and on its own thread.
 *
 * <ul>
 *   <li>Each notice is posted only once. The name of the Event is computed from the notice, so the API server refuses
 *       one that this operator or another has posted before.
 *   <li>While the API server is unavailable, and until the VirtualIPs have been read, notices wait. If more than
 *       {@value #WAITING_MAX} wait, the oldest are dropped.
 *   <li>If the API server fails on a notice or forbids it, the notice goes to the end of the queue. It is dropped after
 *       some time.
 * </ul>
 */
public final class EventPoster extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(EventPoster.class);

    static final int WAITING_MAX = 2_000;

    /**
     * How long to retry while the API server fails. It may fail because etcd is unavailable, and not because of this
     * Event.
     */
    static final Duration PATIENCE = EventTranslator.TOO_OLD;

    private static final Duration TRY_AGAIN = Duration.ofMillis(500);

    private static final int NAME_ROOM = 239;

    private static final int TOO_MANY_REQUESTS = 429;

    /**
     * How long to retry while the API server forbids an Event. A server that has just started forbids everything until
     * it has read the roles. After that, it may forbid only this Event, for example in a namespace that is being
     * deleted.
     */
    static final Duration RIGHTS_KNOWN = Duration.ofSeconds(10);

    /** The namespace for Events about objects that have none. */
    private static final String NAMESPACE = "default";

    /** The API server requires exactly six digits after the point. */
    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    /**
     * A notice that has to be posted.
     *
     * @param about the object it is about, if that is not a VirtualIP
     * @param since when the API server first failed on it, and when it first forbade it
     */
    private record Due(Notice notice, Optional<ObjectReference> about, Map<Outcome, Long> since) {
        Due(Notice notice, Optional<ObjectReference> about) {
            this(notice, about, new EnumMap<>(Outcome.class));
        }
    }

    private enum Outcome {
        /** It was posted, or should be dropped. */
        DONE,
        /** The API server accepts no Events now. */
        UNAVAILABLE,
        /** The API server failed, maybe only on this Event. */
        FAILED,
        /** The API server forbids it, maybe only for the moment, or only this Event. */
        FORBIDDEN
    }

    private final KubernetesClient client;
    private final String instance;
    private final BooleanSupplier known;
    private final Function<String, Optional<VirtualIP>> vips;
    private final EventTranslator translator;
    private volatile Consumer<Notice> listener = notice -> {};

    /** Work from other threads, for the poster's own thread. */
    private final BlockingQueue<Runnable> incoming = new LinkedBlockingQueue<>(10 * WAITING_MAX);

    /** The notices to post. Those with the same key are the same Event. */
    private final SequencedMap<String, Due> waiting = new LinkedHashMap<>();

    /**
     * @param instance this operator's name
     * @param known whether the VirtualIPs have been read
     * @param vips looks a VirtualIP up by its name
     * @param nanos a monotonic clock
     */
    public EventPoster(
            KubernetesClient client,
            String instance,
            BooleanSupplier known,
            Function<String, Optional<VirtualIP>> vips,
            LongSupplier nanos,
            InstantSource wall) {
        super("event-poster", nanos);
        this.client = client;
        this.instance = instance;
        this.known = known;
        this.vips = vips;
        this.translator = new EventTranslator(wall);
    }

    /** Sets the receiver of all notices about VirtualIPs. It must return immediately. */
    public void copyTo(Consumer<Notice> receiver) {
        listener = receiver;
    }

    /** Handles an event of the cluster. Returns immediately. */
    public void happened(String cluster, ClusterEvent event) {
        offer(() -> enqueueAll(translator.happened(cluster, event)));
    }

    /** Posts a notice about a VirtualIP. Returns immediately. */
    public void tell(Notice notice) {
        offer(() -> enqueueAll(List.of(notice)));
    }

    /** Posts a notice about another object. Returns immediately. */
    public void tell(HasMetadata about, Notice notice) {
        Optional<ObjectReference> reference = Optional.of(reference(about));
        offer(() -> enqueue(new Due(notice, reference)));
    }

    private void offer(Runnable work) {
        if (!incoming.offer(work)) {
            LOG.warn("the Event queue is full; dropped an Event");
        }
    }

    @Override
    protected void turn() throws InterruptedException {
        Runnable work = incoming.poll(TRY_AGAIN.toNanos(), TimeUnit.NANOSECONDS);
        // Handles all incoming work before it posts, so that notices with the same key are posted once.
        for (; work != null; work = incoming.poll()) {
            work.run();
        }
        enqueueAll(translator.overdue());
        if (known.getAsBoolean()) {
            postAll();
        }
    }

    private void enqueueAll(List<Notice> notices) {
        for (Notice notice : notices) {
            enqueue(new Due(notice, Optional.empty()));
            listener.accept(notice);
        }
    }

    private void enqueue(Due due) {
        Notice notice = due.notice();
        String whose = due.about().map(ObjectReference::getUid).orElse(notice.about());
        if (waiting.putIfAbsent(whose + "/" + notice.key() + "/" + notice.reason(), due) == null
                && waiting.size() > WAITING_MAX) {
            waiting.pollFirstEntry();
        }
    }

    private void postAll() {
        Outcome outcome = Outcome.DONE;
        while (!waiting.isEmpty() && outcome == Outcome.DONE) {
            Map.Entry<String, Due> first = waiting.firstEntry();
            Due due = first.getValue();
            outcome = post(due);
            progressed();
            if (outcome != Outcome.UNAVAILABLE) {
                waiting.pollFirstEntry();
            }
            // After a failure, the next one is posted after a pause, because the API server may refuse all of them.
            if (outcome == Outcome.FAILED || outcome == Outcome.FORBIDDEN) {
                waiting.put(first.getKey(), due);
            }
        }
    }

    private Outcome post(Due due) {
        Notice notice = due.notice();
        Optional<ObjectReference> about =
                due.about().or(() -> vips.apply(notice.about()).map(EventPoster::reference));
        if (about.isEmpty()) {
            // The VIP does not belong to a VirtualIP, or that was deleted.
            return Outcome.DONE;
        }
        try {
            client.resource(event(notice, about.get())).create();
        } catch (KubernetesClientException e) {
            int code = e.getCode();
            if (code >= HttpURLConnection.HTTP_INTERNAL_ERROR || isTimeout(e)) {
                if (isNew(Outcome.FAILED, due, PATIENCE)) {
                    return Outcome.FAILED;
                }
            } else if (code == HttpURLConnection.HTTP_FORBIDDEN) {
                if (isNew(Outcome.FORBIDDEN, due, RIGHTS_KNOWN)) {
                    return Outcome.FORBIDDEN;
                }
            } else if (code < HttpURLConnection.HTTP_BAD_REQUEST || code == TOO_MANY_REQUESTS) {
                return Outcome.UNAVAILABLE;
            }
            if (code != HttpURLConnection.HTTP_CONFLICT) {
                LOG.atWarn()
                        .addKeyValue("about", notice.about())
                        .addKeyValue("event", notice.reason())
                        .addKeyValue("reason", Reason.of(e))
                        .log("the API server rejected an Event");
            }
        }
        return Outcome.DONE;
    }

    /** A timeout may concern only this Event, if the API server first asks a webhook that does not answer. */
    private static boolean isTimeout(KubernetesClientException e) {
        return Stream.iterate((Throwable) e, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof TimeoutException || cause instanceof InterruptedIOException);
    }

    /** Whether the notice first had this outcome less than {@code time} ago. */
    private boolean isNew(Outcome outcome, Due due, Duration time) {
        long now = nanos.getAsLong();
        return now - due.since().computeIfAbsent(outcome, first -> now) < time.toNanos();
    }

    private static ObjectReference reference(HasMetadata object) {
        return new ObjectReferenceBuilder()
                .withApiVersion(object.getApiVersion())
                .withKind(object.getKind())
                .withNamespace(object.getMetadata().getNamespace())
                .withName(object.getMetadata().getName())
                .withUid(object.getMetadata().getUid())
                .withResourceVersion(object.getMetadata().getResourceVersion())
                .build();
    }

    private Event event(Notice notice, ObjectReference about) {
        UUID id = UUID.nameUUIDFromBytes(
                (about.getUid() + "/" + notice.key() + "/" + notice.reason()).getBytes(StandardCharsets.UTF_8));
        return new EventBuilder()
                .withNewMetadata()
                .withName(prefix(about.getName()) + "." + id.toString().substring(0, 13))
                .withNamespace(Objects.requireNonNullElse(about.getNamespace(), NAMESPACE))
                .endMetadata()
                .withEventTime(time(notice.at()))
                .withReportingController("quorumvip.io/operator")
                .withReportingInstance(instance)
                .withAction(notice.action())
                .withReason(notice.reason())
                .withNote(notice.note())
                .withType(notice.warning() ? "Warning" : "Normal")
                .withRegarding(about)
                .build();
    }

    /** An Event's name is a DNS name of at most 253 characters, of which the hash takes 14. */
    private static String prefix(String name) {
        return name.length() <= NAME_ROOM ? name : name.substring(0, NAME_ROOM).replaceFirst("[.-]+$", "");
    }

    private static MicroTime time(Instant at) {
        return new MicroTime(MICROS.format(at));
    }
}
