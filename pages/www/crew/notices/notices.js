/// What operators and residents have changed in the crew's work. The card stays until the crew confirms it.
import { now } from '../../shared/api.js';
import { commonTexts, formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { inLanguage } from '../../shared/names.js';
import { html } from '../../shared/render.js';
import { inOneLanguage } from '../../shared/stop-report/address.js';
import { kilogramsText } from '../../shared/stop-report/crew-day.js';
import { texts as reportTexts } from '../../shared/stop-report/texts.js';
import { confirmNotices, route, unreadNotices } from '../route.js';
import { placeOf } from '../stop-card.js';
import { plantName } from '../unload.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').CrewNotice} Notice */

/** @type {Record<string, string>} */
const CONSEQUENCES = {
  pickup_cancelled: texts.collectNothing,
  pickup_moved: texts.collectNothing,
  pickup_changed: texts.checkAgain,
  shift_ended: texts.stopsPassedOn,
  shift_suspended: texts.stopsPassedOn,
};

/** @param {Notice} notice */
function consequence({ kind, amount, outcome, weightGrams }) {
  if (amount)
    return (amount.amount < 0 ? texts.youPay : texts.youGet)(
      formatMoney({ ...amount, amount: Math.abs(amount.amount) }),
    );
  if (kind === 'plant_changed') return plantName();
  return (
    CONSEQUENCES[kind] ??
    [outcome && reportTexts.outcomes[outcome], weightGrams && kilogramsText(weightGrams)].filter(Boolean).join(' · ')
  );
}

/**
 * @param {string} title
 * @param {(string | undefined)[]} lines
 * @param {string} [origin]
 */
const row = (title, lines, origin) =>
  html`<li>
    <span class="grow"
      ><b class="hot">${title}</b>${lines.filter(Boolean).map(line => html`<span class="line">${line}</span>`)}<small
        >${origin}</small
      ></span
    >
  </li>`;

/** @param {Notice} notice */
function noticeRow(notice) {
  const { kind, name, secondName, cash, byResident, at } = notice;
  const reason = kind === 'refunded' ? texts.refundReasons[/** @type {'late'} */ (notice.reason)] : notice.reason;
  const day = localDate(at) === localDate(now()) ? '' : `${formatDay(localDate(at))} `;
  return row(
    texts.kinds[/** @type {'unloaded'} */ (kind)] ?? texts.title,
    [
      inOneLanguage(inLanguage(name, secondName)),
      reason && texts.reason(reason),
      consequence(notice),
      cash && texts.cash(formatMoney(cash)),
    ],
    `${byResident ? texts.byResident : texts.byOperator} · ${day}${formatTime(at)}`,
  );
}

export const noticesCard = () =>
  html`<section class="card warn snug notices" aria-label=${texts.title}>
    <div role="alert">
      <ul class="list">
        ${unreadNotices().map(noticeRow)}${route.removed.map(stop => row(texts.removed, [placeOf(stop), texts.removedWhy]))}
      </ul>
    </div>
    <button @click=${confirmNotices}>${commonTexts.seen}</button>
  </section>`;
