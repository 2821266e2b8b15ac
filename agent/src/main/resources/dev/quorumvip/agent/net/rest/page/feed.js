// Keeps the page fed by the agent that it came from.

/** The larger the status, the more rarely it is asked for, so that a page costs its agent a twentieth of a processor at most. */
const SHARE = 20;
const INTERVAL = 1000;
const INTERVAL_LONGEST = 5000;
const INTERVAL_UNSEEN = 15000;

/** After an event the machine that it concerns needs some milliseconds to do what was decided. */
const AFTER_EVENT = 80;
const PATIENCE = 4000;
const BEFORE_NEXT_STREAM = 2000;

const EVENTS = [
    'vip-defined',
    'vip-deleted',
    'transition',
    'released',
    'vip-timing',
    'session-expired',
    'address-conflict',
    'address-conflict-over',
    'vip-stays',
    'vip-stay-over',
    'member-joined',
    'member-leaving',
    'member-drained',
    'member-undrained',
    'member-removed',
    'voters-changed',
];

/**
 * Calls onStatus with each status, onEvent with each event, and onSilence with why when the agent did not answer. Asks for the status
 * again and again, since not all that changes is an event, and at once after each event.
 */
export function follow({ onStatus, onEvent, onSilence }) {
    let timer;
    let asking = false;
    let wanted = false;
    let stream;
    let lastId = '';

    async function ask() {
        asking = true;
        wanted = false;
        const began = performance.now();
        try {
            const answer = await fetch('v1/status', { signal: AbortSignal.timeout(PATIENCE) });
            if (!answer.ok) {
                throw new Error(`HTTP status ${answer.status}`);
            }
            onStatus(await answer.json());
        } catch (failure) {
            onSilence(failure);
        }
        const took = performance.now() - began;
        const rest = document.hidden ? INTERVAL_UNSEEN : Math.min(Math.max(took * SHARE, INTERVAL), INTERVAL_LONGEST);
        asking = false;
        timer = setTimeout(ask, wanted ? AFTER_EVENT + took * 3 : rest);
    }

    function askSoon() {
        if (!wanted && !asking) {
            clearTimeout(timer);
            timer = setTimeout(ask, AFTER_EVENT);
        }
        wanted = true;
    }

    function listen() {
        stream?.close();
        stream = new EventSource(lastId ? `v1/events?since=${encodeURIComponent(lastId)}` : 'v1/events');
        const mine = stream;
        const hear = (message) => {
            lastId = message.lastEventId;
            onEvent(JSON.parse(message.data));
            askSoon();
        };
        EVENTS.forEach((type) => stream.addEventListener(type, hear));
        stream.onerror = () => {
            // A browser comes back by itself after a broken connection, but not after a refusal: an agent that has just started, and
            // one that keeps no log, have no events yet.
            if (mine.readyState === EventSource.CLOSED) {
                setTimeout(() => mine === stream && listen(), BEFORE_NEXT_STREAM);
            }
        };
    }

    // A browser has few connections to one server, and an agent few streams: a page that nobody sees keeps none.
    function seenOrNot() {
        if (document.hidden) {
            stream?.close();
            stream = undefined;
        } else {
            listen();
            askSoon();
        }
    }

    document.addEventListener('visibilitychange', seenOrNot);
    seenOrNot();
}
