// The last moves of virtual IPs, from events and from what a status says of each one's last move.

import { listed, virtualIps, whyMoved } from './words.js';

const MOST_KEPT = 2000;
const MOST_SHOWN = 20;

/** Moves of one cause that began within this time are one row: a machine that dies takes all it has with it. */
const TOGETHER_MILLIS = 1000;

const moves = new Map();

/** The same move is told by several events, and by the status; the one with times says most. */
function note(vip, move) {
    const key = `${vip} ${move.at}`;
    const known = moves.get(key);
    const times = move.times ?? known?.times;
    if (known && known.times === times) {
        return;
    }
    moves.set(key, { vip, from: move.from, to: move.to, reason: move.reason, at: Date.parse(move.at), times });
    if (moves.size > MOST_KEPT) {
        const newest = [...moves].sort(([, one], [, other]) => other.at - one.at).slice(0, MOST_KEPT / 2);
        moves.clear();
        newest.forEach(([kept, value]) => moves.set(kept, value));
    }
}

export function noteEvent(event) {
    if (event.type === 'transition' || event.type === 'vip-timing') {
        note(event.vip, event);
    }
}

export function noteStatus(status) {
    status.vips.filter((vip) => vip.lastTransition).forEach((vip) => note(vip.name, vip.lastTransition));
}

const duration = (times) => times?.announcedMillis ?? times?.boundMillis;

/** Newest first: {at, what, from, to, why, times, millis}, with the times of the slowest of each row. */
export function lastMoves() {
    const rows = [];
    for (const move of [...moves.values()].sort((one, other) => other.at - one.at)) {
        const row = rows.at(-1);
        if (row && row.from === move.from && row.reason === move.reason && row.at - move.at <= TOGETHER_MILLIS) {
            row.moves.push(move);
        } else if (rows.length === MOST_SHOWN) {
            break;
        } else {
            rows.push({ at: move.at, from: move.from, reason: move.reason, moves: [move] });
        }
    }
    return rows.map(({ at, from, reason, moves: together }) => {
        const slowest = together.reduce((one, other) => ((duration(other.times) ?? -1) > (duration(one.times) ?? -1) ? other : one));
        const vips = [...new Set(together.map((move) => move.vip))];
        return {
            at,
            what: vips.length > 3 ? virtualIps(vips.length) : listed(vips),
            from,
            to: listed([...new Set(together.map((move) => move.to))].sort()),
            why: whyMoved(reason),
            times: slowest.times,
            millis: duration(slowest.times),
        };
    });
}
