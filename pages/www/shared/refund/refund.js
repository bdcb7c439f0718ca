/// The one refund dialog, for orders, bookings and pickups: tick items or type an amount, give a reason, and see who
/// bears it. The service computes every amount.
import { requestJson, requestWithRetry, sleep } from '../api.js';
import { convertFormValues } from '../form-values.js';
import { openFormDialog } from '../forms.js';
import { currencySign, errorMessage, formatMoney, toMajor, UserError } from '../i18n.js';
import { nameOf } from '../names.js';
import { html, icon, live, nothing, redraw } from '../render.js';
import { roleName, shareLabel } from './parties.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').RefundPreview} Preview */
/** @typedef {Preview['items'][number]} Item */
/** @typedef {Event & {target: HTMLInputElement}} InputEvent */
/**
 * @typedef {object} Options
 * @property {string} path of the order, booking or pickup; `/refund-previews` and `/refunds` are below it
 * @property {Record<string, string>} reasons the names of the service's reasons
 * @property {() => Promise<unknown>} reload reloads what the refund changes
 * @property {string} [title]
 * @property {() => unknown} [intro] shown first
 * @property {string} [reason] by default the first
 * @property {(itemId: string) => boolean} [isTicked] the items that start ticked; by default none
 * @property {number} [amount] the amount to start with, in minor units
 * @property {Record<string, string>} [itemNames] by id, for items that the service does not name
 * @property {import('./parties.js').PartyName} [partyName]
 * @property {string} [platformId] of the platform that placed the order
 */

/** The pause in typing after which the preview is requested. */
const TYPING_MS = 300;

/**
 * Opens the dialog. The page must render `dialogView`. It throws if nothing can be refunded.
 * @param {Options} options
 */
