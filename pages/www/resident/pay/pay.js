// The payment page for orders, bookings and pickups. Only the server decides whether a payment has succeeded.
import { now } from '../../shared/api.js';
import { loadDraft, saveDraft } from '../../shared/draft.js';
import { countdownDial, redraw, html, icon, live as current, nothing } from '../../shared/render.js';
import { formatTime, formatMoney, commonTexts } from '../../shared/i18n.js';
import { loadStored } from '../offline.js';
import { tryAction, actionState, actionError } from '../shared/action.js';
import { openPage } from '../shared/frame.js';
import { cachedGet, refresh, withData } from '../shared/cache.js';
import { usableWays } from '../shared/wallet.js';
import { minutesTo } from '../shared/time-text.js';
import { follow, isReusable, linkWeChat, liveOf, pay, progress, resume } from './checkout.js';
import { refundNotes } from './notes.js';
import { subjectInUrl } from './subjects.js';
import { texts } from './texts.js';
import { needsWeChat } from './wechat-only.js';

/** @typedef {import('../../types.js').Checkout} Checkout */
/** @typedef {import('../../types.js').CheckoutList} List */
/** @typedef {import('../../types.js').CheckoutWay} Way */
/** @typedef {import('../../types.js').Money} Money */
/** @typedef {import('./subjects.js').Subject} Subject */

/** The server refuses to start a checkout with less than this time left to pay, in ms. */
const MIN_TIME_LEFT_MS = 90_000;
/** Intervals of polling, in ms: while the provider is called, while the payer pays, and otherwise. */
const [OPENING, PAYING, IDLE] = [500, 2000, 10_000];

/** @type {Way | undefined} */
let chosen;
let isLeaving = false;

/** @param {string} page */
function leaveFor(page) {
  if (!isLeaving) location.replace(page);
  isLeaving = true;
}

/** @param {Way} way */
const nameOf = way =>
  way.startsWith('wechat')
    ? texts.providers.wechat
    : way.startsWith('alipay')
      ? texts.providers.alipay
      : texts.providers.card;

/** @param {List} list */
const appliedOf = ({ items }) => items.filter(each => each.outcome === 'applied');

/**
 * @param {string} iconName
 * @param {string} title
 * @param {string} text
 */
const status = (iconName, title, text) =>
  html`<section class="card centre" role="status">
    ${icon(iconName)}
    <h2>${title}</h2>
    ${text ? html`<p class="soft">${text}</p>` : nothing}
  </section>`;

/** @param {string} text */
const warning = text => html`<p class="note hot" role="alert">${icon('warn')}<span>${text}</span></p>`;

/** @param {Subject} subject */
const backLink = ({ kind, page }) =>
  kind === 'order'
    ? html`<a class="button" href="${page}#/cancel">${texts.cancelOrder}</a>`
    : html`<a class="button" href=${page}>${texts.see[kind]}</a>`;

/**
 * @param {Subject} subject
 * @param {Money} due
 * @param {string} until
 * @param {string} [seller]
 */
function dueCard(subject, due, until, seller) {
  const left = minutesTo(until);
  const summary = subject.summary(due);
  return html`<section class="card now" aria-label=${texts.toPay}>
      <div class="head">
        <p class="soft">${texts.toPay}</p>
        <b class="amount">${formatMoney(due)}</b>${countdownDial(left / 15, left, commonTexts.minutes)}
      </div>
      <dl class="facts particulars">
        ${
          seller
            ? html`<dt>${texts.seller}</dt>
                <dd>${seller}</dd>`
            : nothing
        }
        <dt>${texts.what}</dt>
        <dd>${summary?.what ?? '…'}</dd>
        <dt>${texts.deadline}</dt>
        <dd>${(summary?.isChange ? texts.unchangedAfter : texts.cancelledAfter)(formatTime(until))}</dd>
      </dl>
    </section>
    ${summary?.note ?? nothing}`;
}

