// What one agent says of its cluster, as a page. Texts go in as texts: some of them come from users.

import { follow } from './feed.js';
import { lastMoves, noteEvent, noteStatus } from './moves.js';
import { listed, moment } from './words.js';

/** So many virtual IPs are shown on a machine by name; all of them are in the list below. */
const CHIPS = 12;

/** With fewer there is nothing to look for. */
const WORTH_A_FILTER = 12;

const COLOURS = { well: '#2c9a62', notice: '#d18a15', moving: '#3b82c4', trouble: '#d2453d', unknown: '#8a939c' };
const SIGNS = { well: '✓', notice: '!', moving: '→', trouble: '!', unknown: '?' };
const LEVELS = { OK: 'well', INFO: 'unknown', WARNING: 'notice', CRITICAL: 'trouble' };
const STEPS = ['closed', 'committed', 'bound', 'announced'];

const byId = (id) => document.getElementById(id);
const still = matchMedia('(prefers-reduced-motion: reduce)');

const byName = (one, other) => one.name.localeCompare(other.name, 'en', { numeric: true });

let drawnMoves = '';
let drawing = false;
let release;

/** An element with what is in it: elements and texts. */
function make(tag, className, ...content) {
    const element = document.createElement(tag);
    element.className = className;
    element.append(...content.filter((one) => one || one === 0));
    return element;
}

function show(element, text) {
    if (element.textContent !== text) {
        element.textContent = text;
    }
}

// How it is

