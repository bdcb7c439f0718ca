/// One pickup's page: confirming, paying, changing, cancelling, reporting it missed, and its certificate.
import { ApiError, requestJson, requestWithRetry, now } from '../../../shared/api.js';
import { countdownDial, redraw, html, icon, nothing, modal, showToast } from '../../../shared/render.js';
import { lazyView } from '../../../shared/lazy.js';
import { formatPhone, readPhone } from '../../../shared/phone.js';
import { formatMoney, commonTexts } from '../../../shared/i18n.js';
import { changeNote } from '../../changes/notices.js';
import { receiptLink } from '../../receipt/link.js';
import { tryAction, actionState, submitHandler, actionError } from '../../shared/action.js';
import { textField } from '../../shared/form.js';
import { agentScript, goTo, me } from '../../shared/frame.js';
import { withData } from '../../shared/cache.js';
import { dayAndSpan, minutesTo } from '../../shared/time-text.js';
import { creditPath, haveSettled, placeholder } from '../parts.js';
import { isOpen, pickupSummary } from '../pickups.js';
import { journey } from '../records/history.js';
import { texts as awayTexts } from '../texts.js';
import { bothAmounts, linesList, standingText } from './amounts.js';
import { cancellationText } from './cancellation.js';
import { certificatePart } from './certificate.js';
import { repeatPickup } from './draft.js';
import { bookLabel, cachePickup, confirmPickup, leaveForCheckout, paymentChoice, possiblePayment } from './payment.js';
import { slotPicker } from './slots.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Pickup} Pickup */
/** @typedef {import('../../../types.js').Money} Money */
/** @typedef {{cancellable: boolean, refund: Money, fee: Money, freeUntil?: string, lateFee?: Money}} Terms */

/** @type {Terms | null} */
let terms = null;
/** @type {import('./payment.js').Payment | undefined} */
let payment;
let slotId = '';
/** @type {Record<'address' | 'note' | 'contact' | 'phone', string> | null} */
let editedDetails = null;
addEventListener('hashchange', () => {
  terms = null;
  payment = undefined;
  slotId = '';
  editedDetails = null;
});

const checkouts = lazyView(
  () => import('../../pay/notes.js'),
  () => /** @type {import('../../../shared/render.js').Template} */ (nothing),
);

const changes = lazyView(() => import('./change.js'));

/**
 * The refunds of what was paid online, and what is still to be refunded.
 * @param {Pickup} pickup
 */
const moneyPart = ({ pickupId, checkoutAmount, paymentState, price, dueAtDoor }) =>
  checkoutAmount
    ? checkouts(
        ({ laterRefund, refundsOf }) =>
          html` ${
            paymentState === 'authorised'
              ? laterRefund({ ...price, amount: checkoutAmount.amount - price.amount + (dueAtDoor?.amount ?? 0) })
              : nothing
          }${refundsOf(`/v1/pickups/${pickupId}`, paymentState ?? '')}`,
      )
    : nothing;

/** @param {Pickup} pickup */
function priceNote({ payment: way, price, dueAtDoor }) {
  if (dueAtDoor && way !== 'at_door') return texts.restAtDoor(formatMoney(dueAtDoor));
  return way && way !== 'nothing' && price.amount ? texts.paidHow[way] : '';
}

/**
 * What was charged for a pickup that was not collected, and what was refunded afterwards.
 * @param {Pickup} pickup
 */
function settlementNote({ state, settlement }) {
  if (!settlement) return nothing;
  const { charged, refunded, refundPending } = settlement;
  const sentences = [
    state !== 'collected' && charged.amount && texts.chargedSum(formatMoney(charged)),
    refunded.amount && (refundPending ? texts.refundUnderWay : texts.refundedSum)(formatMoney(refunded)),
  ].filter(Boolean);
  return sentences.length ? html`<p>${sentences.join(' ')}</p>` : nothing;
}

/** @param {Pickup} pickup */
const creditNote = ({ credit, state }) =>
  credit.amount ? (state === 'collected' ? texts.credited : texts.afterPickup) : null;

/**
 * The address, the items and both amounts.
 * @param {Pickup} pickup
 */
