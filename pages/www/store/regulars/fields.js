/// The fields that a standing order shares with a member's single order: the sets, and the delivery.
import { AddressForm } from '../../shared/address-form/form.js';
import { city } from '../../shared/city.js';
import { formField, parseFormValues } from '../../shared/forms.js';
import { UserError, formatMoney } from '../../shared/i18n.js';
import { html } from '../../shared/render.js';
import { itemName } from '../goods/search.js';
import { sellingPrice } from '../special/price.js';
import { itemOf, storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/forms.js').Field} Field */
/** @typedef {import('../../shared/forms.js').FormValues} FormValues */
/** @typedef {import('./list.js').Regular} Regular */
/** @typedef {Regular['delivery']} Delivery */

const aroundStore = storeState.profile ? [storeState.profile.point] : undefined;

export const position = new AddressForm({
  around: () => aroundStore,
  isInline: true,
  canLocate: false,
  coverage: null,
  near: () => storeState.profile?.point,
  spots: storeState.profile ? [{ at: storeState.profile.point, icon: 'shop' }] : [],
});

/**
 * @param {string[]} skus
 * @param {Regular['lines']} lines
 */
export const setFields = (skus, lines) =>
  html`<div class="pair">
    ${skus.map(sku => {
      const item = itemOf(sku);
      return formField({
        name: `set ${sku}`,
        label: item ? `${itemName(item)} ${formatMoney(sellingPrice(item))}` : sku,
        kind: 'number',
        min: 0,
        max: 99,
        value: lines.find(line => line.sku === sku)?.quantity ?? '',
        isOptional: true,
      });
    })}
  </div>`;

/** @param {FormValues} values */
export function linesOf(values) {
  const lines = Object.entries(values)
    .filter(([name, count]) => name.startsWith('set ') && Number(count))
    .map(([name, count]) => ({ sku: name.slice('set '.length), quantity: Number(count) }));
  if (!lines.length) throw new UserError(texts.chooseSets);
  return lines;
}

/**
 * @param {Delivery} saved
 * @returns {Field[]}
 */
const deliveryFields = saved => [
  { name: 'address', label: texts.address, value: position.isChosen() ? position.text() : saved?.address, max: 300 },
  { name: 'phone', label: texts.phone, kind: 'tel', value: saved?.phone },
  { name: 'note', label: texts.note, hint: texts.noteHint, value: saved?.note, max: 200, isOptional: true },
  { name: 'fee', label: texts.fee, hint: texts.feeHint, kind: 'money', value: saved?.fee?.amount, isOptional: true },
];

/** @param {Delivery} [saved] */
export const deliveryPart = saved => html`${position.view()}${deliveryFields(saved).map(formField)}`;

/**
 * @param {FormValues} values
 * @param {Delivery} [saved]
 * @returns {Promise<NonNullable<Delivery>>}
 */
export async function deliveryOf(values, saved) {
  const { lat, lng } = position.confirmPoint();
  const { address = '', phone = '', note, fee } = await parseFormValues(deliveryFields(saved), values);
  return {
    point: { lat, lng, datum: 'wgs84' },
    address,
    phone,
    note: note || undefined,
    fee: fee ? { amount: Number(fee), currency: city.currency } : undefined,
  };
}
