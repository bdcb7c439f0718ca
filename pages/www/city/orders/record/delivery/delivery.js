/// The menu in which an operator corrects an order's delivery.
import { now, requestJson, requestWithRetry } from '../../../../shared/api.js';
import { openFormDialog } from '../../../../shared/forms.js';
import { commonTexts, formatMoney } from '../../../../shared/i18n.js';
import { polledByKey } from '../../../../shared/polling.js';
import { html, nothing } from '../../../../shared/render.js';
import { actionMenu } from '../../../records/action-menu.js';
import { texts } from './texts.js';

/** @typedef {import('../../../../types.js').Delivery} Delivery */
/** @typedef {import('../../../../shared/forms.js').Field} Field */
/**
 * @typedef {{
 *   label: string,
 *   means: string,
 *   fields?: Field[],
 *   send: (values: Record<string, string>) => Promise<unknown>,
 * }} Action
 */

/** @type {(id: string) => import('../../../../shared/polling.js').Polled<Delivery>} */
const deliveries = polledByKey(id => requestJson('GET', `/v1/deliveries/${id}`), 4);

/** @type {Field[]} */
const REASON = [{ name: 'note', label: texts.reason }];

/**
 * @param {Delivery} delivery
 * @returns {Action}
 */
const handOver = ({ deliveryId, collect, cardPossible, ageRestricted }) => ({
  label: texts.handOver,
  means: texts.handOverMeans,
  fields: /** @type {Field[]} */ (
    [
      { name: 'code', label: commonTexts.codes.delivery },
      collect && {
        name: 'method',
        label: `${texts.paidBy} · ${formatMoney(collect.amount)}`,
        kind: 'choice',
        value: collect.method,
        options: Object.entries(texts.methods).filter(([method]) => method === 'cash' || cardPossible),
      },
      ageRestricted && { name: 'age', label: texts.ageChecked, kind: 'tick' },
    ].filter(Boolean)
  ),
  send: ({ code = '', method, age }) =>
    requestWithRetry('POST', `/v1/deliveries/${deliveryId}/hand-over`, {
      proof: 'recipient_code',
      recipientCode: code.replace(/\s/g, ''),
      collected: collect && { method, amount: collect.amount },
      ageChecked: ageRestricted && Boolean(age),
    }),
});

/**
 * The actions that the delivery's state allows.
 * @param {Delivery} delivery
 * @returns {Action[]}
 */
function actionsOf(delivery) {
  const { deliveryId: id, state, changedAt, collected, resumable, cell } = delivery;
  const isResumable = state === 'picked_up' || state === 'at_dropoff' || resumable;
  const isOverdue = Date.parse(delivery.courierOverdueAt ?? '') <= now();
  const method = collected?.method === 'cash' ? 'card_at_door' : 'cash';
  /** @type {(Action | false | undefined)[]} */
  const actions = [
    (isResumable || state === 'at_pickup') &&
      !cell?.openedAt && {
        label: texts.undo[/** @type {'returning'} */ (state)],
        means: texts.undoMeans,
        fields: REASON,
        send: ({ note }) => requestWithRetry('POST', `/v1/deliveries/${id}/undo`, { state, changedAt, note }),
      },
    (state === 'assigned' || state === 'at_pickup') && {
      label: texts.otherCourier,
      means: texts.otherCourierMeans,
      send: () => requestWithRetry('POST', `/v1/deliveries/${id}/withdraw`, { reason: 'other' }),
    },
    ((state === 'pending' && Boolean(delivery.ownDelivery)) || (isOverdue && !cell)) && {
      label: texts.storeDelivers,
      means: texts.storeDeliversMeans,
      send: () => requestWithRetry('POST', `/v1/deliveries/${id}/take-over`),
    },
    isResumable && !cell && handOver(delivery),
    delivery.canSendAgain && {
      label: texts.sendAgain,
      means: texts.sendAgainMeans,
      send: () => requestWithRetry('POST', `/v1/deliveries/${id}/send-again`),
    },
    state === 'returning' && {
      label: texts.back,
      means: texts.backMeans,
      send: () => requestWithRetry('POST', `/v1/deliveries/${id}/return`, {}),
    },
    collected && {
      label: texts.wasPaid[method],
      means: texts.paymentMeans(formatMoney(collected.amount)),
      fields: REASON,
      send: ({ note }) => requestWithRetry('POST', `/v1/deliveries/${id}/correct-payment`, { method, note }),
    },
  ];
  return actions.flatMap(action => action || []);
}

/** @param {import('../../../../types.js').Order} order */
export function deliveryMenu({ delivery, endedAt, payment }) {
  const isPaidAtDoor = payment?.method === 'cash' || payment?.method === 'card_at_door';
  // An ended order's delivery is read only if it can still be corrected, because old ones are deleted.
  if (!delivery || (endedAt && delivery.state !== 'returning' && !(delivery.state === 'delivered' && isPaidAtDoor)))
    return nothing;
  const source = deliveries(delivery.deliveryId);
  const actions = source.value ? actionsOf(source.value) : [];
  /** @param {Action} action */
  const open = ({ label, means, fields, send }) =>
    openFormDialog({
      title: label,
      text: () => html`<p>${means}</p>`,
      fields,
      button: texts.confirm,
      run: async values => {
        await send(values);
        await source.reload();
      },
      successText: texts.done,
    });
  return actionMenu(
    texts.title,
    actions.map(action => html`<button @click=${() => open(action)}>${action.label}</button>`),
  );
}
