/** What the data directory and the Raft log both need from a disk: files that are whole, and writes that wait. */
@NullMarked
package dev.quorumvip.agent.disk;

import org.jspecify.annotations.NullMarked;