function detailsCard(pickup) {
  const { address, standing, lines, price } = pickup;
  const { settlement } = pickup;
  const amounts = settlement ? { price: settlement.charged, credit: settlement.credited } : pickup;
  const carrying = { ...price, amount: lines.reduce((rest, line) => rest - line.price.amount, price.amount) };
  const isVoid = !isOpen(pickup) && !wasCollected(pickup);
  const contact = [pickup.contact, pickup.phone && formatPhone(pickup.phone), standing.note]
    .filter(Boolean)
    .join(' · ');
  return html`<section class="card tight">
    <h2>
      ${address ?? texts.items}<small>${standingText(standing)}</small>${contact ? html`<small>${contact}</small>` : nothing}
    </h2>
    ${
      isVoid
        ? html`<p>${pickupSummary(pickup)}</p>`
        : html`${linesList(
            lines.map(line => ({ ...line, detail: line.reason, isLeft: line.state === 'refused' })),
            carrying,
            standing,
          )}${bothAmounts(amounts, creditNote(pickup), priceNote(pickup))}`
    }
    ${settlementNote(pickup)}
  </section>`;
}

/**
 * @param {Pickup} pickup
 * @param {string} title
 * @param {import('../../../shared/render.js').Template} [more]
 */
const stateCard = (pickup, title, more = nothing) =>
  html`<section class="card snug">
    <div class="row">
      <span class="badge">${icon(pickup.state === 'booked' || pickup.state === 'collected' ? 'check' : 'clock')}</span>
      <h2 class="grow">${title}<span class="line">${dayAndSpan(pickup.window.start, pickup.window.end)}</span></h2>
    </div>
    ${changeNote(pickup.pickupId)}${more}
  </section>`;

/** @param {Pickup} pickup */
function heldPart(pickup) {
  const left = minutesTo(pickup.heldUntil ?? now());
  const isPaying = pickup.paymentState === 'pending' && !pickup.checkoutAmount;
  if (!left && !isPaying) return endedPart(pickup, texts.holdOver);
  const way = possiblePayment(payment ?? (pickup.checkoutAmount ? 'provider' : 'at_door'), pickup.price);
  const isWaiting = actionState.isBusy || isPaying;
  return html`<section class="card now" aria-labelledby="held">
      <header class="head">
        <h2 id="held">${texts.heldFor}</h2>
        <p>${dayAndSpan(pickup.window.start, pickup.window.end)}</p>
        ${countdownDial(left / 15, left, commonTexts.minutes)}
      </header>
    </section>
    ${detailsCard(pickup)}${paymentChoice(pickup.price, way, next => {
      payment = next;
      redraw();
    })}${terms ? nothing : actionError()}
    <button
      class="go big"
      ?disabled=${isWaiting}
      @click=${() => tryAction(() => confirmPickup(pickup, way).then(leaveForCheckout))}
    >
      ${isPaying ? texts.paying : bookLabel(way, pickup.price)}
    </button>
    <button class="plain" ?disabled=${isWaiting} @click=${() => loadCancelTerms(pickup)}>${texts.giveUp}</button>`;
}

/** @param {Pickup} pickup */
function bookAgain(pickup) {
  repeatPickup(pickup);
  goTo('fetch/where');
}

/**
 * A collected pickup keeps its state when a correction says that nothing was collected.
 * @param {Pickup} pickup
 */
const wasCollected = ({ state, lines }) => state === 'collected' && !lines.every(line => line.state === 'refused');

/**
 * @param {Pickup} pickup
 * @param {string} title
 */
function endedPart(pickup, title) {
  const more = pickup.replacedByPickupId
    ? html`<a class="button" href="#/pickup/${pickup.replacedByPickupId}">${texts.seeLater}</a>`
    : !wasCollected(pickup)
      ? html`${pickup.reason ? html`<p>${texts.reasons[pickup.reason]}</p>` : nothing}<button
            @click=${() => bookAgain(pickup)}
          >
            ${texts.startAgain}
          </button>`
      : me.isAgent
        ? nothing
        : html`${journey(pickup)}<a class="button" href="#/pickup/${pickup.pickupId}/certificate"
              >${texts.certificate}</a
            >`;
  return html`${stateCard(pickup, title, more)}${detailsCard(pickup)}${pickup.state === 'collected' ? receiptLink('pickup', pickup.pickupId) : nothing}`;
}