/**
 * @param {Subject} subject
 * @param {List} list
 * @param {Money} due
 * @param {boolean} mayStart
 */
function paymentMethodList(subject, list, due, mayStart) {
  const live = liveOf(list);
  const usable = usableWays(list.ways);
  if (!usable.length)
    return html`${warning(needsWeChat(list.ways) ? texts.openInWeChat : texts.noWayHere)}${backLink(subject)}`;
  const ways = usable.filter(each => mayStart || isReusable(live, each));
  const last = loadStored('way to pay');
  const way = ways.find(each => each === (chosen ?? last)) ?? ways[0];
  if (!way)
    return html`${
      live ? status('again', texts.checking(nameOf(live.way)), texts.doNotPayTwice) : nothing
    }${warning(texts.tooLate)}${backLink(subject)}`;
  const [newest] = list.items;
  const trouble =
    progress.cashier === 'fail'
      ? globalThis.miniProgram
        ? texts.notOpened(texts.providers.wechat)
        : texts.cashierFailed
      : newest?.failure
        ? texts.notOpened(nameOf(newest.way))
        : newest?.outcome === 'wrong_amount'
          ? texts.wrongAmount
          : '';
  return html`${
      trouble
        ? warning(trouble)
        : live
          ? html`<p class="note" role="status">
              <span>${progress.cashier === 'cancel' ? texts.notPaidYet : texts.doNotPayTwice}</span>
            </p>`
          : nothing
    }
    ${
      progress.cashier === 'fail' && !globalThis.miniProgram
        ? html`<button ?disabled=${actionState.isBusy} @click=${() => tryAction(() => linkWeChat(subject))}>
            ${texts.linkAgain}
          </button>`
        : nothing
    }
    <fieldset>
      <legend class="sr">${texts.ways}</legend>
      <ul class="card list">
        ${ways.map(
          each =>
            html`<li>
              <label class="tick way-to-pay"
                >${icon(each === 'wechat_native' ? 'scan' : 'card')}
                <span class="grow"><b>${nameOf(each)}</b><small>${texts.hints[each]}</small></span>
                <input
                  type="radio"
                  name="way"
                  .checked=${current(each === way)}
                  @change=${() => {
                    chosen = each;
                    redraw();
                  }}
              /></label>
            </li>`,
        )}
      </ul>
    </fieldset>
    ${backLink(subject)}${actionError()}
    <button class="go big end" ?disabled=${actionState.isBusy} @click=${() => pay(subject, way, live)}>
      ${texts.pay(formatMoney(due))}
    </button>`;
}

/**
 * Renders the payment QR code. A real code opens the wallet's app; the demo's is a link to its simulated cashier.
 * @param {NonNullable<Checkout['action']>} action
 */
const qrCard = ({ svg = '', text = '' }) =>
  html`<section class="card centre">
    ${
      /^https?:/.test(text)
        ? html`<a class="button go big" href=${text} target="_blank" rel="noopener">${texts.demoCashier}</a>
            <p class="soft">${texts.noRealMoney}</p>`
        : nothing
    }
    <h2>${texts.scan}</h2>
    <img class="qr" alt=${texts.qrCode} src="data:image/svg+xml,${encodeURIComponent(svg)}" />
    <p class="soft">${texts.goesOn}</p>
  </section>`;

/**
 * @param {Subject} subject
 * @param {List} list
 * @param {Checkout} live
 * @param {boolean} mayStart
 */
