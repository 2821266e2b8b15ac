/** This machine's agent as a service: its files, and systemd. */
@NullMarked
package dev.quorumvip.cli.service;

import org.jspecify.annotations.NullMarked;
