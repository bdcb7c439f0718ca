/// The list of a party's channels: the state of each, the user's own button for it, and the test of all.
import { requestJson } from '../api.js';
import { isRunning, runAction } from '../forms.js';
import { commonTexts } from '../i18n.js';
import { ownChannels } from '../notifications/card.js';
import { texts as ownTexts } from '../notifications/texts.js';
import { html, icon, nothing, redraw } from '../render.js';
import { staffEmail } from '../staff-email/card.js';
import { texts as emailTexts } from '../staff-email/texts.js';
import { alertChannels, unreachableText } from './status.js';
import { texts } from './texts.js';

/** @typedef {import('./status.js').Schemas} Schemas */
/** @typedef {(typeof ROWS)[number]} Channel */
/** @typedef {import('../notifications/card.js').Control & {below?: unknown}} Control */

/**
 * @typedef {object} Options
 * @property {'store' | 'keeper' | 'courier'} [app] absent if the user's own addresses do not reach the party
 * @property {boolean} [asksForEmail] opens the form for an email address at first
 * @property {() => Promise<void>} [afterTest]
 */

const TEST_TIMEOUT_MS = 60_000;
/** A store's cloud printer has no row, because its own card shows its state and its test page. */
const ROWS = /** @type {const} */ (['push', 'wechat', 'email', 'sms', 'webhook']);
const CHIPS = { ready: '', failing: 'hot', turned_off: 'off', not_set_up: 'off' };

/** @type {boolean | undefined} */
let isEmailOpen;

/** @type {Schemas['TestAlert'] | undefined} */
let lastTest;

/**
 * @param {string} party
 * @param {Options['afterTest']} afterTest
 */
async function sendTest(party, afterTest) {
  lastTest = undefined;
  // Not retried, because each request sends again.
  lastTest = await requestJson('POST', '/v1/test-alerts', { body: { party }, timeoutMs: TEST_TIMEOUT_MS });
  await Promise.all([alertChannels(party).reload(), afterTest?.()]);
}

/** @param {Schemas['TestAlertResult']} result */
const resultLine = ({ outcome, recipient, error }) =>
  html`<small class="line ${outcome === 'sent' ? '' : 'hot'}"
    >${[texts.outcomes[outcome], recipient, error].filter(Boolean).join(' · ')}</small
  >`;

/**
 * The email row's button unfolds the address with its forms and its switch.
 * @param {NonNullable<ReturnType<typeof staffEmail>>} email
 * @param {boolean} asksForEmail
 * @param {Control} [own]
 * @returns {Control}
 */
function emailControl({ address, forms }, asksForEmail, own) {
  if (asksForEmail) isEmailOpen ??= !address;
  const verb = address ? texts.change : texts.add;
  const toggle = () => {
    isEmailOpen = !isEmailOpen;
    redraw();
  };
  return {
    hint: address ? (isEmailOpen ? own?.hint : address) : ownTexts.noAddress.email,
    button: html`<button
      aria-expanded=${Boolean(isEmailOpen)}
      aria-label="${verb}: ${texts.channels.email}"
      @click=${toggle}
    >
      ${verb}
    </button>`,
    below: isEmailOpen
      ? html`<li>
          <div class="stack grow">
            <small>${emailTexts.about}</small>
            ${forms}${own?.button}
          </div>
        </li>`
      : nothing,
  };
}

/**
 * @param {Channel} channel
 * @param {Schemas['AlertChannel']['state'] | undefined} state the best among the party's members
 * @param {Control} [control]
 */
const channelRow = (channel, state, { hint, button, below } = {}) =>
  html`<li>
      <span class="grow">
        <span class="row wrap"
          ><b>${texts.channels[channel]}</b>
          ${state ? html`<span class="chip ${CHIPS[state]}">${texts.states[state]}</span>` : nothing}</span
        >
        ${hint ? html`<small class="line">${hint}</small>` : nothing}
        ${lastTest?.items.filter(result => result.channel === channel).map(resultLine)}
      </span>
      ${button}
    </li>
    ${below}`;

function testAdvice() {
  if (lastTest?.items.some(result => result.outcome === 'sent')) return texts.checkArrival;
  return lastTest && !lastTest.items.length && !lastTest.ticketId ? texts.nothingSent : '';
}

/**
 * @param {string} party
 * @param {Options} options
 * @returns {import('../render.js').Template}
 */
export function alertsCard(party, { app, asksForEmail = false, afterTest }) {
  const channels = alertChannels(party).value;
  const own = app && ownChannels(app);
  const email = app && staffEmail(true);
  /** @type {Partial<Record<string, Control>>} */
  const controls = {
    ...own?.controls,
    ...(email && { email: emailControl(email, asksForEmail, own?.controls.email) }),
  };
  const states = new Map(channels?.items.map(({ channel, state }) => [channel, state]));
  const names = ROWS.filter(name => states.has(name) || controls[name]);
  if (!channels && !names.length) return nothing;
  return html`<section class="card" aria-labelledby="alerts">
    <h2 id="alerts">${texts.title}</h2>
    ${channels?.reachable === false ? html`<p class="note hot">${icon('warn')}<span>${unreachableText(party)}</span></p>` : nothing}
    <ul class="list" aria-live="polite">
      ${names.map(name => channelRow(name, states.get(name), name === 'sms' ? { hint: texts.aboutSms } : controls[name]))}
      ${own?.announcements}
    </ul>
    ${own?.error} ${testAdvice() ? html`<p class="soft" role="status">${testAdvice()}</p>` : nothing}
    <button
      ?disabled=${isRunning('test alert')}
      @click=${() => runAction('test alert', () => sendTest(party, afterTest))}
    >
      ${icon('bell')}${isRunning('test alert') ? commonTexts.sending : texts.sendTest}
    </button>
  </section>`;
}
