/// An operator's adjustments between two parties of an order, booking or pickup: their list, and posting one.
import { requestJson, requestWithRetry } from '../api.js';
import { city } from '../city.js';
import { openFormDialog } from '../forms.js';
import { formatDay, formatMoney, formatTime, localDate, UserError } from '../i18n.js';
import { polledByKey } from '../polling.js';
import { html, nothing } from '../render.js';
import { partyLabel } from './parties.js';
import { texts } from './texts.js';

/** @typedef {import('./parties.js').PartyName} PartyName */

/** @type {(path: string) => import('../polling.js').Polled<import('../../types.js').AdjustmentList>} */
const adjustmentsOf = polledByKey(path => requestJson('GET', `${path}/adjustments`), 60);

/**
 * Asks for the parties, the amount and the reason, and then shows them for confirmation.
 * @param {string} path
 * @param {string[]} parties
 * @param {() => Promise<unknown>} reload
 * @param {PartyName} [partyName]
 */
function openAdjustment(path, parties, reload, partyName) {
  const label = (/** @type {string} */ party) => partyLabel(party, partyName);
  /** @type {(name: string, text: string) => import('../forms.js').Field} */
  const partyField = (name, text) => ({
    name,
    label: text,
    kind: 'choice',
    // A party's name may still be loading.
    get options() {
      return ['', ...parties].map(party => /** @type {const} */ ([party, party ? label(party) : texts.choose]));
    },
  });
  openFormDialog({
    title: texts.adjust,
    text: () => html`<p class="soft">${texts.adjustMeans}</p>`,
    fields: [
      partyField('from', texts.payer),
      partyField('to', texts.payee),
      { name: 'amount', label: texts.amount, kind: 'money', min: 1 },
      { name: 'reason', label: texts.reason, hint: texts.reasonHint, kind: 'long', max: 200 },
    ],
    button: texts.next,
    async run({ from = '', to = '', amount: minorUnits, reason }) {
      if (from === to) throw new UserError(texts.samePartyTwice);
      const amount = { amount: Number(minorUnits), currency: city.currency };
      openFormDialog({
        title: texts.adjust,
        text: () => html`<p><b>${texts.pays(label(from), label(to))}</b><small>${reason}</small></p>`,
        button: texts.postSum(formatMoney(amount)),
        successText: texts.adjusted,
        run: () => requestWithRetry('POST', `${path}/adjustments`, { from, to, amount, reason }).finally(reload),
      });
    },
  });
}

/**
 * Renders the card with the adjustments and the button that posts one; nothing while none can be posted. It is for
 * operators only. The page must have called `startPolling`, and must render `dialogView`.
 * @param {string} path of the order, booking or pickup; `/adjustments` is below it
 * @param {() => Promise<unknown>} changed reloads what an adjustment changes
 * @param {PartyName} [partyName]
 */
export function adjustmentsCard(path, changed, partyName) {
  const source = adjustmentsOf(path);
  const { parties = [], items = [] } = source.value ?? {};
  const reload = () => Promise.all([source.reload(), changed()]);
  return parties.length || items.length
    ? html`<section class="card">
        <div class="title">
          <h2>${texts.adjustments}</h2>
          ${
            parties.length
              ? html`<button @click=${() => openAdjustment(path, parties, reload, partyName)}>${texts.adjust}</button>`
              : nothing
          }
        </div>
        ${
          items.length
            ? html`<ul class="list">
                ${items.map(
                  ({ from, to, amount, reason, postedAt }) =>
                    html`<li>
                      <span class="grow"
                        ><b>${texts.pays(partyLabel(from, partyName), partyLabel(to, partyName))}</b
                        ><small>${formatDay(localDate(postedAt))} ${formatTime(postedAt)} · ${reason}</small></span
                      ><b>${formatMoney(amount)}</b>
                    </li>`,
                )}
              </ul>`
            : nothing
        }
      </section>`
    : nothing;
}
