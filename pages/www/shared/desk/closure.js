/// Asks staff before an edit cancels bookings.
import { ApiError, requestJson } from '../api.js';
import { closeFormDialog, openFormDialog } from '../forms.js';
import { html, nothing } from '../render.js';
import { UserError, formatDay, formatTime, localDate, commonTexts } from '../i18n.js';

/** @typedef {import('../../types.js').Booking} Booking */

/**
 * @typedef {{
 *   texts: typeof import('./zh.js').default['closure'],
 *   label: (booking: Booking) => string,
 *   remedy?: (booking: Booking, done: () => Promise<void>) => unknown,
 * }} Wording `remedy` offers a way to keep a booking, and calls `done` after it was taken
 */

/** @param {unknown} failure */
const isAffecting = failure => failure instanceof ApiError && failure.code === 'bookings_affected';

/**
 * Reads the bookings and the numbers that a refused edit names.
 * @param {unknown} failure
 */
async function readAffected(failure) {
  const fields = /** @type {{code: string, message?: string}[]} */ (/** @type {ApiError} */ (failure).fields);
  const values = (/** @type {string} */ code) => fields.filter(each => each.code === code).map(each => each.message);
  /** @type {Booking[]} */
  const listed = await Promise.all(values('booking').map(id => requestJson('GET', `/v1/bookings/${id}`)));
  return { listed, bookings: Number(values('bookings_now')[0]), waiting: Number(values('waiting_now')[0]) };
}

/** @type {(booking: Booking, label: Wording['label'], remedy: unknown) => unknown} */
const bookingRow = (booking, label, remedy) =>
  html`<li class="wrap">
    <span class="grow"
      ><b>${formatDay(localDate(booking.start))} ${formatTime(booking.start)}</b
      ><small>${[label(booking), booking.residentName, booking.sign].filter(Boolean).join(' · ')}</small></span
    >${remedy}
  </li>`;

/**
 * Saves an edit. If it would end bookings or waiting list entries, shows them and saves only once staff agree.
 * The page must render `dialogView`.
 * @param {(cancelsAtMost: number) => Promise<unknown>} save
 * @param {Wording} wording
 */
export async function saveOrList(save, wording) {
  try {
    await save(0);
  } catch (failure) {
    if (!isAffecting(failure)) throw failure;
    ask(save, await readAffected(failure), wording);
  }
}

/**
 * @param {(cancelsAtMost: number) => Promise<unknown>} save
 * @param {Awaited<ReturnType<typeof readAffected>>} affected
 * @param {Wording} wording
 */
function ask(save, affected, { texts, label, remedy }) {
  // Saves the edit if it no longer ends anything, and otherwise lists what is left.
  const tryAgain = () =>
    save(0).then(closeFormDialog, async failure => {
      if (!isAffecting(failure)) throw failure;
      Object.assign(affected, await readAffected(failure));
    });
  openFormDialog({
    title: texts.title,
    button: texts.confirm,
    isDestructive: true,
    successText: commonTexts.saved,
    text: () =>
      html`<p>${texts.affects(affected.bookings, affected.waiting)}</p>
        ${
          affected.listed.length
            ? html`<ul class="list">
                ${affected.listed.map(booking => bookingRow(booking, label, remedy?.(booking, tryAgain) ?? nothing))}
              </ul>`
            : nothing
        }
        <p class="soft">${texts.isFree}</p>`,
    async run() {
      try {
        await save(affected.bookings + affected.waiting);
      } catch (failure) {
        if (!isAffecting(failure)) throw failure;
        Object.assign(affected, await readAffected(failure));
        throw new UserError(texts.hasGrown);
      }
    },
  });
}
