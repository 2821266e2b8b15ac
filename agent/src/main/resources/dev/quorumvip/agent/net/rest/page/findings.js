// What a status says of how the cluster is, worst first. Nothing here knows of the page.

import { listed, virtualIps, whyUnable } from './words.js';

/** From worst to best. 'unknown' is for a page that has nothing current to show. */
export const LEVELS = ['unknown', 'trouble', 'moving', 'notice', 'well'];

const names = (vips) => vips.map((vip) => vip.name);

/** Everything that is not as it should be, as {level, headline, detail, remedy}. */
export function findingsOf(status) {
    const findings = [
        ...ofQuorum(status),
        ...ofConflicts(status.vips),
        ...ofNowhere(status.vips),
        ...ofMoving(status.vips),
        ...ofMachines(status),
        ...ofTolerance(status.failureTolerance),
        ...ofHealth(status.vips),
    ];
    return findings.sort((one, other) => LEVELS.indexOf(one.level) - LEVELS.indexOf(other.level));
}

function ofQuorum(status) {
    if (status.state !== 'MEMBER' || status.quorum.state === 'CONFIRMED') {
        return [];
    }
    return [
        {
            level: 'trouble',
            headline: `${status.node.name} is cut off`,
            detail: 'It reaches no majority, so it cannot know where the virtual IPs are. Machines that reach one go on serving them.',
        },
    ];
}

function ofConflicts(vips) {
    return vips
        .filter((vip) => vip.addressConflict)
        .map((vip) => {
            const conflict = vip.addressConflict;
            const on = conflict.interface ? ` on ${conflict.interface}` : '';
            const who = conflict.member ? `${conflict.member}${on} (${conflict.mac})` : conflict.mac;
            return {
                level: 'trouble',
                headline: `Somebody else uses the address of ${vip.name}`,
                detail: `${conflict.address} is also at ${who}, noticed by ${conflict.node}.`,
                remedy: conflict.remedy && `On ${conflict.member}: ${conflict.remedy}`,
            };
        });
}

/** One finding for all that have the same in their way. */
function ofNowhere(vips) {
    const nowhere = vips.filter((vip) => vip.state === 'UNASSIGNED' && !vip.spec.paused && !vip.addressConflict);
    const byReason = Map.groupBy(nowhere, inTheWay);
    return [...byReason].map(([reason, those]) => ({
        level: 'trouble',
        headline: those.length === 1 ? `${those[0].name} is on no machine` : `${virtualIps(those.length)} are on no machine`,
        detail: `${listed(names(those))}: ${reason}.`,
    }));
}

function inTheWay(vip) {
    const byReason = Map.groupBy(vip.unable, (unable) => unable.reason);
    const why = [...byReason].map(([reason, those]) => `${listed(those.map((one) => one.node))}: ${whyUnable(reason)}`);
    return why.join('; ') || 'no live machine may have it; look at its labels, at drained machines and at their interfaces';
}

function ofMoving(vips) {
    const moving = vips.filter((vip) => vip.state === 'ASSIGNED' || vip.state === 'RELEASING');
    if (moving.length === 0) {
        return [];
    }
    const headline = moving.length === 1 ? `${moving[0].name} is moving` : `${virtualIps(moving.length)} are moving`;
    return [{ level: 'moving', headline }];
}

/** The agent's own warnings have a sentence for each machine that does not answer. */
function ofMachines(status) {
    const silent = status.members.filter((member) => member.live === false).map((member) => member.name);
    const verb = silent.length === 1 ? 'does' : 'do';
    const headline = silent.length > 0 ? `${listed(silent)} ${verb} not answer` : 'Something needs a look';
    return status.warnings.map((warning) => ({
        level: 'notice',
        headline,
        detail: `${warning.charAt(0).toUpperCase()}${warning.slice(1)}.`,
    }));
}

function ofTolerance(tolerance) {
    if (tolerance?.failures !== 0) {
        return [];
    }
    return [{ level: 'notice', headline: 'The cluster survives 0 failures', detail: `Reason: ${tolerance.advice}.` }];
}

/** A machine that could not take over: no harm yet. One whose checks have not said yet is about to. */
function ofHealth(vips) {
    const held = vips.filter((vip) => vip.state === 'HELD');
    const unable = held.flatMap((vip) => vip.unable.map((one) => ({ vip: vip.name, ...one })));
    const grave = unable.filter((one) => one.reason !== 'UNCHECKED');
    const alike = Map.groupBy(grave, (one) => `${one.node}\n${one.reason}`);
    return [...alike.values()].map((those) => ({
        level: 'notice',
        headline: 'Not every machine could take over',
        detail: `${those[0].node} could not have ${listed(those.map((one) => one.vip))}: ${whyUnable(those[0].reason)}.`,
    }));
}
