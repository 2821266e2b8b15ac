/**
 * The records that an agent must not lose. {@link dev.quorumvip.agent.storage.DataDirectory} opens and locks the directory and
 * provides its records. Each {@link dev.quorumvip.agent.storage.DurableRecord} is a small file that is replaced atomically and is
 * on disk when a write returns. An unreadable record causes a {@link dev.quorumvip.agent.storage.StorageException} and is never
 * recreated, because a voter that forgets a promise could put an address on two machines.
 */
@NullMarked
package dev.quorumvip.agent.storage;

import org.jspecify.annotations.NullMarked;
