// The agents' words for why something is, or has happened, in sentences for people: those of 'quorumvip status' and 'events'.

const OF_MOVE = {
    FIRST_ASSIGNMENT: 'nobody had it',
    SESSION_EXPIRED: 'its machine was dead, cut off or paused',
    NODE_RESTARTED: 'its agent was restarted',
    NODE_STOPPING: 'its agent was stopped',
    INTERFACE_LOST: 'its link was down, cut off or lost many packets',
    BIND_FAILED: 'it could not be added to the interface',
    VIP_CHANGED: 'its definition was changed',
    VIP_DELETED: 'it was deleted',
    MEMBER_LEAVING: 'its machine was removed from the cluster',
    MOVED: 'a user requested it',
    DRAINED: 'its machine was drained',
    NOT_SELECTED: 'its nodes or nodeSelector exclude its machine',
    PREEMPTED: 'a machine with a higher priority could have it',
    REBALANCED: 'its machine had more than others',
    UNHEALTHY: 'its health checks failed there',
    ADDRESS_CONFLICT: 'a non-member had the address',
    ADVERTISE_FAILED: 'its machine could not advertise it',
};

/** A newer agent may have words that this page does not know. */
export const whyMoved = (reason) => OF_MOVE[reason] ?? reason;

export const count = (number, one, many) => `${number.toLocaleString('en')} ${number === 1 ? one : many}`;

export const virtualIps = (number) => count(number, 'virtual IP', 'virtual IPs');

/** The first few by name, and how many more there are. */
export function listed(names, most = 3) {
    const shown = names.length > most + 1 ? names.slice(0, most) : names;
    const more = names.length - shown.length;
    return shown.join(', ') + (more > 0 ? ` and ${more.toLocaleString('en')} more` : '');
}

/** A point in time, as short as it is clear: the time if it is today's, else the day with it. */
export function moment(iso, seconds = false) {
    const at = new Date(iso);
    const today = at.toDateString() === new Date().toDateString();
    const time = at.toLocaleTimeString([], {
        hour: '2-digit',
        minute: '2-digit',
        ...(today && seconds && { second: '2-digit' }),
        hourCycle: 'h23',
    });
    return today ? time : `${at.toLocaleDateString([], { day: 'numeric', month: 'short' })} ${time}`;
}
