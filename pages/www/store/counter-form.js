/// The order that is being taken at the counter: its fields, its draft and its quote.
import { toMinor } from '../shared/amounts.js';
import { requestJson, newIdempotencyKey, retryLater, sleep } from '../shared/api.js';
import { city } from '../shared/city.js';
import { loadDraft, saveDraft } from '../shared/draft.js';
import { errorMessage } from '../shared/i18n.js';
import { redraw } from '../shared/render.js';
import { priceOfWeight } from '../shared/weights.js';
import { sellingPrice } from './special/price.js';
import { itemOf, storeState } from './store-state.js';
import { texts } from './unlisted/texts.js';

/** A quote is requested after this pause in typing. */
const DEBOUNCE_MS = 400;

export const emptyForm = () => ({
  search: '',
  /** @type {Map<string, number>} the quantity by SKU */
  lines: new Map(),
  /**
   * The weighed lines, one for each weighing. A line has 0 grams until its weight is typed.
   * @type {{sku: string, grams: number, typed?: string}[]}
   */
  weights: [],
  /** Whether the order is for `unlisted` instead of the lines. */
  isCourierOnly: false,
  unlisted: { value: '', name: '', ageCheck: false, needsNoLicence: false },
  isBrought: true,
  address: '',
  name: '',
  phone: '',
  /** @type {'cash' | 'card_at_door' | 'paid'} */
  method: 'cash',
  /** @type {import('../shared/map/map.js').Point | null} */
  point: null,
  detail: '',
});
export let form = restoreForm();
/** @type {{quote: import('../types.js').Quote | null, error: string}} */
export const quoteState = { quote: null, error: '' };
let quoteRequests = 0;

/**
 * Restores the draft from before a reload.
 * @returns {ReturnType<typeof emptyForm>}
 */
function restoreForm() {
  const draft = loadDraft(`counter ${storeState.id}`);
  return draft ? { ...emptyForm(), ...draft, lines: new Map(draft.lines) } : emptyForm();
}

/** @param {ReturnType<typeof emptyForm>} next */
export function setForm(next) {
  form = next;
}

const hasItems = () => form.lines.size + form.weights.length > 0;
export const hasLines = () => (form.isCourierOnly ? Boolean(toMinor(form.unlisted.value)) : hasItems());
export const hasInput = () => Boolean(hasItems() || form.unlisted.value || form.address || form.name || form.phone);

export const saveForm = () =>
  saveDraft(`counter ${storeState.id}`, hasInput() ? { ...form, lines: [...form.lines] } : null);

const unlistedLine = ({ value, name, ...unlisted } = form.unlisted) => ({
  sku: 'unlisted',
  name: name.trim() || texts.goods,
  quantity: 1,
  unitPrice: { amount: toMinor(value), currency: city.currency },
  unlisted,
});

export const orderRequest = () => ({
  kind: 'counter',
  storeId: storeState.id,
  fulfilment: form.isBrought ? 'delivery' : 'pickup',
  lines: form.isCourierOnly
    ? [unlistedLine()]
    : [
        ...[...form.lines].map(([sku, quantity]) => {
          const item = itemOf(sku);
          return { sku, quantity, ...(item && { name: item.fullName ?? item.name, unitPrice: sellingPrice(item) }) };
        }),
        ...form.weights.map(({ sku, grams }) => {
          const item = itemOf(sku);
          return {
            sku,
            quantity: 1,
            weightGrams: grams,
            ...(item && { name: item.fullName ?? item.name, unitPrice: priceOfWeight(sellingPrice(item), grams) }),
          };
        }),
      ],
});

/** Saves the draft and requests a new quote after each change. */
export function refreshQuote() {
  quoteState.quote = null;
  quoteState.error = '';
  saveForm();
  redraw();
  const requestNumber = (quoteRequests += 1);
  const lacksWeight = !form.isCourierOnly && form.weights.some(({ grams }) => grams < 1);
  if (!hasLines() || lacksWeight || (form.isBrought && !form.point)) return;
  sleep(DEBOUNCE_MS)
    .then(() =>
      requestNumber === quoteRequests
        ? requestJson('POST', '/v1/quotes', {
            key: newIdempotencyKey(),
            body: { ...orderRequest(), ...(form.isBrought && { destination: form.point }) },
          })
        : null,
    )
    .then(
      next => {
        if (next && requestNumber === quoteRequests) {
          quoteState.quote = next;
          redraw();
        }
      },
      failure => {
        if (requestNumber === quoteRequests) {
          quoteState.error = errorMessage(failure);
          retryLater(failure, () => requestNumber === quoteRequests && refreshQuote());
          redraw();
        }
      },
    );
}
