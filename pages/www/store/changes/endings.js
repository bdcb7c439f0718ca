/// The lines on the board's cards that say why an order has failed, and what the store gets for it.
import { addDays, formatMoney, localDate } from '../../shared/i18n.js';
import { reasonText } from '../../shared/notices/orders.js';
import { cachedResource } from '../../shared/polling.js';
import { html, nothing } from '../../shared/render.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @param {string} [code] */
export const reasonLine = code => (reasonText(code) ? html`<p>${reasonText(code)}</p>` : nothing);

/** @param {import('../../shared/statement/types.js').Statement['lines'][number]} [line] */
function earningsText(line) {
  const amount = line ? (line.earned?.amount ?? 0) + (line.amounts.payment_lost ?? 0) : 0;
  if (!line?.earned || !amount) return texts.earnsNothing;
  return (amount > 0 ? texts.earns : texts.costs)(formatMoney({ ...line.earned, amount: Math.abs(amount) }));
}

/** @param {import('../../types.js').Offer} offer one that the store had accepted */
export function endingLines({ orderId }) {
  /** @type {import('../../types.js').Order | undefined} */
  const order = cachedResource(`/v1/orders/${orderId}`);
  if (!order?.endedAt) return nothing;
  const party = `store:${storeState.id}`;
  const day = localDate(order.endedAt);
  /** @type {import('../../shared/statement/types.js').Statement | undefined} */
  const statement = cachedResource(
    `/v1/accounts/${party}/statement?from=${addDays(day, -1)}&to=${addDays(day, 7)}&orderId=${orderId}`,
    15_000,
  );
  return html`${reasonLine(order.reason)}${statement ? html`<p>${earningsText(statement.lines[0])}</p>` : nothing}`;
}
