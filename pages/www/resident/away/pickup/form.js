/// Booking a pickup in three steps: what, where and when, and the booking. A visitor logs in at the last step.
import { logIn } from '../../../shared/api.js';
import { html, icon, nothing, redraw } from '../../../shared/render.js';
import { helpLink } from '../../../shared/help.js';
import { UserError, formatMoney, commonTexts } from '../../../shared/i18n.js';
import { actionState, submitHandler, actionError } from '../../shared/action.js';
import { goTo, lazyPage, me } from '../../shared/frame.js';
import { errorNote, withData } from '../../shared/cache.js';
import { importAddresses } from '../../shop/addresses.js';
import { creditPath, emptyCard, haveSettled, placeholder } from '../parts.js';
import { offeredItems, pickupsEarnCredit, services, withServices } from '../services.js';
import { texts as awayTexts } from '../texts.js';
import { bothAmounts } from './amounts.js';
import { accountPath, album, pickupDraft, quoteState, requote } from './draft.js';
import { chosenButton, itemsStep, openItemQuestion, setItem } from './items-step.js';
import { bookLabel, possiblePayment } from './payment.js';
import { openPlaceQuestion, placeStep } from './place-step.js';
import { book, openContactQuestion, reviewStep } from './review-step.js';
import { texts } from './texts.js';

/** @typedef {{text: string, field: string}} OpenQuestion what is missing, and the selector of its control */

const STEPS = /** @type {const} */ ([
  { name: 'what', openQuestion: openItemQuestion },
  { name: 'where', openQuestion: openPlaceQuestion },
  { name: 'check', openQuestion: openContactQuestion },
]);
const LAST_STEP = STEPS.length - 1;

const address = lazyPage(() => import('./address.js'));

// On a new device, the address of the last order saves typing. Without it, the form asks for one.
let hasAddresses = false;
importAddresses()
  .catch(() => {})
  .then(() => {
    hasAddresses = true;
    redraw();
  });

/** @param {number} at */
async function completeStep(at) {
  const question = STEPS[at]?.openQuestion();
  const { quote, isCurrent } = quoteState();
  if (question) {
    const field = /** @type {HTMLElement | null} */ (document.querySelector(question.field));
    field?.focus({ preventScroll: true });
    field?.scrollIntoView({ block: 'center' });
    throw new UserError(question.text);
  }
  if (at < LAST_STEP) goTo(`fetch/${STEPS[at + 1]?.name}`);
  else if (!me.id) logIn(true);
  else if (quote && isCurrent) await book(quote);
}

/**
 * @param {number} at
 * @param {import('../../../types.js').PickupQuote} [quote]
 */
function priceNote(at, quote) {
  const { where, floor, lift, payment } = pickupDraft();
  const perFloor = services()?.carryingPerFloor;
  if (at === LAST_STEP && quote?.price.amount && me.id) return texts.paidHow[possiblePayment(payment, quote.price)];
  if (quote?.carrying?.amount) return texts.withCarrying(formatMoney(quote.carrying));
  const areStairsKnown = where === 'kerbside' || floor === 0 || lift;
  return areStairsKnown || !perFloor?.amount ? texts.noCarryingFee : texts.plusStairs(formatMoney(perFloor));
}

/**
 * @param {number} at
 * @param {import('../../../types.js').PickupQuote} [quote]
 */
function buttonLabel(at, quote) {
  if (at < LAST_STEP) return texts.next;
  if (!me.id) return texts.logInToBook;
  if (actionState.isBusy) return commonTexts.sending;
  if (me.isAgent) return texts.reserve;
  return quote ? bookLabel(possiblePayment(pickupDraft().payment, quote.price), quote.price) : texts.book;
}

/** @param {number} at */
function dock(at) {
  const { quote, isCurrent, failure } = quoteState();
  const isWaiting = at === LAST_STEP && (actionState.isBusy || album.isSending || !isCurrent);
  return html`<footer class="dock">
    ${at ? nothing : chosenButton()}${failure ? errorNote(failure, requote) : bothAmounts(quote, pickupsEarnCredit() ? texts.afterPickup : null, priceNote(at, quote))}${actionError()}
    <button class="go big" form="pickup" ?disabled=${isWaiting}>
      ${buttonLabel(at, isCurrent ? quote : undefined)}
    </button>
  </footer>`;
}

/** @param {number} at */
const header = at =>
  html`<header class="staged">
    <div class="bar slim">
      <a class="button plain square" href=${at ? `#/fetch/${STEPS[at - 1]?.name}` : '#/'} aria-label=${commonTexts.back}
        >${icon('back')}</a
      >
      <h1 tabindex="-1">${awayTexts.fetched}</h1>
      <small>${texts.step(at + 1, STEPS.length)}</small>${helpLink()}
    </div>
    <ol class="stages">
      ${STEPS.map(
        ({ name }, index) =>
          html`<li class=${index < at ? 'passed' : ''} aria-current=${index === at ? 'step' : nothing}>
            ${texts.stages[name]}
          </li>`,
      )}
    </ol>
  </header>`;

/** @param {number} at */
function stepContent(at) {
  if (at < LAST_STEP) return at ? placeStep() : itemsStep();
  const { quote, failure } = quoteState();
  return quote ? reviewStep(quote) : failure ? nothing : placeholder();
}

/**
 * @param {string} name the step
 * @returns {import('../../shared/frame.js').View}
 */
export function pickupFormView(name) {
  if (name === 'address') return address(module => module.addressView());
  const asked = Math.max(
    0,
    STEPS.findIndex(step => step.name === name),
  );
  const view = { title: awayTexts.fetched, layout: 'snug', key: 'pickup form', header: header(asked) };
  const hasCatalogue = haveSettled(['/v1/recycling-services', '/v1/pickup-items']);
  const hasRest = haveSettled(['/v1/pickup-slots', accountPath(), creditPath()]) && hasAddresses;
  if (!hasCatalogue || (asked && !hasRest)) return { ...view, content: placeholder() };
  if (!services()?.pickups || !offeredItems().length) {
    const content = withServices(() =>
      withData('/v1/pickup-items', () => emptyCard(awayTexts.noPickups, awayTexts.noPickupsWhy)),
    );
    return { title: view.title, back: '#/', content };
  }
  // The home search links to the form with an item chosen.
  const code = new URLSearchParams(location.search).get('item');
  if (code && offeredItems().some(item => item.code === code)) setItem(code, {});
  // An earlier answer may be missing after a direct link, or no longer be on offer.
  const unanswered = actionState.isBusy ? -1 : STEPS.slice(0, asked).findIndex(step => step.openQuestion());
  const at = unanswered < 0 ? asked : unanswered;
  if (code || at !== asked) history.replaceState(null, '', `${location.pathname}#/fetch/${STEPS[at]?.name}`);
  return {
    ...view,
    header: header(at),
    content: html`<form id="pickup" class="stack" novalidate @submit=${submitHandler(() => completeStep(at))}>
      ${stepContent(at)}
    </form>`,
    footer: dock(at),
  };
}
