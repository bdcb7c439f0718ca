/// One party's statement for a range of days: totals, the next payout, lines, transfers and the CSV file.
import { requestJson } from '../api.js';
import { isRunning, runAction } from '../forms.js';
import { lazyView, queueImport } from '../lazy.js';
import { html, icon, nothing } from '../render.js';
import { polledByKey } from '../polling.js';
import { formatDay, formatMoney } from '../i18n.js';
import { pageOf } from '../lists.js';
import { linesPart, statementOf } from './lines.js';
import { pagedBy } from './paged.js';
import { amountRows, billRow, card, dayAndTime, figure, loadingNote, nameOf } from './parts.js';
import { daysCard } from './plot.js';
import { daysIn, isValidRange, MOST_DAYS, rangePicker } from './range.js';
import { texts } from './texts.js';

/** @typedef {import('./types.js').Account} Account */
/** @typedef {import('./types.js').Statement} Statement */
/** @typedef {import('./types.js').Transfer} Transfer */
/**
 * @typedef {object} Options
 * @property {string} account the account's path; `/statement` and `/statement-export` are below it
 * @property {string} transfers the path of the party's transfers, with a query
 * @property {() => string | Promise<string>} name the party's name, for its files
 * @property {(party: string) => Promise<string>} [findName] names the other party of a transfer
 * @property {Partial<typeof texts>} [texts] replace the general texts
 * @property {(totals: import('./types.js').Sums) => number} [headline] the amount of the second figure and of the
 *   chart; by default all that was earned
 * @property {(line: import('./types.js').Line) => import('./lines.js').Description} [describe]
 * @property {(account: Account | null) => unknown} [above] shown before the statement
 * @property {() => unknown} [below] shown after it
 * @property {(transfer: Transfer) => unknown} [transferAction] a button for a transfer that is not reversed
 */

/** @type {(path: string) => import('../polling.js').Polled<Account>} */
export const accountOf = polledByKey(path => requestJson('GET', path), 30);

const tax = lazyView(
  () => import('./tax/tax.js'),
  () => /** @type {unknown} */ (nothing),
);

const transferLists = pagedBy((/** @type {Transfer} */ transfer) => transfer.transferId);

/**
 * @param {Account} account
 * @returns {[string, string]} the label and amount of what is due, in either direction
 */
export const amountDue = ({ payable }) => [
  payable.amount < 0 ? texts.owed : texts.nextPayout,
  formatMoney({ ...payable, amount: Math.abs(payable.amount) }),
];

/**
 * Renders the statement's totals. For any range of days, the rows sum to the next payout.
 * @param {Account} account
 * @param {Statement} statement
 */
function billCard(account, { from, to, currency, opening, closing, totals }) {
  const since = account.balance.amount - closing.amount;
  return card(
    texts.bill,
    html`<dl class="bill">
        ${opening.amount ? billRow(texts.opening(formatDay(from)), formatMoney(opening)) : nothing}
        ${amountRows(totals.amounts, currency)}
        ${since ? billRow(texts.since(formatDay(to)), formatMoney({ amount: since, currency })) : nothing}
        ${account.cashHeld?.amount ? billRow(texts.cashApart, formatMoney(account.cashHeld)) : nothing}
        ${account.withheld ? billRow(texts.withheld, formatMoney({ amount: -account.withheld.amount, currency })) : nothing}
        ${billRow(...amountDue(account), 'sum')}
      </dl>
      ${
        totals.courierPay
          ? html`<dl class="bill soft">${billRow(texts.fleetPay, formatMoney(totals.courierPay))}</dl>`
          : nothing
      }`,
  );
}

/**
 * @param {Transfer} transfer
 * @param {unknown} title
 * @param {unknown} [action]
 * @param {string} [note]
 */
export const transferRow = (
  { recordedAt, reference, inCash, amount, reversedAt, reversalReason = '' },
  title,
  action = nothing,
  note = '',
) =>
  html` <li>
    <span class="grow"
      ><b>${title}</b
      ><small>${[note, dayAndTime(recordedAt), inCash && texts.inCash, reference].filter(Boolean).join(' · ')}</small>
      ${
        reversedAt
          ? html`<small class="hot">${texts.reversed(dayAndTime(reversedAt), reversalReason)}</small>`
          : nothing
      }</span
    >
    <b>${reversedAt ? html`<s>${formatMoney(amount)}</s>` : formatMoney(amount)}</b>${reversedAt ? nothing : action}
  </li>`;

/**
 * @param {import('./paged.js').Paged<Transfer>} list
 * @param {(transfer: Transfer) => unknown} action
 */
