/// The refunds that wait for the operator: buyers' requests, failed refunds, and cash that has not been paid back.
import { html } from '../shared/render.js';
import { cashRefundsCard } from '../shared/statement/cash-refunds.js';
import { stuckItems, stuckList } from './stuck.js';

export const refundsPage = () =>
  html`<main>
    ${stuckList(stuckItems().filter(item => item.group === 'money' && !item.key.startsWith('cash_refund')))}
    ${cashRefundsCard(async () => {})}
  </main>`;
