/// One party's statement, with the buttons that settle its account. Operators and fleets share it.
import { viewLink } from '../../shared/url-state.js';
import { storeNameIn } from '../../shared/names.js';
import { html, icon, nothing } from '../../shared/render.js';
import { endedOrder, goodsList, goodsText } from '../../shared/statement/goods.js';
import { nameOf } from '../../shared/statement/parts.js';
import { statementView } from '../../shared/statement/statement.js';
import { formatMoney, commonTexts } from '../../shared/i18n.js';
import { isInternal, kindOf, ledgerOf, ORDERS, statementLink, viewer } from './ledgers.js';
import { findName, partyName } from './party-names.js';
import { recordButtons, reverseButton } from './record.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/statement/types.js').Account} Account */
/** @typedef {import('./record.js').Reload} Reload */

/** @type {Map<string, ReturnType<typeof statementView>>} */
const statements = new Map();

/**
 * @param {string} party
 * @param {import('./ledgers.js').Ledger} ledger
 */
export const partyLink = (party, ledger) => html`<a href=${statementLink(party, ledger)}>${partyName(party)}</a>`;

/** @param {Account} account */
const about = ({ party, settlesWith }) =>
  [
    !isInternal(party) && nameOf(texts.parties, kindOf(party)),
    settlesWith !== 'city' && !viewer.fleet && texts.settlesWith(partyName(settlesWith)),
  ]
    .filter(Boolean)
    .join(' · ');

/**
 * A list item for the account of a fleet's courier.
 * @param {Account} account
 * @param {Reload} reload
 */
export function courierRow(account, reload) {
  const { party, payable, cashHeld } = account;
  const due = formatMoney({ ...payable, amount: Math.abs(payable.amount) });
  return html`<li>
    <span class="grow"><b>${partyLink(party, ORDERS)}</b></span>
    <span class="n"
      >${payable.amount ? html`<b class="line">${(payable.amount > 0 ? texts.isOwed : texts.owes)(due)}</b>` : nothing}
      ${cashHeld?.amount ? html`<b class="line hot">${texts.holds(formatMoney(cashHeld))}</b>` : nothing}</span
    >
    <div class="row wrap">${recordButtons(account, ORDERS, reload)}</div>
  </li>`;
}

/**
 * @param {import('../../shared/statement/types.js').Line} line
 * @param {string} party
 * @returns {import('../../shared/statement/lines.js').Description}
 */
function describe(line, party) {
  const { orderId } = line;
  const note = [storeNameIn(line), line.courier && partyName(line.courier)].filter(Boolean).join(' · ');
  // The cash that a courier collected is no cost of the delivery.
  const amount = ['fleet', 'courier'].includes(kindOf(party)) ? line.earned?.amount : undefined;
  // The order is not loaded for a fleet, which has no access to orders.
  const order = orderId && !viewer.fleet ? endedOrder(orderId) : undefined;
  if (!order) return { note, amount };
  const link = viewLink({ view: 'orders', id: order.orderId }, {});
  return {
    title: goodsText(order),
    note,
    amount,
    details: () => html`${goodsList(order)}<a href=${link}>${texts.openOrder}</a>`,
  };
}

/**
 * @param {string} party
 * @param {Reload} reload reloads the lists that a transfer changes
 * @param {{below?: () => unknown, note?: string}} [more] `note` names the ledger of an internal account
 */
export function partyPage(party, reload, { below, note = '' } = {}) {
  const ledger = ledgerOf(party);
  const name = encodeURIComponent(party).replace('%3A', ':');
  const path = `${ledger.accounts}/${name}`;
  /** @returns {Promise<unknown>} */
  const changed = () => Promise.all([statement.reload(), reload()]);
  /** @type {ReturnType<typeof statementView>} */
  const statement =
    statements.get(path) ??
    statementView({
      account: path,
      transfers: `${ledger.transfers}?party=${name}`,
      name: async () => [await findName(party), note].filter(Boolean).join(' · '),
      findName,
      describe: line => describe(line, party),
      below,
      transferAction: transfer => reverseButton(transfer, ledger, changed),
      above: account =>
        html`<div class="row wrap">
          <a class="button plain square" href=${viewLink({ party: '', kind: '' })} aria-label=${commonTexts.back}
            >${icon('back')}</a
          >
          <h2 class="grow">${partyName(party)}<small>${note || (account && about(account))}</small></h2>
          ${account ? recordButtons(account, ledger, changed) : nothing}
        </div>`,
    });
  statements.set(path, statement);
  return statement();
}