const transfersCard = ({ source, items, more }, action) =>
  card(
    texts.transfers,
    html`${loadingNote(source)}
    ${source.value && !items.length ? html`<p class="soft">${texts.noTransfers}</p>` : nothing}
    ${
      items.length
        ? html`<ul class="list tasks">
            ${items.map(transfer => transferRow(transfer, nameOf(texts.kinds, transfer.kind), action(transfer)))}
          </ul>`
        : nothing
    }${more}`,
  );

/**
 * Creates a statement view. The page must have called `startPolling`.
 * @param {Options} options
 * @returns {(() => import('../render.js').Template) & {reload: () => Promise<unknown>}} a function that renders the
 *     page's `main`
 */
export function statementView({
  account: path,
  transfers: transfersPath,
  name,
  findName,
  texts: customTexts,
  headline = totals => totals.earned.amount,
  describe = () => ({}),
  above = () => nothing,
  below = () => nothing,
  transferAction = () => nothing,
}) {
  const labels = { ...texts, ...customTexts };
  const picker = rangePicker();
  const transfers = () => transferLists(pageOf(transfersPath, 5));

  /**
   * @param {Account} account
   * @param {Statement} statement
   */
  function figures(account, { totals, currency }) {
    const sum = (/** @type {number} */ amount) => formatMoney({ amount, currency });
    const { source, items } = transfers();
    const payout = items.find(transfer => transfer.kind === 'payout' && !transfer.reversedAt);
    // A carrier bears a refund by compensating the store.
    const { refund = 0, delivery_refund: deliveryRefund = 0, compensation = 0 } = totals.amounts;
    const refunded = 0 - refund - deliveryRefund - Math.min(compensation, 0);
    return html`<div class="figures">
      ${figure(
        ...amountDue(account),
        payout
          ? texts.lastPayout(formatDay(payout.day), formatMoney(payout.amount))
          : source.value && !source.value.nextCursor
            ? texts.noPayout
            : '',
        'banner',
      )}
      ${figure(labels.headline, sum(headline(totals)))}
      ${figure(
        labels.count,
        String(totals.orders),
        totals.orders ? labels.average(sum(Math.round(headline(totals) / totals.orders))) : '',
      )}
      ${
        account.cashHeld?.amount
          ? figure(texts.cashHeld, formatMoney(account.cashHeld), '', 'warn')
          : figure(texts.refunds, sum(refunded), texts.refundCount(totals.refunds))
      }
    </div>`;
  }

  /** @param {import('./range.js').Range} range */
  function content(range) {
    const source = accountOf(path);
    const list = statementOf(path, range);
    // The first figure names the last payout, so it needs the transfers too.
    const sources = [source, list.source, transfers().source];
    if (sources.some(each => !each.value) && !sources.some(each => each.error))
      return html`${loadingNote(...sources)}
        <div class="awaited" aria-busy="true"></div>`;
    const account = source.value;
    /** @type {Statement | null} */
    const statement = list.source.value;
    return html`${loadingNote(source, list.source)}${
      account && statement
        ? html`${figures(account, statement)}
            <div class="halves flip">
              <div class="stack">
                ${billCard(account, statement)}${statement.taxes?.length ? tax(m => m.taxCard(statement)) : nothing}${transfersCard(transfers(), transferAction)}
              </div>
              <div class="stack">
                ${daysIn(range) > 1 && statement.days.length ? daysCard(statement, headline) : nothing}${card(
                  labels.lines,
                  linesPart(list, describe, labels),
                )}
              </div>
            </div>`
        : nothing
    }`;
  }

  /**
   * @param {'downloadStatement' | 'downloadCodes'} action
   * @param {string} label
   * @param {string} look
   */
  function fileButton(action, label, look) {
    const range = picker.range();
    const save = async () =>
      (await queueImport(() => import('./file/statement-file.js')))[action]({
        path,
        range,
        name: await name(),
        findName,
      });
    return html`<button
      class=${look}
      ?disabled=${!isValidRange(range) || isRunning('csv')}
      @click=${() => runAction('csv', save)}
    >
      ${label}
    </button>`;
  }

  function page() {
    const range = picker.range();
    return html`<main>
      ${above(accountOf(path).value)}
      <div class="row wrap statement-tools">
        ${picker.part()}
        <div class="row wrap push">
          ${fileButton('downloadStatement', texts.download, '')}${fileButton('downloadCodes', texts.downloadCodes, 'plain')}
        </div>
      </div>
      ${
        isValidRange(range)
          ? content(range)
          : html`<p class="wrong" role="alert">${icon('warn')}${texts.wrongRange(MOST_DAYS)}</p>`
      }
      ${below()}
    </main>`;
  }

  const reload = () =>
    Promise.all([
      accountOf(path).reload(),
      transfers().reload(),
      isValidRange(picker.range()) && statementOf(path, picker.range()).reload(),
    ]);
  return Object.assign(page, { reload });
}
