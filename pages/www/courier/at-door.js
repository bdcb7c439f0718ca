/// At the recipient's door or locker: handing a bag over, or reporting why that failed.
import { requestJson, now } from '../shared/api.js';
import { loadDraft, saveDraft } from '../shared/draft.js';
import { redraw, html, icon, nothing, modal, showToast } from '../shared/render.js';
import { inLanguage } from '../shared/names.js';
import { blockedActions, outbox, removeActions } from '../shared/outbox.js';
import { cameraButton } from '../shared/photo.js';
import { formatMoney, commonTexts } from '../shared/i18n.js';
import {
  addressOf,
  openStepDialog,
  callButton,
  codePad,
  recordStep,
  form,
  numberOf,
  runStepAction,
  rejectionNote,
  outboxStatus,
  closeStepDialog,
} from './step.js';
import { notThereButton, tripCorrections } from './corrections.js';
import { trip } from './trip-state.js';
import { texts as courierTexts } from './texts.js';

/** @typedef {import('./trip-state.js').Step} Step */

const FAILURE_REASONS = /** @type {const} */ ([
  'recipient_unreachable',
  'recipient_refused',
  'wrong_address',
  'cannot_pay',
  'goods_damaged',
  'vehicle_broken',
]);
/**
 * The failure reasons that blame the recipient. They need a photo or a call, and all but a refusal need the wait.
 * @type {readonly string[]}
 */
const REASONS_NEEDING_PROOF = ['recipient_unreachable', 'recipient_refused', 'wrong_address', 'cannot_pay'];

/**
 * What the courier has ticked: a delivery ID followed by `paid`, `age`, or `other` for the other way of paying.
 * @type {Set<string>}
 */
const ticked = new Set();

/**
 * Stores the time of the call, because a phone may reload the page afterwards.
 * @param {Step} step
 */
const recordCall = step => {
  saveDraft('call', { id: step.id, at: new Date(now()).toISOString() });
  redraw();
};
/**
 * @param {Step} step
 * @returns {string | undefined}
 */
const calledAt = step => (loadDraft('call')?.id === step.id ? loadDraft('call').at : undefined);

/**
 * Returns the seconds that the recipient has left to open the door. The buyer sees the same countdown.
 * @param {Step} step
 */
const secondsLeft = ({ delivery }) =>
  delivery?.unreachableFrom ? Math.max(0, Math.ceil((Date.parse(delivery.unreachableFrom) - now()) / 1000)) : 0;

/** @param {Step} step */
const timeLeft = step => `${Math.floor(secondsLeft(step) / 60)}:${String(secondsLeft(step) % 60).padStart(2, '0')}`;

/** @param {Step} step */
const countdown = step =>
  html`<p class="note" role="timer">
    ${icon('clock')}<span>${courierTexts.waitFor}</span><b class="say">${timeLeft(step)}</b>
  </p>`;

/** @param {Step} step */
const mayLeaveAtDoor = ({ delivery }) =>
  delivery?.unreachable === 'leave_at_door' && !delivery.collect && !delivery.ageRestricted;

/**
 * @param {Step} step
 * @param {Blob} picture
 * @param {string} name
 * @param {string} title
 * @param {Record<string, unknown>} body
 */
const recordWithPhoto = (step, picture, name, title, body) =>
  recordStep(step, name, title, body, { photo: picture, photoPath: `/v1/deliveries/${step.id}/photos` });

/**
 * @param {Step} step
 * @param {string} [more] additional CSS classes
 */
const leaveAtDoor = (step, more) =>
  cameraButton(
    courierTexts.leave,
    picture => recordWithPhoto(step, picture, 'hand-over', courierTexts.leftAtDoor, { proof: 'left_at_door' }),
    more,
  );

/**
 * The page for a hand-over into a locker cell. Opening is never queued, because the courier may have left by the time
 * it is sent.
 * @param {Step} step @param {NonNullable<import('../types.js').Delivery['cell']>} cell
 * @param {() => Promise<unknown>} refreshTrip
 */
