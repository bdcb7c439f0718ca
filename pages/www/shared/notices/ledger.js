/// Finds new refunds, compensations and adjustments in a statement. The party that bears them gets no event.
import { now, requestJson } from '../api.js';
import { addDays, formatMoney, localDate } from '../i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../statement/types.js').Statement} Statement */
/** @typedef {import('../statement/types.js').Line} Line */
/** @typedef {{id: string, code: string, line: Line, money: string}} Posting `money` is a sentence with its amount */
/** @typedef {{day: string, seen: Record<string, number>, totals?: string}} Position the amounts seen on the last day */

const MAX_DAYS = 30;

/**
 * @param {string} account
 * @param {string[]} codes
 * @param {Position} before
 */
async function readDay(account, codes, before) {
  const { day } = before;
  const path = `${account}/statement?from=${day}&to=${day}`;
  /** @type {Statement} */
  const summary = await requestJson('GET', `${path}&limit=1`);
  const totals = codes.map(code => summary.totals.amounts[code] ?? 0).join();
  /** @type {Posting[]} */
  const found = [];
  // A busy day has many pages, so the lines are read only if a sum has changed.
  if (totals === (before.totals ?? codes.map(() => 0).join())) return { found, position: before };
  /** @type {Position['seen']} */
  const seen = {};
  let cursor = '';
  do {
    /** @type {Statement} */
    const page = await requestJson('GET', `${path}&limit=200${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    for (const line of /** @type {Line[]} */ (page.lines))
      for (const code of codes) {
        const key = `${line.orderId ?? line.reference} ${code}`;
        const amount = line.amounts[code] ?? 0;
        const change = amount - (before.seen[key] ?? 0);
        if (amount) seen[key] = amount;
        if (!change) continue;
        const sum = formatMoney({ amount: Math.abs(change), currency: page.currency });
        found.unshift({
          id: `${day} ${key} ${amount}`,
          code,
          line,
          money: (change > 0 ? texts.credited : texts.debited)(sum),
        });
      }
    cursor = page.nextCursor ?? '';
  } while (cursor);
  return { found, position: { day, seen, totals } };
}

/**
 * Returns the postings after a position, oldest first. Without a position, it only finds the current one.
 * @param {string} account
 * @param {string[]} codes
 * @param {Position} [before]
 */
export async function readPostings(account, codes, before) {
  const today = localDate(now());
  const oldest = addDays(today, -MAX_DAYS);
  let next = before && before.day >= oldest ? before : { day: before ? oldest : today, seen: {} };
  /** @type {Posting[]} */
  const all = [];
  for (;;) {
    const { found, position } = await readDay(account, codes, next);
    if (before) all.push(...found);
    if (position.day >= today) return { found: all, position };
    next = { day: addDays(position.day, 1), seen: {} };
  }
}
