/// The refunds that wait for the operator: buyers' requests, failed refunds, and cash that has not been paid back.
import { html, nothing } from '../shared/render.js';
import { cashRefundsCard } from '../shared/statement/cash-refunds.js';
import { stuckItems, stuckList } from './stuck.js';

export function refundsPage() {
  const requests = stuckItems().filter(item => item.group === 'money' && !item.key.startsWith('cash_refund'));
  const cash = cashRefundsCard(async () => {});
  return html`<main>${requests.length || cash === nothing ? stuckList(requests) : nothing}${cash}</main>`;
}
