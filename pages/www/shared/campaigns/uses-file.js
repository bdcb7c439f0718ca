/// Saves a campaign's orders for a bookkeeper: the API's export in the reader's language, with the customer's share.
import { sendRequest } from '../api.js';
import { titleOf } from '../coupons/terms.js';
import { download, toCsv } from '../csv.js';
import { digitsOf } from '../i18n.js';
import { fileName } from '../statement/file/sheet.js';
import { texts } from './texts.js';

/** @param {string} csv the API's export, in which every row ends with a line break */
function parse(csv) {
  /** @type {string[][]} */
  const rows = [];
  /** @type {string[]} */
  const row = [];
  for (const [, quoted, plain = '', end] of csv.matchAll(/(?:"((?:[^"]|"")*)"|([^,\r\n]*))(,|\r?\n)/g)) {
    row.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end !== ',') rows.push(row.splice(0));
  }
  const [header = [], ...uses] = rows;
  return uses.map(cells => Object.fromEntries(header.map((name, at) => [name, cells[at] ?? ''])));
}

/**
 * @param {Record<string, string>} use
 * @param {boolean} isVoucher a store's own coupon is already deducted from the goods
 * @returns {Record<string, string>}
 */
const translated = (use, isVoucher) => ({
  ...use,
  state: texts.orderStates[/** @type {'open'} */ (use.state)] ?? texts.orderStates.open,
  at_counter: use.at_counter === 'true' ? texts.yes : texts.no,
  customer_paid: (Number(use.goods) - (isVoucher ? Number(use.paid) : 0)).toFixed(digitsOf(use.currency ?? '')),
});

/** @param {import('../../types.js').Campaign} campaign */
export async function downloadUses(campaign) {
  const response = await sendRequest('GET', `/v1/campaigns/${campaign.campaignId}/uses-export`, {
    accept: 'text/csv, application/problem+json',
    timeoutMs: 120_000,
  });
  const uses = parse(await response.text()).map(use => translated(use, campaign.payer !== 'store'));
  const columns = Object.keys(texts.columns);
  download(
    fileName([titleOf(campaign)], { from: campaign.from, to: campaign.until }),
    toCsv([Object.values(texts.columns), ...uses.map(use => columns.map(name => use[name]))]),
  );
}