export async function openRefund(options) {
  const { path, reasons, reload } = options;
  const firstReason = options.reason ?? Object.keys(reasons)[0] ?? '';
  /** @type {(body: object) => Promise<Preview>} */
  const readPreview = body => requestJson('POST', `${path}/refund-previews`, { body });
  const first = await readPreview({ reason: firstReason });
  const { items, refundable, bearers } = first;
  const { currency } = refundable;
  // Without items, such as for a cancellation fee, the amount is the only choice.
  const firstAmount = options.amount ?? (items.length ? 0 : refundable.amount);
  const choice = {
    /** The ticked pieces, by item. */
    pieces: new Map(items.filter(item => options.isTicked?.(item.itemId)).map(item => [item.itemId, item.quantity])),
    /** Null while the amount follows the items. */
    typed: firstAmount ? toMajor(Math.min(firstAmount, refundable.amount), currency) : null,
    reason: firstReason,
    /** Empty while the bearer follows the reason. */
    bearer: '',
  };
  /** @type {{bearer: string, preview?: Preview, failure?: unknown, isThrown?: boolean}} */
  let shown = { bearer: first.bearer };
  let changes = 0;
  let updated = Promise.resolve();

  async function request() {
    const field = { name: 'amount', label: texts.amount, currency, min: 1, max: refundable.amount };
    const { amount } = await convertFormValues([{ ...field, kind: 'money' }], { amount: choice.typed?.trim() ?? '' });
    return {
      items: Array.from(choice.pieces, ([itemId, quantity]) => ({ itemId, quantity })),
      amount: amount ? { amount: Number(amount), currency } : undefined,
      reason: choice.reason,
      bearer: choice.bearer || undefined,
    };
  }

  /**
   * Applies a change, and requests its preview unless another change follows.
   * @param {Partial<typeof choice>} change
   * @param {number} [pauseMs]
   */
  function choose(change, pauseMs = 0) {
    Object.assign(choice, change);
    const number = ++changes;
    shown = { bearer: choice.bearer || shown.bearer };
    redraw();
    updated = sleep(pauseMs).then(async () => {
      if (number !== changes) return;
      /** @type {typeof shown} */
      let next;
      try {
        const body = await request();
        const preview = await readPreview(body);
        next = { bearer: preview.bearer, preview: body.items.length || body.amount ? preview : undefined };
      } catch (failure) {
        next = { bearer: shown.bearer, failure };
      }
      if (number === changes) shown = next;
      redraw();
    });
  }

  /**
   * @param {Item[]} changed
   * @param {(item: Item) => number} count
   */
  function tick(changed, count) {
    for (const item of changed)
      if (count(item)) choice.pieces.set(item.itemId, count(item));
      else choice.pieces.delete(item.itemId);
    choose({ typed: null });
  }

  /** @param {Item} item */
  function itemRow(item) {
    const names = /** @type {Record<string, string>} */ ({ ...texts.itemNames, ...options.itemNames });
    const name = nameOf({ name: item.name ?? '', secondName: item.secondName }) || (names[item.itemId] ?? item.itemId);
    const count = choice.pieces.get(item.itemId) ?? 0;
    /** @type {(label: string, iconName: string, by: number, isDisabled: boolean) => unknown} */
    const step = (label, iconName, by, isDisabled) =>
      html`<button aria-label=${label} ?disabled=${isDisabled} @click=${() => tick([item], () => count + by)}>
        ${icon(iconName)}
      </button>`;
    return html`<li>
      <label class="tick grow"
        ><input
          type="checkbox"
          .checked=${live(count > 0)}
          @change=${() => tick([item], () => (count ? 0 : item.quantity))}
        /><span class="grow"
          ><b>${name}</b
          ><small>${item.quantity > 1 ? `× ${item.quantity} · ` : ''}${formatMoney(item.amount)}</small></span
        ></label
      >${
        count && item.quantity > 1
          ? html`<span class="count"
              >${step(texts.oneLess(name), 'minus', -1, count === 1)}<output>${count}</output>${step(texts.oneMore(name), 'plus', 1, count === item.quantity)}</span
            >`
          : nothing
      }
    </li>`;
  }

  function itemList() {
    const isAll = items.every(item => choice.pieces.get(item.itemId) === item.quantity);
    return html`<ul class="list" aria-label=${texts.items}>
      ${items.map(itemRow)}
      ${
        items.length > 1
          ? html`<li>
              <label class="tick grow"
                ><input
                  type="checkbox"
                  .checked=${live(isAll)}
                  @change=${() => tick(items, item => (isAll ? 0 : item.quantity))}
                /><span class="grow">${texts.everything}</span></label
              >
            </li>`
          : nothing
      }
    </ul>`;
  }

  const bearerChoice = () =>
    html`<fieldset class="row wrap">
      <legend>${texts.whoBears}</legend>
      ${bearers.map(
        ({ bearer }) =>
          html`<label class="pick"
            ><input
              type="radio"
              name="bearer"
              .checked=${live(bearer === shown.bearer)}
              @click=${() => choose({ bearer })}
            /><span>${roleName(bearer)}</span></label
          >`,
      )}
    </fieldset>`;

  /** @param {Preview} preview */
  const outcome = ({ shares, amount, to, settlesClaim }) =>
    html`<dl class="bill">
        ${shares.map(
          share =>
            html`<div>
              <dt>${(share.amount.amount > 0 ? texts.bears : texts.getsBack)(shareLabel(share, options))}</dt>
              <dd><b>${formatMoney({ amount: Math.abs(share.amount.amount), currency })}</b></dd>
            </div>`,
        )}
      </dl>
      <p class="soft">
        ${amount.amount ? /** @type {Record<string, string>} */ (texts.to)[to] : ''}
        ${settlesClaim ? texts.settlesClaim : ''} ${texts.cannotUndo}
      </p>`;

  const isChosen = () => choice.pieces.size > 0 || Boolean(choice.typed?.trim());

  /** The dialog itself shows a failure that `run` has thrown. */
  const failureText = () => (shown.isThrown ? nothing : html`<p class="wrong">${errorMessage(shown.failure)}</p>`);

  const text = () =>
    html`${options.intro?.()}${items.length ? itemList() : nothing}
      <label class="field"
        >${texts.amount} (${currencySign(currency)})<small>${texts.upTo(formatMoney(refundable))}</small
        ><input
          inputmode="decimal"
          autocomplete="off"
          .value=${live(choice.typed ?? (shown.preview ? toMajor(shown.preview.amount.amount, currency) : ''))}
          @input=${(/** @type {InputEvent} */ { target }) => choose({ typed: target.value }, TYPING_MS)}
      /></label>
      <label class="field"
        >${texts.reason}<select @change=${(/** @type {InputEvent} */ { target }) => choose({ reason: target.value })}>
          ${Object.entries(reasons).map(
            ([reason, name]) => html`<option value=${reason} ?selected=${reason === firstReason}>${name}</option>`,
          )}
        </select></label
      >
      ${bearers.length > 1 ? bearerChoice() : nothing}
      <div role="status">
        ${
          shown.preview
            ? outcome(shown.preview)
            : shown.failure
              ? failureText()
              : isChosen()
                ? html`<p class="ghost"></p>`
                : nothing
        }
      </div>`;

  async function run() {
    if (!isChosen()) throw new UserError(texts.chooseFirst);
    const seenBearer = shown.bearer;
    if (shown.failure) choose({});
    await updated;
    const { preview, failure } = shown;
    if (failure) {
      shown.isThrown = true;
      throw failure;
    }
    if (preview?.bearer !== seenBearer) throw new UserError(texts.checkFirst);
    // The amount is sent too, so that the refund is never more than was shown.
    const amount = preview.amount.amount ? preview.amount : undefined;
    await requestWithRetry('POST', `${path}/refunds`, { ...(await request()), amount, bearer: preview.bearer }).finally(
      reload,
    );
  }

  if (isChosen()) choose({});
  openFormDialog({
    title: options.title ?? texts.refund,
    text,
    get button() {
      const { preview } = shown;
      if (!preview?.amount.amount) return texts.refund;
      if (preview.to === 'waived') return texts.waiveSum(formatMoney(preview.amount));
      return (preview.to === 'debt' ? texts.forgiveSum : texts.refundSum)(formatMoney(preview.amount));
    },
    successText: texts.refunded,
    run,
  });
}
