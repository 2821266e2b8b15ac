// The agents' words for why something is, or has happened, in sentences for people: those of 'quorumvip status' and 'events'.

const OF_MOVE = {
    FIRST_ASSIGNMENT: 'first assignment',
    SESSION_EXPIRED: 'the holder was down, cut off or suspended',
    NODE_RESTARTED: 'the agent was restarted',
    NODE_STOPPING: 'the agent was stopped',
    INTERFACE_LOST: 'the link was down, isolated or losing packets',
    BIND_FAILED: 'the address could not be added to the interface',
    VIP_CHANGED: 'the definition was changed',
    VIP_DELETED: 'it was deleted',
    MEMBER_LEAVING: 'the holder was removed from the cluster',
    MOVED: 'a user requested the move',
    DRAINED: 'the holder was drained',
    NOT_SELECTED: 'nodes or nodeSelector now excludes the holder',
    PREEMPTED: 'a node with a higher priority became available',
    UNITS_NOT_LISTED: 'the holder listed no units for it',
    SEPARATED: 'the virtual IPs of its group were separated',
    REBALANCED: 'the virtual IPs were rebalanced',
    UNHEALTHY: 'a health check failed on the holder',
    ADDRESS_CONFLICT: 'a host outside the cluster used the address',
    ADVERTISE_FAILED: 'the holder could not advertise the address',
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
