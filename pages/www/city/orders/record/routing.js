/// Why an order went to its store, or to none: the stores that were compared.
import { inMiles } from '../../../shared/miles.js';
import { cachedResource } from '../../../shared/polling.js';
import { sentences } from '../../../shared/i18n.js';
import { html, nothing } from '../../../shared/render.js';
import { relevant, verdict } from '../../../shared/store-choice/store-choice.js';
import { texts as choiceTexts } from '../../../shared/store-choice/texts.js';
import { dataTable, formatCount, noValue } from '../../../shared/table/table.js';
import { recordLink, storeNameOf } from '../../lists.js';
import { texts as listTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Routing['attempts'][number]['candidates'][number]} Candidate */

const ROUTING_MS = 5000;
const DECIDED_MS = 600_000;

/**
 * A column of minutes and seconds. Rounded minutes would not add up to the total.
 * @param {string} label
 * @param {'preparationSeconds' | 'courierSeconds' | 'travelSeconds' | 'promiseSeconds'} field
 */
const timeColumn = (label, field) => ({
  label,
  isNumber: true,
  cell: (/** @type {Candidate} */ { [field]: seconds }) =>
    seconds === undefined ? noValue : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`,
});

/** @param {Candidate} candidate */
function distance({ roadMetres, distanceMetres }) {
  const metres = roadMetres ?? distanceMetres;
  return metres === undefined ? noValue : (inMiles(metres) ?? `${formatCount(metres)} m`);
}

/** @param {import('../../../types.js').Order} order */
export function routingCard({ orderId, number, endedAt, onlyStoreId, fulfilment }) {
  /** @type {import('../../../types.js').Routing | undefined} */
  const routing = cachedResource(`/v1/orders/${orderId}/routing`, number || endedAt ? DECIDED_MS : ROUTING_MS);
  const rows = relevant(
    routing?.failure?.candidates ?? routing?.attempts[routing.attempts.length - 1]?.candidates ?? [],
  );
  if (!rows.length) return nothing;
  const title = routing?.failure ? texts.whyNoStore : choiceTexts.why;
  return dataTable({
    label: title,
    title,
    aside: html`<small>${sentences(onlyStoreId ? choiceTexts.named : choiceTexts.rule, texts.timesMean)}</small>`,
    isPlain: true,
    rows,
    key: row => row.storeId,
    href: row => recordLink('stores', row.storeId),
    rowClass: row => (row.verdict === 'offered' ? 'picked' : ''),
    columns: [
      {
        label: listTexts.store,
        cell: row => html`<span class="cut short">${storeNameOf({ ...row, storeName: row.name })}</span>`,
      },
      { label: texts.distance, isNumber: true, cell: distance },
      timeColumn(texts.packing, 'preparationSeconds'),
      ...(fulfilment === 'pickup'
        ? []
        : [timeColumn(texts.courierThere, 'courierSeconds'), timeColumn(texts.ride, 'travelSeconds')]),
      timeColumn(texts.totalTime, 'promiseSeconds'),
      { label: texts.result, cell: row => verdict(row, rows) },
    ],
  });
}