function cellPage(step, cell, refreshTrip) {
  const hasUnsentSteps = outbox.actions.some(action => action.about === step.id && !action.wrong);
  const open = () =>
    runStepAction(async () => {
      await requestJson('POST', `/v1/deliveries/${step.id}/open-cell`, { body: { byOfflineCode: false } });
      await refreshTrip();
    });
  // If opening the cell counts as the hand-over, the delivery has already ended.
  const isOpened = 'openedAt' in cell && !!cell.openedAt;
  return html`<main>
    <section class="card">
      <h2>${inLanguage(cell.facilityName, cell.facilitySecondName)}</h2>
      <p class="digits">${cell.cell}</p>
      <p class="soft">${courierTexts.putIntoCell}</p>
    </section>
    ${rejectionNote(step)}
    ${
      isOpened
        ? html`<button ?disabled=${form.isBusy} @click=${open}>${courierTexts.openCell}</button
            ><button
              class="go big end"
              @click=${() => recordStep(step, 'hand-over', courierTexts.inCell, { proof: 'locker_cell' })}
            >
              ${courierTexts.inCell}
            </button>`
        : html`<button class="go big end" ?disabled=${form.isBusy || hasUnsentSteps} @click=${open}>
            ${hasUnsentSteps ? commonTexts.sending : courierTexts.openCell}
          </button>`
    }
  </main>`;
}

/**
 * The hand-over page: the age check and the money first, then the code.
 * @param {Step} step
 * @param {() => Promise<unknown>} refreshTrip reloads the delivery
 * @param {(handOver: (code: string) => unknown) => unknown} [more] shown above the code
 */
export function handOverPage(step, refreshTrip, more) {
  const { collect: due, ageRestricted, cell, cardPossible } = step.delivery ?? {};
  const isCash = (due?.method === 'cash') !== ticked.has(`${step.id} other`);
  const collect = due && { method: isCash ? 'cash' : 'card_at_door', amount: due.amount };
  const isLate = step.state === 'returning';
  const giveUpAgain = () => {
    form.lateId = '';
    removeActions(blockedActions(step.id).filter(action => action.name === 'hand-over'));
    redraw();
  };
  const recipient = trip.recipients[step.id]?.details;
  const head = html`<header class="bar">
    ${outboxStatus(false, [step])}
    <h1>${numberOf(step)} ${courierTexts.handTo(recipient?.name ?? '')}<small>${addressOf(step)}</small></h1>
    ${
      isLate
        ? html`<button class="plain" @click=${giveUpAgain}>${commonTexts.back}</button>`
        : html`<button class="plain" @click=${() => openStepDialog('fail')}>${courierTexts.cannot}</button>`
    }
  </header>`;
  if (cell) return html`${head}${cellPage(step, cell, refreshTrip)}${failSheet(step)}`;

  const missingCheck = () =>
    ageRestricted && !ticked.has(`${step.id} age`)
      ? courierTexts.ageFirst
      : collect && !ticked.has(`${step.id} paid`)
        ? courierTexts.moneyFirst
        : '';
  /** @param {string} recipientCode */
  const handOver = recipientCode =>
    missingCheck()
      ? showToast(missingCheck())
      : recordStep(step, 'hand-over', courierTexts.handedOver, {
          proof: 'recipient_code',
          recipientCode,
          ...(collect && { collected: collect }),
          ...(ageRestricted && { ageChecked: true }),
        });
  /** @param {string} key */
  const toggle = key => {
    if (!ticked.delete(key)) ticked.add(key);
    if (!missingCheck() && form.digits.length === 6) handOver(form.digits);
    else redraw();
  };
  /**
   * @param {'age' | 'paid'} name
   * @param {string} label
   */
  const checkbox = (name, label) =>
    html`<label class="tick"
      ><input
        type="checkbox"
        .checked=${ticked.has(`${step.id} ${name}`)}
        @change=${() => toggle(`${step.id} ${name}`)}
      /><b>${label}</b></label
    >`;
  return html`${head}
    <main class="snug">
      ${
        ageRestricted
          ? html`<section class="card warn row wrap snug">
              <p class="grow">${courierTexts.checkAge}</p>
              ${checkbox('age', courierTexts.ageChecked)}
            </section>`
          : nothing
      }
      ${
        collect
          ? html`<section class="card warn row wrap snug">
              <p class="grow">
                <small>${collect.method === 'cash' ? courierTexts.firstCash : courierTexts.firstCard}</small
                ><b class="digits mid">${formatMoney(collect.amount)}</b>
              </p>
              <div class="paying">
                ${checkbox('paid', courierTexts.gotMoney)}
                ${
                  cardPossible || !isCash || due?.method !== 'cash'
                    ? html`<button class="plain" @click=${() => toggle(`${step.id} other`)}>
                        ${isCash ? courierTexts.byCardInstead : courierTexts.inCashInstead}
                      </button>`
                    : nothing
                }
              </div>
            </section>`
          : nothing
      }
      ${more?.(handOver)}
      <section class="row wrap again">
        <h2 class="grow">
          ${commonTexts.codes.delivery}${
            // The timer replaces the hint, so that nothing moves when it starts.
            secondsLeft(step)
              ? html`<small role="timer">${courierTexts.waitFor} <b>${timeLeft(step)}</b></small>`
              : html`<small>${courierTexts.whereCode}</small>`
          }
        </h2>
        ${callButton(recipient?.phone, '', () => recordCall(step))}
      </section>
      ${codePad(
        step,
        commonTexts.codes.delivery,
        handOver,
        notThereButton(step),
        mayLeaveAtDoor(step) && !isLate ? leaveAtDoor(step, 'plain') : undefined,
      )}
    </main>
    ${failSheet(step)}`;
}

