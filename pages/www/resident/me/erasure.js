/// A resident's export and the effects of their erasure. The operator's record of a resident uses both too.
import { requestJson } from '../../shared/api.js';
import { formatEnd } from '../../shared/end-time.js';
import { formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, icon, nothing } from '../../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ErasurePreview} ErasurePreview */

/** @param {string} residentId */
export async function downloadExport(residentId) {
  const file = await requestJson('GET', `/v1/residents/${residentId}/export`, { timeoutMs: 60_000 });
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([JSON.stringify(file, null, 2)], { type: 'application/json' }));
  link.download = `${texts.fileName}-${localDate(file.madeAt)}.json`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** @param {string} time */
const dayAndTime = time => `${formatDay(localDate(time))} ${formatTime(time)}`;

/** @param {ErasurePreview} preview */
export const totalDebt = ({ debts, losses }) => ({
  amount: debts.reduce((sum, debt) => sum + debt.amount.amount, 0),
  currency: losses.total.currency,
});

/** @param {ErasurePreview['waitsFor']} waitsFor */
export const waitList = waitsFor =>
  html`<ul class="list">
    ${waitsFor.map(
      ({ what, until }) =>
        html`<li>
          <span class="grow"
            >${/** @type {Record<string, string>} */ (texts.waits)[what] ?? texts.waits.other}${
              until ? html`<small class="line">${texts.until(formatEnd(until))}</small>` : nothing
            }</span
          >
        </li>`,
    )}
  </ul>`;

/** @param {ErasurePreview['bookings'][number]} booking */
const bookingRow = booking =>
  html`<li>
    <span class="grow"
      >${nameOf(booking)}<small class="line"
        >${[
          dayAndTime(booking.start),
          booking.kept.amount ? texts.fee(formatMoney(booking.kept)) : texts.noFee,
          booking.refund.amount && texts.refunded(formatMoney(booking.refund)),
        ]
          .filter(Boolean)
          .join(' · ')}</small
      ></span
    >
  </li>`;

/** @param {ErasurePreview['losses']} losses */
const lossRows = losses =>
  /** @type {const} */ (['credit', 'cancellationFees', 'cashRefunds'])
    .filter(name => losses[name].amount)
    .map(
      name =>
        html`<div>
          <dt>${texts.losses[name]}</dt>
          <dd>${formatMoney(losses[name])}</dd>
        </div>`,
    );

/** @param {ErasurePreview} preview */
export function erasureEffects(preview) {
  const { waitsFor, bookings, losses, debts } = preview;
  return html`${
    losses.total.amount
      ? html`<section class="card warn">
          <h3>${texts.lost(formatMoney(losses.total))}</h3>
          <dl class="bill">${lossRows(losses)}</dl>
          ${losses.credit.amount || losses.cashRefunds.amount ? html`<p>${texts.useItFirst}</p>` : nothing}
        </section>`
      : html`<p class="note">${icon('check')}<span>${texts.nothingLost}</span></p>`
  }${
    bookings.length
      ? html`<h3>${texts.bookingsCancelled}</h3>
          <ul class="list">
            ${bookings.map(bookingRow)}
          </ul>`
      : nothing
  }${
    waitsFor.length
      ? html`<h3>${texts.eraseWaits}</h3>
          ${waitList(waitsFor)}
          <p class="soft">${texts.mayChange}</p>`
      : nothing
  }${
    debts.length
      ? html`<p class="note hot">${icon('warn')}<span>${texts.debtStays(formatMoney(totalDebt(preview)))}</span></p>`
      : nothing
  }`;
}
