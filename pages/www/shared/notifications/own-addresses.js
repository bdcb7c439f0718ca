/// What the cards of one page have learned about the user's addresses, so that none claims a channel without one.
import { redraw } from '../render.js';

/**
 * Whether the user has an address on each channel. A channel is absent until that is known.
 * @type {{email?: boolean, sms?: boolean, wechat?: boolean}}
 */
export const hasAddress = {};

/**
 * Records an address during a render, in which the card of notifications may have come first.
 * @param {keyof typeof hasAddress} channel
 * @param {string | undefined} address
 */
export function reportAddress(channel, address) {
  if (hasAddress[channel] !== Boolean(address)) queueMicrotask(redraw);
  hasAddress[channel] = Boolean(address);
}

/** Counts the user's changes of addresses and channels. The alerts' status reloads after each. */
export const channelChanges = { count: 0 };
