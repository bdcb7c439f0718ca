/// Whether alerts reach a store, facility or courier while its pages are closed, and the warning if they do not.
import { requestJson } from '../api.js';
import { channelChanges } from '../notifications/own-addresses.js';
import { polledByKey, startPolling } from '../polling.js';
import { html, icon, nothing } from '../render.js';
import { texts } from './texts.js';

/** @typedef {import('../../../target/types/webhook-service').components['schemas']} Schemas */

/** @type {(party: string) => import('../polling.js').Polled<Schemas['AlertChannelList']>} */
const channels = polledByKey(party => requestJson('GET', `/v1/alert-channels?party=${party}`), 60);
let seenChanges = channelChanges.count;
startPolling();

/** @param {string} party such as `store:ID` */
export function alertChannels(party) {
  const source = channels(party);
  if (seenChanges !== channelChanges.count) {
    seenChanges = channelChanges.count;
    source.reload();
  }
  return source;
}

/** @param {string} party */
export const unreachableText = party => texts.unreachable[/** @type {'store'} */ (party.split(':')[0])];

/**
 * Renders the warning of a board. The demo's tour has no room for it in its frames.
 * @param {string} party
 * @returns {import('../render.js').Template}
 */
export const unreachableNote = party =>
  globalThis.parent === globalThis.self && alertChannels(party).value?.reachable === false
    ? html`<section aria-label=${texts.title}>
        <a class="note hot" href="#/alerts"
          >${icon('bell')}<span>${unreachableText(party)} <b>${texts.setUp}</b></span
          >${icon('go')}</a
        >
      </section>`
    : nothing;
