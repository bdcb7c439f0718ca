/// The parts of an order's page below its state and code: the timeline, the recipient, the bill and the buttons.
import { html, icon, nothing } from '../../shared/render.js';
import { itemPicture } from '../../shared/goods.js';
import { commonTexts, formatMoney } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { inLanguage, lineNameOf } from '../../shared/names.js';
import { formatPhone } from '../../shared/phone.js';
import { storePage } from '../../shared/store-page.js';
import { weight } from '../../shared/weights.js';
import { hasEnded, stageOf } from '../orders.js';
import { lineTotal, lineTotalBeforeDiscount } from './lines.js';
import { texts } from './texts.js';

export { timeline } from './steps.js';

/** @typedef {import('../../types.js').Order} Order */

const coupon = lazyView(
  () => import('./coupon.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/**
 * @param {Order['lines'][number]} line
 * @param {number} amount
 */
const lineRow = (line, amount) => {
  const { quantity, filled, substitute } = line;
  const { weightGrams, quantity: count } = filled ?? line;
  return html`<div>
    <dt class="item">
      ${itemPicture(filled?.outcome === 'substituted' ? filled : line)}<span
        >${filled?.outcome === 'substituted' ? html`<s>${lineNameOf(line)}</s> ${lineNameOf(filled)}` : lineNameOf(line)}
        ×&nbsp;${weightGrams ? weight(weightGrams) : count}${
          filled?.outcome === 'dropped'
            ? html` <b class="bad">${texts.dropped}</b>`
            : filled?.outcome === 'reduced'
              ? html` <b class="bad">${texts.fewer(quantity)}</b>`
              : nothing
        }
        ${substitute ? html`<br />${lineNameOf(substitute)} × ${substitute.quantity}` : nothing}</span
      >
    </dt>
    <dd>${formatMoney({ ...line.unitPrice, amount })}</dd>
  </div>`;
};

/** @param {Order} order */
export const bill = order =>
  html`<section class="card">
    <div class="title">
      <h2>${texts.inside}</h2>
      ${order.storeId ? html`<a href=${storePage(order.storeId)}>${commonTexts.visitStore}</a>` : nothing}
    </div>
    <dl class="bill items">
      ${order.lines.map(line => lineRow(line, (order.coupon ? lineTotalBeforeDiscount : lineTotal)(line)))}
      ${order.coupon ? coupon(({ couponRow }) => couponRow(order)) : nothing}
      ${
        order.deliveryFee.amount
          ? html`<div>
              <dt>${texts.delivery}</dt>
              <dd>${formatMoney(order.deliveryFee)}</dd>
            </div>`
          : nothing
      }
      <div class="sum">
        <dt>${texts.total}</dt>
        <dd>${formatMoney(order.total)}</dd>
      </div>
    </dl>
    ${
      order.programmeId && order.discount?.amount
        ? html`<p class="soft">${texts.subsidised(formatMoney(order.discount))}</p>`
        : nothing
    }
    ${
      order.payment && !hasEnded(order) && order.payment.status !== 'pending'
        ? html`<p class="soft">${texts.methods[order.payment.method]}</p>`
        : nothing
    }
  </section>`;

/** @param {Order} order */
export const recipientCard = ({ fulfilment, destination, recipient, delivery, locker }) =>
  fulfilment === 'delivery' && destination?.address
    ? html`<ul class="card list">
        <li>
          ${icon(locker && locker.state !== 'at_door' ? 'box' : 'home')}<span class="grow"
            ><b
              >${locker && locker.state !== 'at_door' ? inLanguage(locker.facilityName, locker.facilitySecondName) || texts.locker : destination.address}</b
            >${
              recipient
                ? html`<small class="line"
                    >${recipient.name} ·
                    ${formatPhone(recipient.phone)}${recipient.note ? ` · ${recipient.note}` : ''}</small
                  >`
                : nothing
            }</span
          >
          ${
            !delivery || ['pending', 'assigned', 'at_pickup'].includes(delivery.state)
              ? html`<a class="button plain" href="#/wishes">${texts.change}</a>`
              : nothing
          }
        </li>
      </ul>`
    : nothing;

/** @param {Order} order */
export const actions = order =>
  hasEnded(order)
    ? html`<div class="pair">
        <a class="button go" href="/resident/shop/?again=${order.orderId}#/basket">${texts.again}</a>${
          (order.payment && !['released', 'refused'].includes(order.payment.status)) ||
          (order.programmeId && order.state === 'completed')
            ? html`<a class="button" href="#/refund">${texts.wrong}</a>`
            : nothing
        }
      </div>`
    : html`${
          order.canChangeToPickup && stageOf(order) !== 'noCourier'
            ? html`<a class="button" href="#/collect">${texts.collectInstead}</a>`
            : nothing
        }<a class="button" href="#/cancel">${texts.cancel}</a>`;
