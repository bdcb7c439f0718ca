/// Payment methods: the wallets that work in this browser first, then credit, then payment on delivery.
import { html, icon, nothing } from '../../../shared/render.js';
import { formatMoney } from '../../../shared/i18n.js';
import { storeNameIn } from '../../../shared/names.js';
import { saveStored, loadStored } from '../../offline.js';
import { needsWeChat } from '../../pay/wechat-only.js';
import { me } from '../../shared/frame.js';
import { cachedGet, loadErrorOf } from '../../shared/cache.js';
import { canPayOnline, isFramed, usableWays } from '../../shared/wallet.js';
import { basket, chooseFulfilment, saveBasket, scope } from '../basket.js';
import { closeSheet, sheetWithClose } from '../sheets.js';
import { goToNextStep } from '../steps.js';
import { texts as shopTexts } from '../texts.js';
import { totalOf } from './coupon-choice.js';
import { quoteState, ensureQuote } from './quote.js';
import { texts } from './texts.js';

/** @typedef {{method: import('../basket.js').Method, way?: string, icon: string, name: string, hint: string}} Option */

/**
 * The last quote with a price, so that the list stays while the next one loads.
 * @type {import('../../../types.js').Quote | null}
 */
let priced = null;

/**
 * @param {string} way
 * @returns {Option}
 */
function wallet(way) {
  const provider = way.startsWith('wechat') ? 'wechat' : way.startsWith('alipay') ? 'alipay' : 'card';
  return {
    method: 'provider',
    way,
    icon: provider === 'wechat' ? 'help' : 'card',
    name: texts.wallets[provider],
    hint: priced?.checkoutWays ? texts.paidTo(storeNameIn(priced)) : texts.payOnline,
  };
}

const debts = () => priced?.debts ?? [];

/**
 * Agents do not spend a resident's credit.
 * @returns {import('../../../types.js').Money | undefined}
 */
const creditBalance = () => (me.isAgent ? undefined : cachedGet(`/v1/residents/${me.id}/credit`)?.balance);

/** @returns {Option[]} */
function options() {
  if (quoteState.quote?.total) priced = quoteState.quote;
  const isDelivered = basket.fulfilment === 'delivery';
  const balance = creditBalance();
  // A store that is paid directly has its own wallets, or none.
  const list = usableWays().length ? usableWays(priced?.checkoutWays).map(wallet) : [];
  const offered = cachedGet('/v1/payment-methods');
  // Many cities take no cards, so that option waits for the response.
  const takesCards = offered ? offered.cardAtDoor !== false : loadErrorOf('/v1/payment-methods');
  const paysInPerson = !debts().length || priced?.total?.amount === 0;
  if (paysInPerson && (isDelivered ? offered?.cashAtDoor !== false : !scope.machineId))
    list.push({
      method: 'cash',
      icon: 'till',
      ...(isDelivered ? texts.cash : texts.cashAtStore),
      ...(!isDelivered && scope.hasBagNames && { name: texts.cashAtPoint }),
    });
  if (paysInPerson && isDelivered && takesCards)
    list.push({ method: 'card_at_door', icon: 'scan', ...texts.cardAtDoor });
  if (balance && balance.amount >= (totalOf(priced)?.amount ?? Infinity))
    list.push({ method: 'credit', icon: 'again', name: texts.credit, hint: texts.balance(formatMoney(balance)) });
  if (!usableWays().length && canPayOnline() && offered?.online !== false)
    list[isFramed ? 'unshift' : 'push']({ method: 'provider', icon: 'card', ...texts.demoCard });
  return list;
}

export const noPaymentText = () =>
  scope.machineId ? texts.machineNeedsPayment : debts().length ? texts.payDebtFirst : texts.noPayment;

export const hasPaymentOptions = () => options().length > 0;

/** @param {Option} option */
function select({ method, way }) {
  basket.method = method;
  if (way) saveStored('way to pay', way);
  saveBasket();
}

/** @param {Option} option */
function choose(option) {
  basket.isMethodChosen = true;
  select(option);
}

/**
 * Preselects a method until the buyer has chosen one.
 * @returns {Option | undefined} undefined if the chosen one does not work for this order
 */
export function selected() {
  const list = options();
  const method = basket.isMethodChosen ? basket.method : list[0]?.method;
  const matching = list.filter(each => each.method === method);
  const option = matching.find(({ way }) => way === loadStored('way to pay')) ?? matching[0];
  if (option && (option.method !== basket.method || (option.way && option.way !== loadStored('way to pay'))))
    select(option);
  return option;
}

/**
 * @param {Option} option
 * @param {Option | undefined} current
 */
const isSame = (option, current) => option.method === current?.method && option.way === current.way;

const weChatNote = () =>
  needsWeChat(priced?.checkoutWays) ? html`<p class="note">${texts.openInWeChat}</p>` : nothing;

const debtNotes = () =>
  debts().map(
    ({ orderId, amount }) =>
      html`<p class="note hot">
        <span>${texts.debt(formatMoney(amount))}</span><a href="/resident/order/?id=${orderId}">${texts.seeOrder}</a>
      </p>`,
  );

export const paymentNotes = () => html`${debtNotes()}${weChatNote()}`;

/**
 * @param {Omit<Option, 'method'>} option
 * @param {boolean} isChosen
 * @param {() => void} [onClick] omitted if it cannot be chosen
 */
const optionButton = (option, isChosen, onClick) =>
  html`<li>
    <button
      class="choice ${isChosen ? 'state' : ''}"
      aria-pressed=${String(isChosen)}
      ?disabled=${!onClick}
      @click=${onClick}
    >
      ${icon(option.icon)}<span class="grow">${option.name}<small>${option.hint}</small></span>
    </button>
  </li>`;

/** Credit pays a whole order or none of it. */
function tooLittleCredit() {
  const [balance, total] = [creditBalance(), totalOf(priced)];
  if (!balance?.amount || !total || balance.amount >= total.amount) return nothing;
  return optionButton(
    { icon: 'again', name: texts.credit, hint: texts.tooLittleCredit(formatMoney(balance), formatMoney(total)) },
    false,
  );
}

/** @param {() => void} onChosen */
function optionButtons(onChosen) {
  const current = selected();
  return html`${options().map(option =>
    optionButton(option, isSame(option, current), () => {
      choose(option);
      onChosen();
    }),
  )}${tooLittleCredit()}`;
}

export const paymentSheet = () =>
  sheetWithClose(
    texts.payment,
    html`<h2>${texts.payment}</h2>
      <ul class="stack">
        ${optionButtons(closeSheet)}
      </ul>`,
  );

/** The payment step as a separate screen, used in large-text mode. */
export function paymentView() {
  ensureQuote();
  const current = selected();
  return {
    title: texts.payment,
    back: '#/',
    content: html`<h2 class="say">${texts.howToPay}</h2>
      <ul class="stack">
        ${
          hasPaymentOptions()
            ? nothing
            : html`<li class="stack">
                <p class="note hot">${noPaymentText()}</p>
                ${scope.machineId || debts().length ? nothing : html`<button @click=${() => chooseFulfilment('pickup')}>${shopTexts.pickUpInstead}</button>`}
              </li>`
        }
        ${optionButtons(() => goToNextStep('payment'))}
      </ul>
      ${paymentNotes()}${current ? html`<button class="go big end" @click=${() => goToNextStep('payment')}>${texts.next}</button>` : nothing}`,
  };
}