function waitingCard(subject, list, live, mayStart) {
  const { way, action } = live;
  const name = nameOf(way);
  const isQr = action?.type === 'qr';
  return html`${
      !action
        ? status('clock', texts.opening(name), '')
        : isQr
          ? qrCard(action)
          : status('again', texts.checking(name), texts.doNotPayTwice)
    }
    <div class="pair">
      ${
        mayStart && usableWays(list.ways).length > 1
          ? html`<button
              @click=${() => {
                Object.assign(progress, { isChoosing: true, awaited: '' });
                redraw();
              }}
            >
              ${texts.anotherWay}
            </button>`
          : nothing
      }${backLink(subject)}
    </div>
    ${actionError()}
    ${
      action && !isQr && progress.cashier !== 'ok' && (mayStart || isReusable(live, way))
        ? html`<button class="go big end" ?disabled=${actionState.isBusy} @click=${() => pay(subject, way, live)}>
            ${texts.openAgain(name)}
          </button>`
        : nothing
    }`;
}

/**
 * @param {Subject} subject
 * @param {List} list
 */
function outcome(subject, list) {
  /**
   * The number of paid checkouts when this tab last showed an amount due. A booking can have several.
   * @type {number | null}
   */
  const before = loadDraft(`paying ${subject.id}`)?.applied ?? null;
  const applied = appliedOf(list);
  const isOver = subject.summary()?.isOver;
  const [paid] = applied.length > (before ?? 0) && !isOver ? applied : [];
  // A booking may have been paid long before this tab opened. A refund is explained here first.
  if (
    paid &&
    (before !== null || subject.kind === 'order') &&
    list.items.every(each => !each.outcome || each.outcome === 'applied')
  )
    leaveFor(subject.page);
  const isLate = list.due || isOver || Date.parse(loadDraft(`paying ${subject.id}`)?.until) <= now();
  return html`${
      paid
        ? status(
            'check',
            (before === null ? texts.paidAlready : texts.paid)(formatMoney(paid.amount)),
            nameOf(paid.way),
          )
        : isLate
          ? status('clock', texts.expired, texts.lateMoneyReturns)
          : status('check', texts.nothingDue, '')
    }
    ${refundNotes(list)}<a class="button go big end" href=${subject.page}>${texts.see[subject.kind]}</a>`;
}

/**
 * @param {Subject} subject
 * @param {List} list
 */
function content(subject, list) {
  const { due, until, seller } = list;
  if (!due || !until || Date.parse(until) <= now()) return outcome(subject, list);
  saveDraft(`paying ${subject.id}`, { applied: appliedOf(list).length, until });
  const live = liveOf(list);
  follow(subject, live);
  const mayStart = Date.parse(until) - now() > MIN_TIME_LEFT_MS;
  const isWaiting = live && !progress.isChoosing && usableWays(list.ways).includes(live.way);
  return html`${dueCard(subject, due, until, seller)}${
    isWaiting ? waitingCard(subject, list, live, mayStart) : paymentMethodList(subject, list, due, mayStart)
  }`;
}

/** @param {Subject} subject */
function poll({ id, checkouts }) {
  let [polledAt, isPolling] = [performance.now(), false];
  setInterval(async () => {
    /** @type {List | undefined} */
    const list = cachedGet(checkouts);
    const interval =
      list && liveOf(list)?.state === 'opening' ? OPENING : list?.due && list.items.length ? PAYING : IDLE;
    if (isPolling || document.hidden || performance.now() - polledAt < interval) return;
    [polledAt, isPolling] = [performance.now(), true];
    await refresh(interval === IDLE ? id : checkouts);
    isPolling = false;
  }, OPENING / 2);
}

const paymentSubject = subjectInUrl();

if (new URLSearchParams(location.search).get('from') === 'receipt')
  location.replace(loadStored('after receipt') ?? '/resident/');
else
  openPage(
    () =>
      paymentSubject
        ? {
            title: texts.title,
            back: paymentSubject.page,
            content: withData(paymentSubject.checkouts, list => content(paymentSubject, list)),
          }
        : { title: texts.title, back: '/resident/', content: status('check', texts.nothingDue, '') },
    () => {
      if (!paymentSubject) return;
      // The page opens without a tap on it, so a screen reader starts at its heading.
      setTimeout(() => document.querySelector('h1')?.focus());
      resume(paymentSubject);
      poll(paymentSubject);
    },
  );
