/// The card that shows the state of each of a party's channels, and tests them.
import { requestJson } from '../api.js';
import { isRunning, runAction } from '../forms.js';
import { commonTexts } from '../i18n.js';
import { html, icon, nothing } from '../render.js';
import { alertChannels, unreachableText } from './status.js';
import { texts } from './texts.js';

/** @typedef {import('./status.js').Schemas} Schemas */
/** @typedef {{reload: () => Promise<void>, progressOf: (ticketId: string) => unknown}} TestPages a store's printer */

const TEST_TIMEOUT_MS = 60_000;
const CHIPS = { ready: '', failing: 'hot', turned_off: 'off', not_set_up: 'off' };

/** @type {Schemas['TestAlert'] | undefined} */
let lastTest;

/**
 * @param {string} party
 * @param {TestPages} [testPages]
 */
async function sendTest(party, testPages) {
  lastTest = undefined;
  // Not retried, because each request sends again.
  lastTest = await requestJson('POST', '/v1/test-alerts', { body: { party }, timeoutMs: TEST_TIMEOUT_MS });
  await Promise.all([alertChannels(party).reload(), testPages?.reload()]);
}

/** @param {Schemas['TestAlertResult']} result */
const resultLine = ({ outcome, recipient, error }) =>
  html`<small class="line ${outcome === 'sent' ? '' : 'hot'}"
    >${[texts.outcomes[outcome], recipient, error].filter(Boolean).join(' · ')}</small
  >`;

/**
 * @param {Schemas['AlertChannel']} item
 * @param {TestPages} [testPages]
 */
const channelRow = ({ channel, state }, testPages) =>
  html`<li>
    <span class="grow">
      <b>${texts.channels[channel]}</b>
      ${channel === 'sms' ? html`<small class="line">${texts.aboutSms}</small>` : nothing}
      ${lastTest?.items.filter(result => result.channel === channel).map(resultLine)}
      ${channel === 'printer' && lastTest?.ticketId ? testPages?.progressOf(lastTest.ticketId) : nothing}
    </span>
    <span class="chip ${CHIPS[state]}">${texts.states[state]}</span>
  </li>`;

function testAdvice() {
  if (lastTest?.items.some(result => result.outcome === 'sent')) return texts.checkArrival;
  return lastTest && !lastTest.items.length && !lastTest.ticketId ? texts.nothingSent : '';
}

/**
 * @param {string} party
 * @param {TestPages} [testPages]
 * @returns {import('../render.js').Template}
 */
export function alertsCard(party, testPages) {
  const channels = alertChannels(party).value;
  if (!channels) return nothing;
  return html`<section class="card" aria-labelledby="alerts">
    <h2 id="alerts">${texts.title}</h2>
    ${channels.reachable ? nothing : html`<p class="note hot">${icon('warn')}<span>${unreachableText(party)}</span></p>`}
    <ul class="list" aria-live="polite">
      ${channels.items.map(item => channelRow(item, testPages))}
    </ul>
    ${testAdvice() ? html`<p class="soft" role="status">${testAdvice()}</p>` : nothing}
    <button
      ?disabled=${isRunning('test alert')}
      @click=${() => runAction('test alert', () => sendTest(party, testPages))}
    >
      ${icon('bell')}${isRunning('test alert') ? commonTexts.sending : texts.sendTest}
    </button>
  </section>`;
}
