/// The accounts and transfers of all ledgers. Each ledger is read by itself, so that an unavailable service does not
/// hide the others.
import { fetchAll, pagesOf } from '../../shared/lists.js';
import { polled, polledByKey } from '../../shared/polling.js';
import { LEDGERS } from './ledgers.js';

/** @typedef {import('./ledgers.js').Ledger} Ledger */
/** @typedef {import('../../shared/statement/types.js').Account & {ledger: Ledger}} LedgerAccount */
/** @typedef {import('../../shared/statement/types.js').Transfer & {ledger: Ledger}} LedgerTransfer */
/**
 * @template T
 * @typedef {{rows: T[] | null, isComplete: boolean, error: unknown, reload: () => Promise<unknown>}} Joined `rows` is
 *   null until every ledger has responded or failed
 */

const SECONDS = 30;
const API_PAGE = 200;

/**
 * @template T
 * @param {import('../../shared/polling.js').Polled<T[]>[]} sources
 * @returns {Joined<T>}
 */
export const joined = sources => ({
  rows:
    sources.every(({ value, error }) => value || error) && sources.some(({ value }) => value)
      ? sources.flatMap(({ value }) => value ?? [])
      : null,
  isComplete: sources.every(({ value }) => value),
  error: sources.find(({ error }) => error)?.error,
  reload: () => Promise.all(sources.map(source => source.reload())),
});

const ACCOUNTS = LEDGERS.map(ledger =>
  polled(async () => (await fetchAll(ledger.accounts)).map(account => ({ ...account, ledger })), SECONDS),
);

/** @returns {Joined<LedgerAccount>} the accounts that have a balance or hold cash */
export const allAccounts = () => joined(ACCOUNTS.map(source => source()));

/** What a fleet records for its couriers is not the city's money. */
const isWithCity = (/** @type {{settlesWith?: string}} */ transfer) => !transfer.settlesWith;

const TRANSFERS = LEDGERS.map(ledger =>
  polledByKey(async key => {
    const [count, kind] = JSON.parse(key);
    const filter = kind ? `kind=${encodeURIComponent(kind)}` : '';
    /** @type {import('../../shared/statement/types.js').Transfer[]} */
    const items = [];
    for await (const page of pagesOf(`${ledger.transfers}?${filter}`, Math.min(count, API_PAGE)))
      if (items.push(...page.items.filter(isWithCity)) >= count) break;
    return items.map(transfer => ({ ...transfer, ledger }));
  }, SECONDS),
);

/**
 * @param {number} count
 * @param {string} [kind] empty for all kinds
 * @returns {Joined<LedgerTransfer>} the newest transfers of all ledgers, newest first
 */
export function newestTransfers(count, kind = '') {
  const all = joined(TRANSFERS.map(source => source(JSON.stringify([count, kind]))));
  return {
    ...all,
    rows: all.rows && all.rows.sort((a, b) => Date.parse(b.recordedAt) - Date.parse(a.recordedAt)).slice(0, count),
  };
}