/** @param {Step} step */
function reasonsSheet(step) {
  const isCell = Boolean(step.delivery?.cell);
  // The recipient can be at fault only once the courier is at the door.
  const isOnTheWay = step.state === 'picked_up';
  const reasons = FAILURE_REASONS.filter(code => !(isOnTheWay && REASONS_NEEDING_PROOF.includes(code)));
  const cost = step.delivery?.handledBy ? isOnTheWay && courierTexts.failMeans : courierTexts.ownFaultMeans;
  /**
   * @param {string} reasonCode
   * @param {string} label
   */
  const choice = (reasonCode, label) =>
    html`<button
      @click=${() => {
        if (REASONS_NEEDING_PROOF.includes(reasonCode) && !isCell) {
          form.pendingFailureReason = reasonCode;
          redraw();
        } else recordStep(step, 'fail', courierTexts.goesBack, { reason: reasonCode });
      }}
    >
      ${label}
    </button>`;
  return modal(
    courierTexts.whyCannot,
    html`${cost ? html`<p class="soft">${cost}</p>` : nothing}
      <div class="pair">
        ${reasons.map(reasonCode =>
          reasonCode === 'recipient_unreachable' && mayLeaveAtDoor(step) && !isCell
            ? leaveAtDoor(step)
            : choice(reasonCode, courierTexts.fails[reasonCode]),
        )}
        ${step.delivery?.ageRestricted && !isOnTheWay ? choice('recipient_refused', courierTexts.underAge) : nothing}
      </div>
      ${tripCorrections()}`,
    closeStepDialog,
  );
}

/** @param {Step} step */
export function failSheet(step) {
  if (form.openDialog !== 'fail') return nothing;
  if (!form.pendingFailureReason) return reasonsSheet(step);
  const phone = trip.recipients[step.id]?.details?.phone;
  const body = { reason: form.pendingFailureReason };
  const isRefusal = body.reason === 'recipient_refused';
  return modal(
    isRefusal ? courierTexts.proveRefusal : courierTexts.proveIt,
    html` ${
      phone
        ? html`<a class="button ${isRefusal ? '' : 'go'}" href="tel:${phone}" @click=${() => recordCall(step)}
            >${icon('call')}${courierTexts.call}</a
          >`
        : nothing
    }
    ${
      secondsLeft(step) && !isRefusal
        ? html`${countdown(step)}
            <p class="soft">${courierTexts.reportLater}</p>`
        : html`<div class="pair">
            ${cameraButton(
              courierTexts.takePhoto,
              picture => recordWithPhoto(step, picture, 'fail', courierTexts.goesBack, body),
              isRefusal ? 'go' : '',
            )}
            <button
              ?disabled=${!calledAt(step)}
              @click=${() => recordStep(step, 'fail', courierTexts.goesBack, { ...body, calledAt: calledAt(step) })}
            >
              ${courierTexts.called}
            </button>
          </div>`
    }`,
    closeStepDialog,
  );
}