/** @param {Pickup} pickup */
const loadCancelTerms = pickup =>
  tryAction(async () => {
    terms = await requestJson('GET', `/v1/pickups/${pickup.pickupId}/cancel-terms`);
  });

/**
 * @param {Pickup} pickup
 * @param {Terms} agreed
 */
const cancel = (pickup, agreed) =>
  tryAction(async () => {
    try {
      cachePickup(await requestWithRetry('POST', `/v1/pickups/${pickup.pickupId}/cancel`, { refund: agreed.refund }));
      terms = null;
      showToast(texts.cancelled);
    } catch (failure) {
      if (failure instanceof ApiError && failure.code === 'terms_changed')
        terms = await requestJson('GET', `/v1/pickups/${pickup.pickupId}/cancel-terms`);
      throw failure;
    }
  });

/**
 * @param {Pickup} pickup
 * @param {Terms} shownTerms
 */
function termsText({ state, window }, { cancellable, freeUntil, fee, lateFee }) {
  if (!cancellable) return texts.notCancellable;
  return state === 'booked' ? cancellationText(window.start, freeUntil, lateFee ?? fee) : texts.costsNothingNow;
}

/**
 * @param {Pickup} pickup
 * @param {Terms} shownTerms
 */
const cancelSheet = (pickup, shownTerms) =>
  modal(
    texts.cancelIt,
    html`<dl class="bill">
        ${
          ['credit', 'provider'].includes(pickup.payment ?? '') && pickup.price.amount
            ? html`<div class="sum">
                <dt>${texts.comesBack}</dt>
                <dd>${formatMoney(shownTerms.refund)}</dd>
              </div>`
            : nothing
        }
        ${
          shownTerms.fee.amount
            ? html`<div>
                <dt>${texts.isKept}</dt>
                <dd>${formatMoney(shownTerms.fee)}</dd>
              </div>`
            : nothing
        }
      </dl>
      <p>${termsText(pickup, shownTerms)}</p>
      ${actionError()}
      <button
        class="hot"
        ?disabled=${actionState.isBusy || !shownTerms.cancellable}
        @click=${() => cancel(pickup, shownTerms)}
      >
        ${texts.cancel}
      </button>`,
    () => {
      terms = null;
      redraw();
    },
  );

/** @param {Pickup} pickup */
const reportMissed = pickup =>
  tryAction(async () => {
    cachePickup(await requestWithRetry('POST', `/v1/pickups/${pickup.pickupId}/report-missed`));
    showToast(texts.replanned);
  });

/** @param {Pickup} pickup */
function bookedPart(pickup) {
  const isPast = Date.parse(pickup.window.end) <= now();
  const mayChange = Date.parse(pickup.changeableUntil ?? '') > now();
  const mayMove = mayChange || Date.parse(pickup.movableUntil ?? '') > now();
  const missedNote =
    pickup.state === 'missed'
      ? html`<p>${texts.replanned}</p>`
      : pickup.movedByCityAt && mayMove
        ? html`<p>${texts.movedByCity}</p>`
        : nothing;
  return html`${stateCard(pickup, awayTexts.states[pickup.state], missedNote)}${detailsCard(pickup)}${terms ? nothing : actionError()}
    ${
      isPast && pickup.state === 'booked'
        ? html`<button class="big" ?disabled=${actionState.isBusy} @click=${() => reportMissed(pickup)}>
            ${texts.nobodyCame}
          </button>`
        : nothing
    }
    <div class="actions">
      ${mayMove ? html`<a class="button" href="#/pickup/${pickup.pickupId}/time">${texts.changeTime}</a>` : nothing}
      ${isPast ? nothing : html`<button ?disabled=${actionState.isBusy} @click=${() => loadCancelTerms(pickup)}>${texts.cancel}</button>`}
    </div>
    <details>
      <summary>${texts.more}</summary>
      <div class="actions">
        ${mayChange ? html`<a class="button" href="#/pickup/${pickup.pickupId}/items">${texts.changeItems}</a>` : nothing}
        <a class="button" href="#/pickup/${pickup.pickupId}/words">${texts.changeDetails}</a>
      </div>
    </details>
    ${mayMove || isPast ? nothing : html`<small class="centred">${texts.tooLateToChange}</small>`}`;
}

