// The printable receipt of a completed order, booking or pickup: `?order=`, `?booking=` or `?pickup=`.
// It is built from the current records and is not stored, because refunds can come weeks after the sale.
import { ApiError } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { html, icon, nothing } from '../../shared/render.js';
import { formatMoney } from '../../shared/i18n.js';
import { openPage } from '../shared/frame.js';
import { cachedGet, loadErrorOf, refresh, withData } from '../shared/cache.js';
import { bookingReceipt } from './booking.js';
import { orderReceipt } from './order.js';
import { joined, sum } from './parts.js';
import { pickupReceipt } from './pickup.js';
import { withFeeTaxes } from './taxes.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/render.js').Template} Template */
/** @typedef {import('./parts.js').Receipt} Receipt */

/** The polling interval while a payment or refund is open, in ms. */
const POLL_MS = 5000;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** @param {Receipt} receipt */
function paper({ currency, seller, facts, rows, payments, refunds, unpaid, taxes = [], notes = [], isSettling }) {
  if (isSettling || refunds.some(refund => refund.isPending))
    timer ??= setTimeout(() => {
      timer = undefined;
      if (!document.hidden) refresh(id);
    }, POLL_MS);
  const money = (/** @type {number} */ amount) =>
    (amount < 0 ? '−' : '') + formatMoney({ amount: Math.abs(amount), currency });
  const row = (/** @type {import('./parts.js').Row} */ { label, note, amount }) =>
    html`<div>
      <dt>${label}${note ? html`<small>${note}</small>` : nothing}</dt>
      <dd>${money(amount)}</dd>
    </div>`;
  const sumRow = (/** @type {string} */ label, /** @type {number} */ amount) =>
    html`<div class="sum">
      <dt><b>${label}</b></dt>
      <dd><b>${money(amount)}</b></dd>
    </div>`;
  const { legalName, contact } = city.operator ?? {};
  return html`<article class="card receipt">
      <header>
        <p class="on-paper">${texts.title}</p>
        <h2>${seller.name}</h2>
        ${seller.details?.map(detail => (detail ? html`<small>${detail}</small>` : nothing))}
      </header>
      <dl class="facts">
        ${facts.map(([name, value]) =>
          value
            ? html`<dt>${name}</dt>
                <dd>${value}</dd>`
            : nothing,
        )}
      </dl>
      <dl class="bill">${rows.map(row)}${sumRow(texts.total, sum(rows))}</dl>
      ${
        payments.length || unpaid
          ? html`<section>
              <h3>${texts.payment}</h3>
              <dl class="bill">
                ${payments.map(row)}${refunds.map(refund => row({ ...refund, amount: -refund.amount }))}
                ${refunds.length ? sumRow(texts.net, sum(payments) - sum(refunds)) : nothing}
                ${unpaid ? sumRow(texts.unpaid, unpaid) : nothing}
              </dl>
            </section>`
          : nothing
      }
      ${
        taxes.length
          ? html`<section>
              <h3>${refunds.length ? texts.taxAfterRefunds : texts.taxIncluded}</h3>
              <dl class="bill">
                ${taxes.map(({ taxRate, gross, tax }) =>
                  row({
                    label: texts.percent(Number(taxRate)),
                    note: texts.taxBase(formatMoney(gross), money(gross.amount - tax.amount)),
                    amount: tax.amount,
                  }),
                )}
              </dl>
            </section>`
          : nothing
      }
      <footer>
        ${[...notes, isSettling ? texts.settling : ''].map(note => (note ? html`<p>${note}</p>` : nothing))}
        ${legalName ? html`<small>${joined(texts.operatedBy(legalName), contact)}</small>` : nothing}
        <small>${texts.noInvoice}</small>
      </footer>
    </article>
    <button class="go big end" data-needs-browser @click=${() => globalThis.print()}>${texts.print}</button>`;
}

/** @param {string} text */
const empty = text =>
  html`<div class="card empty">
    ${icon('till')}
    <p><b>${text}</b></p>
  </div>`;

/**
 * Renders the responses at all paths, or the placeholder or error of the first that has none. A receipt is never shown
 * in part, because it could be printed.
 * @param {string[]} paths
 * @param {(bodies: any[]) => Template} render
 */
function withAll(paths, render) {
  const bodies = paths.map(path => cachedGet(path));
  const missing = paths.find((_, index) => bodies[index] === undefined);
  return missing ? withData(missing, () => nothing) : render(bodies);
}

/** @param {string} path */
function isMissing(path) {
  const failure = loadErrorOf(path);
  return failure instanceof ApiError && [400, 404].includes(failure.status);
}

/** @param {import('../../types.js').Order} order */
function orderView(order) {
  const seller = `/v1/sellers/${order.storeId}${order.acceptedAt ? `?at=${encodeURIComponent(order.acceptedAt)}` : ''}`;
  return withAll([`/v1/orders/${order.orderId}/money`, ...(isMissing(seller) ? [] : [seller])], ([money, store]) =>
    paper(withFeeTaxes(orderReceipt(order, money, store), money.feeTaxes)),
  );
}

/** @param {import('../../types.js').Booking} booking */
const bookingView = booking =>
  withAll(
    [
      `/v1/bookings/${booking.bookingId}/checkouts`,
      `/v1/facilities/${booking.facilityId}`,
      ...booking.lines.map(({ resourceId }) => `/v1/resources/${resourceId}`),
    ],
    ([{ items, feeTaxes }, facility, ...resources]) =>
      paper(withFeeTaxes(bookingReceipt(booking, items, facility, resources), feeTaxes)),
  );

/** @param {import('../../types.js').Pickup} pickup */
const pickupView = pickup =>
  withAll([`/v1/pickups/${pickup.pickupId}/checkouts`], ([{ items, feeTaxes }]) =>
    paper(withFeeTaxes(pickupReceipt(pickup, items), feeTaxes)),
  );

/** @type {{name: string, page: string, finalState: string, view: (subject: any) => Template}[]} */
const KINDS = [
  { name: 'order', page: '/resident/order/?id=', finalState: 'completed', view: orderView },
  { name: 'booking', page: '/resident/borrow/#/booking/', finalState: 'completed', view: bookingView },
  { name: 'pickup', page: '/resident/away/#/pickup/', finalState: 'collected', view: pickupView },
];

const query = new URLSearchParams(location.search);
const kind = KINDS.find(({ name }) => /^[\w-]+$/.test(query.get(name) ?? ''));
const id = (kind && query.get(kind.name)) ?? '';

openPage(() => {
  const path = `/v1/${kind?.name}s/${id}`;
  return !kind || isMissing(path)
    ? { title: texts.title, back: '/resident/', content: empty(texts.notFound) }
    : {
        title: texts.title,
        back: kind.page + id,
        content: withData(path, subject =>
          subject.state === kind.finalState ? kind.view(subject) : empty(texts.notCompleted),
        ),
      };
});
