/// Who owes whom, in all ledgers, and the internal accounts.
import { city } from '../../../shared/city.js';
import { formatMoney, sentences } from '../../../shared/i18n.js';
import { html, nothing } from '../../../shared/render.js';
import { nameOf } from '../../../shared/statement/parts.js';
import { today } from '../../../shared/statement/range.js';
import { dataTable, noValue, totalsCard } from '../../../shared/table/table.js';
import { viewLink } from '../../../shared/url-state.js';
import { overviewOf } from '../../lists.js';
import { isInternal, kindOf, statementLink } from '../ledgers.js';
import { partyName } from '../party-names.js';
import { recordButtons } from '../record.js';
import { allAccounts } from '../sources.js';
import { texts as accountTexts } from '../texts.js';
import { billsCard } from './bills-card.js';
import { texts } from './texts.js';
import { recentCard, reloadMoney } from './transfers.js';

/** @typedef {import('../sources.js').LedgerAccount} LedgerAccount */
/** @typedef {import('../../../shared/table/table.js').Column<LedgerAccount>} Column */

const GROUPS = ['store', 'fleet', 'courier', 'facility', 'crew', 'platform', 'resident'];

/**
 * The three amounts of an account, in minor units.
 * @satisfies {Record<string, (account: LedgerAccount) => number>}
 */
const AMOUNTS = {
  cash: account => account.cashHeld?.amount ?? 0,
  owes: account => Math.max(0, -account.payable.amount),
  owed: account => Math.max(0, account.payable.amount),
};

/** @param {number} amount */
const money = amount => formatMoney({ amount, currency: city.currency });

/**
 * @param {LedgerAccount[]} accounts
 * @param {keyof typeof AMOUNTS} name
 */
const sumOf = (accounts, name) => accounts.reduce((sum, account) => sum + AMOUNTS[name](account), 0);

/**
 * @param {string} fleet
 * @returns {LedgerAccount[]} the unsettled accounts of the fleet's couriers
 */
export const couriersOf = fleet =>
  kindOf(fleet) === 'fleet' ? (allAccounts().rows ?? []).filter(account => account.settlesWith === fleet) : [];

/**
 * The parties that settle with the city. A fleet's cash includes that of its couriers, so they are left out. A settled
 * fleet is listed while its couriers are not, because its page leads to them.
 * @param {LedgerAccount[]} accounts
 * @returns {LedgerAccount[]}
 */
function partiesIn(accounts) {
  const parties = new Map(
    accounts
      .filter(({ party, settlesWith }) => !isInternal(party) && settlesWith === 'city')
      .map(each => [each.party, each]),
  );
  for (const { settlesWith: party, ledger, balance } of accounts) {
    const none = { ...balance, amount: 0 };
    if (party !== 'city' && !parties.has(party))
      parties.set(party, { party, ledger, settlesWith: 'city', balance: none, payable: none });
  }
  return [...parties.values()];
}

/**
 * @param {keyof typeof AMOUNTS} name
 * @param {string} label
 * @returns {Column}
 */
function amountColumn(name, label) {
  const total = (/** @type {LedgerAccount[]} */ accounts) =>
    sumOf(accounts, name) ? money(sumOf(accounts, name)) : noValue;
  return { name, label, isNumber: true, sortBy: AMOUNTS[name], cell: account => total([account]), total };
}

/** @type {Column} */
const ACTIONS = {
  label: texts.action,
  isNumber: true,
  isLabelHidden: true,
  cell: account => recordButtons(account, account.ledger, reloadMoney, 'plain'),
};

/** @param {LedgerAccount[] | null} parties null while a ledger is missing, because a partial sum would mislead */
function totals(parties) {
  const day = overviewOf(today()).value?.money;
  /** @type {(name: keyof typeof AMOUNTS, label: string) => Parameters<typeof totalsCard>[0][number]} */
  const figure = (name, label) => ({
    label,
    value: parties && money(sumOf(parties, name)),
    note: parties && texts.accounts(parties.filter(AMOUNTS[name]).length),
    href: viewLink({ view: 'accounts', due: name, sort: `-${name}`, open: GROUPS.join('.') }, {}),
    isBanner: name === 'owed',
  });
  return totalsCard([
    figure('owed', texts.toPay),
    figure('owes', texts.toCollect),
    figure('cash', texts.cash),
    {
      label: texts.charged,
      value: day && formatMoney(day.paid),
      note: day && texts.refunded(formatMoney(day.refunded)),
      href: '?view=orders',
    },
  ]);
}

/** @param {LedgerAccount} account */
function nameCell({ party }) {
  const { length } = couriersOf(party);
  return html`${partyName(party)}${length ? html`<small>${texts.couriers(length)}</small>` : nothing}`;
}

export function balances() {
  const source = allAccounts();
  const parties = source.rows && partiesIn(source.rows);
  return html`${totals(source.isComplete ? parties : null)}
    <div class="money-columns">
      ${dataTable({
        label: accountTexts.title,
        title: accountTexts.title,
        source,
        rows: parties,
        key: account => account.party,
        href: ({ party, ledger }) => statementLink(party, ledger),
        search: {
          label: texts.search,
          text: account => [account, ...couriersOf(account.party)].map(each => partyName(each.party)).join(' '),
        },
        filters: [
          {
            name: 'due',
            label: texts.anyBalance,
            options: [
              ['owed', texts.isOwed],
              ['owes', texts.owes],
              ['cash', texts.holdsCash],
            ],
            test: (account, name) => Object.entries(AMOUNTS).some(([each, amount]) => each === name && amount(account)),
          },
        ],
        sort: '-owed',
        groups: {
          of: ({ party }) => (GROUPS.includes(kindOf(party)) ? kindOf(party) : 'other'),
          label: kind => nameOf(accountTexts.groups, kind),
          order: GROUPS,
        },
        columns: [
          {
            name: 'name',
            label: texts.account,
            cell: nameCell,
            sortBy: ({ party }) => partyName(party),
            total: () => texts.total,
          },
          amountColumn('cash', texts.holdsCash),
          amountColumn('owes', texts.owes),
          amountColumn('owed', texts.isOwed),
          ACTIONS,
        ],
        empty: { icon: 'check', text: accountTexts.settled, hint: accountTexts.settledYet },
      })}
      <div class="stack">
        ${recentCard()}${billsCard()}<small>${sentences(accountTexts.means, texts.fleetNote)}</small>
      </div>
    </div>`;
}

export function internalAccounts() {
  const source = allAccounts();
  return html`${dataTable({
      label: accountTexts.internal,
      source,
      rows: source.rows?.filter(account => isInternal(account.party)),
      key: ({ party, ledger }) => `${ledger.name} ${party}`,
      href: ({ party, ledger }) => statementLink(party, ledger),
      columns: [
        { label: texts.account, cell: account => partyName(account.party) },
        { label: texts.ledger, cell: account => texts.ledgers[account.ledger.name] },
        { label: texts.balance, isNumber: true, cell: account => formatMoney(account.balance) },
        ACTIONS,
      ],
      empty: { icon: 'check', text: texts.noInternal },
    })}<small>${texts.internalMeans}</small>`;
}