/**
 * @param {Pickup} pickup
 * @param {Record<string, unknown>} amendment
 */
async function amend(pickup, amendment) {
  cachePickup(await requestWithRetry('POST', `/v1/pickups/${pickup.pickupId}/amend`, amendment));
  showToast(commonTexts.saved);
  goTo(`pickup/${pickup.pickupId}`, true);
}

/** @param {Pickup} pickup */
const timePart = pickup =>
  withData(
    `/v1/pickups/${pickup.pickupId}/slots`,
    ({ items }) =>
      html`<form class="card snug" @submit=${submitHandler(() => amend(pickup, { slotId }))}>
        ${slotPicker(
          items.filter((/** @type {{slotId: string}} */ slot) => slot.slotId !== pickup.slotId),
          slotId,
          next => {
            slotId = next;
            redraw();
          },
        )}${actionError()}<button class="go big" ?disabled=${actionState.isBusy || !slotId}>${texts.changeTo}</button>
      </form>`,
  );

/** @param {Pickup} pickup */
function detailsForm(pickup) {
  const details = (editedDetails ??= {
    address: pickup.address ?? '',
    note: pickup.standing.note ?? '',
    contact: pickup.contact ?? '',
    phone: formatPhone(pickup.phone ?? ''),
  });
  /**
   * @param {keyof typeof details} name
   * @param {Parameters<typeof textField>[3]} [options]
   */
  const field = (name, options) =>
    textField(
      texts[name],
      details[name],
      text => {
        details[name] = text;
      },
      options,
    );
  const save = async () =>
    amend(pickup, {
      address: details.address.trim() || undefined,
      contact: details.contact.trim() || undefined,
      note: details.note.trim() || undefined,
      phone: details.phone.trim() ? await readPhone(details.phone) : undefined,
    });
  return html`<form class="card" @submit=${submitHandler(save)}>
    ${field('address', { isRequired: true, maxLength: 300, autocomplete: 'street-address' })}${field('contact', { maxLength: 80 })}${field(
      'phone',
      { type: 'tel', maxLength: 30, autocomplete: 'tel' },
    )}${field('note')}${actionError()}<button class="go" ?disabled=${actionState.isBusy}>${commonTexts.save}</button>
    <a class="button" href="#/pickup/${pickup.pickupId}/place">${texts.otherAddress}</a>
  </form>`;
}

/** @param {Pickup} pickup */
function statePart(pickup) {
  if (pickup.state === 'held') return haveSettled([creditPath()]) ? heldPart(pickup) : placeholder();
  return isOpen(pickup)
    ? bookedPart(pickup)
    : endedPart(
        pickup,
        awayTexts.states[pickup.state === 'collected' && !wasCollected(pickup) ? 'not_collected' : pickup.state],
      );
}

/** @param {Pickup} pickup */
const mainPart = pickup =>
  html`${agentScript(voice => voice.pickupScript(pickup, pickupSummary(pickup)))}${statePart(pickup)}${moneyPart(pickup)}${
    terms ? cancelSheet(pickup, terms) : nothing
  }`;

/** @type {Map<string, {title: string, render: (pickup: Pickup) => import('../../../shared/render.js').Template}>} */
const PARTS = new Map([
  ['time', { title: texts.changeTime, render: timePart }],
  ['words', { title: texts.changeDetails, render: detailsForm }],
  [
    'items',
    {
      title: texts.changeItems,
      render: pickup => changes(({ itemsForm }) => itemsForm(pickup, body => amend(pickup, body))),
    },
  ],
  [
    'place',
    {
      title: texts.pickupAddress,
      render: pickup => changes(({ placeForm }) => placeForm(pickup, body => amend(pickup, body))),
    },
  ],
  ['certificate', { title: texts.certificate, render: pickup => certificatePart(pickup.pickupId) }],
]);

/**
 * @param {string} id
 * @param {string} part empty for the pickup itself
 * @returns {import('../../shared/frame.js').View}
 */
export function pickupView(id, part) {
  const { title, render } = PARTS.get(part) ?? { title: texts.pickup, render: mainPart };
  return {
    title,
    back: part ? `#/pickup/${id}` : '#/',
    layout: 'snug',
    content: withData(`/v1/pickups/${id}`, render),
  };
}