function drawVerdict(level, headline, summary, findings = []) {
    if (document.body.dataset.level !== level) {
        document.body.dataset.level = level;
        const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="4" fill="${COLOURS[level]}"/></svg>`;
        byId('icon').href = `data:image/svg+xml,${encodeURIComponent(icon)}`;
    }
    show(byId('sign'), SIGNS[level]);
    show(byId('headline'), headline);
    show(byId('summary'), summary);
    document.title = `${SIGNS[level]} ${headline}`;
    byId('findings').hidden = findings.length === 0;
    const text = JSON.stringify(findings);
    if (byId('findings').drawn !== text) {
        byId('findings').drawn = text;
        byId('findings').replaceChildren(...findings.map(drawFinding));
    }
}

function drawFinding(finding) {
    const next = finding.nextStep && make('code', '', `→ ${finding.nextStep}`);
    const item = make('li', '', make('b', '', finding.subject), finding.cause, next);
    item.dataset.level = levelOf(finding);
    return item;
}

const levelOf = (finding) => (finding.code === 'VIP_MOVING' ? 'moving' : LEVELS[finding.severity]);

/** The worst severity of each virtual IP's findings. They come worst first. */
function severitiesOf(findings) {
    return new Map(findings.toReversed().flatMap((finding) => finding.vips.map((vip) => [vip, finding.severity])));
}

// Machines, with the virtual IPs that they have

const machines = new Map();
const chips = new Map();
let severities = new Map();

/** Where a virtual IP is shown: at its holder, or at one of the places that are none. */
const placeOf = (vip) => vip.holder?.id ?? (vip.state === 'UNKNOWN' ? 'Not known here' : 'On no machine');

function conditionOf(member) {
    if (member.live === false) {
        return ['away', 'does not answer'];
    } else if (member.live !== true && !member.self) {
        return ['unknown', 'not known here'];
    }
    return member.drained ? ['drained', 'drained'] : ['live', 'answers'];
}

/** The member's latest rehearsal of a failover. */
function proofOf({ proof }) {
    if (!proof) {
        return [];
    }
    const age = proof.lastPassedMillisAgo === null ? 'never proven' : `proven ${Math.round(proof.lastPassedMillisAgo / 1000)} s ago`;
    const writable = proof.disk === 'OK' || proof.disk === 'SLOW';
    return [age, `disk ${writable ? `${proof.syncMillis} ms` : proof.disk.toLowerCase().replace('_', '-')}`];
}

function drawMachines(status) {
    const places = Map.groupBy(status.vips, placeOf);
    const wasAt = still.matches ? new Map() : new Map([...chips].map(([name, chip]) => [name, chip.getBoundingClientRect()]));
    const shown = new Set();
    const cards = [
        ...status.members.toSorted(byName).map((member) => {
            const [state, condition] = conditionOf(member);
            const tags = [
                status.quorum.state === 'CONFIRMED' && status.leader?.id === member.id && 'leads',
                member.role !== 'voter' && (member.session === 'UNKNOWN' ? `was ${member.role}` : member.role),
                member.self && 'serves this page',
                ...proofOf(member),
            ];
            return { key: member.id, name: member.name, state, about: [condition, ...tags].filter(Boolean).join(' · ') };
        }),
        ...['Not known here', 'On no machine']
            .filter((place) => places.has(place))
            .map((place) => ({ key: place, name: place, state: 'none', about: '' })),
    ];
    const none = status.quorum.state === 'CONFIRMED' ? 'no virtual IP' : '';
    const drawn = cards.map((card) => drawMachine(card, places.get(card.key) ?? [], shown, none));
    const keys = new Set(cards.map((card) => card.key));
    [...machines.keys()].filter((key) => !keys.has(key)).forEach((key) => machines.delete(key));
    [...chips.keys()].filter((name) => !shown.has(name)).forEach((name) => chips.delete(name));
    place(byId('machines'), drawn);
    shown.forEach((name) => slide(chips.get(name), wasAt.get(name)));
}

function drawMachine({ key, name, state, about }, vips, shown, none) {
    if (!machines.has(key)) {
        const parts = { name: make('h3', ''), about: make('p', ''), chips: make('div', 'chips'), rest: make('p', 'rest') };
        machines.set(key, { ...parts, card: make('article', 'machine', ...Object.values(parts)) });
    }
    const machine = machines.get(key);
    machine.card.dataset.state = state;
    show(machine.name, name);
    show(machine.about, about);
    const first = vips.slice(0, CHIPS);
    place(machine.chips, first.map(drawChip));
    first.forEach((vip) => shown.add(vip.name));
    const more = vips.length - first.length;
    show(machine.rest, more > 0 ? `and ${more.toLocaleString('en')} more` : vips.length === 0 ? none : '');
    return machine.card;
}

function drawChip(vip) {
    if (!chips.has(vip.name)) {
        chips.set(vip.name, make('div', 'chip', make('b', ''), make('span', '')));
    }
    const chip = chips.get(vip.name);
    chip.dataset.state = vip.state;
    chip.dataset.severity = severities.get(vip.name) ?? 'OK';
    show(chip.firstChild, vip.name);
    show(chip.lastChild, vip.addresses.map((address) => address.split('/')[0]).join(' '));
    return chip;
}

/** Has a parent have exactly these children, and leaves alone what is in its place. */
function place(parent, children) {
    if (parent.childElementCount !== children.length || children.some((child, i) => parent.children[i] !== child)) {
        parent.replaceChildren(...children);
    }
}

/** From where it was to where it is now. */
function slide(chip, before) {
    const now = before && chip.getBoundingClientRect();
    if (now && (Math.abs(now.left - before.left) > 1 || Math.abs(now.top - before.top) > 1)) {
        const from = `translate(${before.left - now.left}px, ${before.top - now.top}px)`;
        chip.animate([{ transform: from }, { transform: 'none' }], { duration: 450, easing: 'cubic-bezier(.2, .8, .2, 1)' });
    }
}

// The list of virtual IPs

const rows = new Map();

function drawVips(status) {
    const present = new Set(status.vips.map((vip) => vip.name));
    [...rows.keys()].filter((name) => !present.has(name)).forEach((name) => rows.delete(name));
    place(
        byId('vips'),
        status.vips.map((vip) => drawVip(vip, status.node.name)),
    );
    byId('filter').hidden = status.vips.length <= WORTH_A_FILTER;
    filter();
}

function drawVip(vip, self) {
    const addresses = vip.addresses.join(', ');
    const holder = vip.holder;
    const where = holder
        ? `${vip.state === 'ASSIGNED' ? 'moving to ' : ''}${holder.name}${holder.interface ? ` · ${holder.interfaces?.join(', ') ?? holder.interface}` : ''}`
        : vip.keptWithoutQuorum
          ? `kept by ${self}, without a quorum`
          : placeOf(vip).toLowerCase();
    const since = holder?.since ? `since ${moment(holder.since)}` : '';
    const state = vip.addressConflict ? 'CONFLICT' : vip.spec.paused && !holder ? 'PAUSED' : vip.state;
    const texts = [vip.name, addresses, where, notesOn(vip), since];
    const severity = severities.get(vip.name) ?? 'OK';
    const text = [state, severity, ...texts].join('\n');
    if (!rows.has(vip.name)) {
        rows.set(vip.name, make('li', '', ...['name', 'address', 'where', 'checks', 'since'].map((part) => make('span', part))));
    }
    const row = rows.get(vip.name);
    if (row.drawn !== text) {
        row.drawn = text;
        row.dataset.state = state;
        row.dataset.severity = severity;
        texts.forEach((one, i) => show(row.children[i], one));
    }
    return row;
}

/** Its health, and the other reasons against members as its holder, in the agent's words. */
function notesOn(vip) {
    const others = (vip.obstacles ?? [])
        .filter((one) => one.reason !== 'UNHEALTHY' && one.reason !== 'UNCHECKED')
        .map((one) => `${listed(one.nodes)} ${one.text}`);
    return [healthOf(vip), ...others].filter(Boolean).join('; ');
}

/** Where its checks fail, or that they pass; nothing where it has none, or where nobody knows. */
function healthOf(vip) {
    if (!vip.spec.healthChecks?.length || vip.state === 'UNKNOWN') {
        return '';
    }
    const failing = vip.unable.filter((one) => one.reason === 'UNHEALTHY').map((one) => one.node);
    if (failing.length > 0) {
        return `unhealthy on ${listed(failing)}`;
    }
    return vip.unable.some((one) => one.reason === 'UNCHECKED') ? 'being checked' : 'healthy';
}

function filter() {
    const wanted = byId('filter').hidden ? '' : byId('filter').value.trim().toLowerCase();
    rows.forEach((row) => {
        const hidden = !row.drawn.toLowerCase().includes(wanted);
        if (row.hidden !== hidden) {
            row.hidden = hidden;
        }
    });
}

// Moves

function drawMoves() {
    const moves = lastMoves();
    const text = JSON.stringify(moves);
    if (text === drawnMoves) {
        return;
    }
    drawnMoves = text;
    const longest = Math.max(100, ...moves.map((move) => move.millis ?? 0));
    byId('legend').hidden = !moves.some((move) => move.times);
    byId('moves').replaceChildren(...moves.map((move) => drawMove(move, longest)));
}

function drawMove(move, longest) {
    const item = make(
        'li',
        '',
        make('time', '', moment(move.at, true)),
        make('p', 'what', make('b', '', move.what), ` ${move.from ? `${move.from} → ` : '→ '}${move.to}`),
        make('p', 'why', move.why),
    );
    if (move.times) {
        const bar = make('div', 'bar');
        bar.style.width = `${(75 * move.millis) / longest}%`;
        let before = 0;
        for (const step of STEPS) {
            const at = move.times[`${step}Millis`];
            if (at !== null && at !== undefined) {
                const part = make('i', `step ${step}`);
                part.style.flexGrow = Math.max(0, at - before);
                part.title = `${step} after ${at} ms`;
                before = Math.max(before, at);
                bar.append(part);
            }
        }
        item.append(make('div', 'times', bar, make('b', 'millis', `${move.millis} ms`)));
    }
    return item;
}

// All of it

function draw(status) {
    const { verdict, findings } = status;
    // A name stays as it is.
    const first = verdict.headline.split(/[ ,]/)[0];
    const named = [status.node, ...status.members, ...status.vips].some((one) => one.name === first);
    drawVerdict(
        verdict.severity === 'OK' ? LEVELS.OK : levelOf(findings[0]),
        named ? verdict.headline : verdict.headline.charAt(0).toUpperCase() + verdict.headline.slice(1),
        verdict.summary,
        findings,
    );
    severities = severitiesOf(findings);
    drawMachines(status);
    drawVips(status);
    drawMoves();
    show(
        byId('source'),
        `Reported by node ${status.node.name} · quorum-vip ${status.node.version} · leases of ${status.timing.leaseMillis} ms`,
    );
}

/** Events come in bursts: one drawing serves all of a burst. */
function drawMovesSoon() {
    if (!drawing) {
        drawing = true;
        requestAnimationFrame(() => {
            drawing = false;
            drawMoves();
        });
    }
}

let lastAnswer;

follow({
    onStatus(status) {
        const now = `${status.node.version} ${status.clusterId}`;
        if (release !== undefined && release !== now) {
            // The page of another release, or the events of another cluster.
            location.reload();
            return;
        }
        release = now;
        lastAnswer = new Date();
        document.body.classList.remove('stale');
        noteStatus(status);
        draw(status);
    },
    onEvent(event) {
        noteEvent(event);
        drawMovesSoon();
    },
    onSilence() {
        document.body.classList.add('stale');
        const then = lastAnswer ? `The data below is from ${moment(lastAnswer, true)} and may be out of date.` : '';
        drawVerdict('unknown', 'This agent does not answer', `${then} Trying again …`.trim());
    },
});

byId('filter').addEventListener('input', filter);
