/// One item: how many there are, what it costs, what it is called, and what it looks like.
import { currencySign, toMajor } from '../shared/amounts.js';
import { insist, now } from '../shared/api.js';
import { city } from '../shared/city.js';
import { fieldPart, isUnderWay, once } from '../shared/deed.js';
import { draw, html, live, nothing, sheet, thumbs, tell } from '../shared/draw.js';
import { SMALL, camera, keepPhoto } from '../shared/photo.js';
import { convert } from '../shared/typed.js';
import { priceOfWeight, shownGrams, shownUnit } from '../shared/weights.js';
import { Sentence, reason, say } from '../shared/words.js';
import { itemName } from './goods/search.js';
import { goods } from './goods/words.js';
import { categoryList, changedPresentation, presentationFields, sizeField } from './presentation/presentation.js';
import { count, findItems, readItem, replaceItem, shop } from './shop.js';
import { words as terms } from './terms/words.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Item} Item */

/** The API's limit, in minor units. */
const HIGHEST_PRICE = 100_000_000;

/** @type {Partial<Item> | null} */
let edited = null;
let isUnknown = false;
/** What was looked for: perhaps the code of what is new. */
let code = '';
/** What it is to look like, `''`: nothing; undefined: as it does. @type {string | undefined} */
let photo;
let wrong = '';
/** Chosen in the form; undefined: as it is. @type {Item['unit']} */
let unit;
/** Counts what is opened: a photo may still be on its way when it is another item. */
let opened = 0;

/** @param {Partial<Item> | null} item @param {string} [search] */
export function edit(item, search = '') {
  edited = item;
  isUnknown = item !== null && !item.sku;
  code = search;
  photo = undefined;
  unit = undefined;
  wrong = '';
  opened += 1;
  draw();
  if (!item?.sku) return;
  // Others sell meanwhile. Without an answer, what was known is shown.
  readItem(item.sku).then(fresh => { if (edited === item) { edited = fresh; draw(); } }, () => {});
}

/** Whether it is one that the store does not know yet. */
export const isNew = () => isUnknown;
export const isOpen = () => edited !== null;

/** Keeps what was typed, as "save" does. @returns {Promise<boolean>} false: something is wrong, and it stays open */
export async function finish() {
  const form = /** @type {HTMLFormElement | null} */ (edited && document.querySelector('dialog form'));
  if (!form) return true;
  if (!form.reportValidity()) return false;
  await once('item', () => save(form));
  return !edited;
}

const isWeighed = () => (unit ?? edited?.unit) === 'weight';

/** As the form shows it, in minor units: per piece, per kilogram or per 500 g. @param {Partial<Item>} item */
const shownPrice = ({ price, unit: own }) => price && (own === 'weight' ? priceOfWeight(price, shownGrams()) : price).amount;

/** @param {Partial<Item>} item */
const barcodesOf = item => item.barcodes ?? (item.barcode ? [item.barcode] : []);

const pathOf = (/** @type {string} */ sku) => `/v1/stores/${shop.id}/items/${encodeURIComponent(sku)}`;

/** Only what was changed is sent: a count does not bring an old price back. @param {HTMLFormElement} from */
async function save(from) {
  const form = new FormData(from);
  const text = (/** @type {string} */ name) => String(form.get(name) ?? '').trim();
  const item = edited ?? {};
  const sku = item.sku && !isUnknown ? item.sku : text('sku');
  const currency = item.price?.currency ?? city.currency;
  const onHand = Math.round(Number(text('count')) * (isWeighed() ? 1000 : 1));
  const changesUnit = isWeighed() !== (item.unit === 'weight');
  const barcodes = form.getAll('code').map(each => String(each).trim()).filter(Boolean);
  try {
    const amount = Number((await convert([{ name: 'price', label: say.price, kind: 'money', currency, max: HIGHEST_PRICE }], { price: String(form.get('price')) })).price);
    // Saving would overwrite the item that has this code.
    if (isUnknown && /^\d{4,}$/.test(sku) && findItems(sku).some(each => [each.sku, ...barcodesOf(each)].some(known => known.replace(/^0+/, '') === sku.replace(/^0+/, '')))) {
      throw new Sentence(goods.barcodeTaken);
    }
    const changed = {
      ...(text('name') !== item.name && { name: text('name') }),
      ...((changesUnit || amount !== shownPrice(item)) && { price: { amount: isWeighed() ? amount * 1000 / shownGrams() : amount, currency } }),
      ...(changesUnit && { unit, onHand }),
      ...(barcodes.join() !== barcodesOf(item).join() && (barcodes.length ? { barcodes } : { barcode: '' })),
      ...(text('category') !== (item.category ?? '') && { category: text('category') }),
      ...changedPresentation(form, item),
      ...(text('licence') !== (item.licence ?? '') && { licence: text('licence') || undefined }),
      ...(form.has('onSale') !== (item.onSale ?? true) && { onSale: form.has('onSale') }),
      ...(form.has('kept') !== (item.kept ?? false) && { kept: form.has('kept') }),
      ...(form.has('cold') !== (item.cold ?? false) && { cold: form.has('cold') }),
    };
    if (isUnknown) {
      replaceItem(await insist('PUT', pathOf(sku), { ...changed, onHand, countedAt: new Date(now()).toISOString() }));
    } else {
      if (Object.keys(changed).length) {
        const { name, price, capability, licence } = await readItem(sku);
        replaceItem(await insist('PUT', pathOf(sku), { name, price, capability, licence, ...changed }));
      }
      // Confirming the number of a missing item is a count, too.
      if (!changesUnit && (onHand !== item.onHand || item.missingSince)) await count(sku, onHand);
    }
    if (photo) replaceItem(await insist('PUT', `/v1/stores/${shop.id}/items/${encodeURIComponent(sku)}/photo`, { photoId: photo }));
    else if (photo === '' && item.photoId) replaceItem(await insist('DELETE', `/v1/stores/${shop.id}/items/${encodeURIComponent(sku)}/photo`));
    edited = null;
    tell(say.saved);
  } catch (failure) {
    wrong = reason(failure);
    draw();
  }
}

/** @param {Blob} picture */
const take = picture => once('photo', async () => {
  const of = opened;
  try {
    const id = await keepPhoto(picture);
    if (of === opened) photo = id;
  } catch (failure) {
    wrong = reason(failure);
  }
});

/** @param {Partial<Item>} item */
function photoField({ photoId }) {
  const shown = { photoId: (photo ?? photoId) || undefined };
  const isBusy = isUnderWay('photo');
  return html`<div class="row wrap photos">${thumbs([shown])(shown)}
    ${isBusy ? html`<p role="status">${words.sendingPhoto}</p>` : camera(shown.photoId ? words.otherPhoto : words.addPhoto, take, '', SMALL)}
    ${shown.photoId && !isBusy ? html`<button type="button" class="plain" @click=${() => { photo = ''; draw(); }}>${words.noPhoto}</button>` : nothing}</div>`;
}

/** Whoever types a number means all of it. @param {FocusEvent} event */
const select = ({ target }) => { if (target instanceof HTMLInputElement && (target.type === 'number' || target.name === 'price')) target.select(); };

/** @param {string} label @param {string} name @param {string | number | undefined} value @param {string} type */
const field = (label, name, value, type = 'text') => html`<label class="field">${label}<input name=${name} type=${type} @focus=${select} min=${type === 'number' ? 0 : nothing} step=${type === 'number' && isWeighed() ? 0.001 : nothing} inputmode=${name === 'price' ? 'decimal' : nothing} .value=${String(value ?? '')} ?required=${name !== 'category'} list=${name === 'category' ? 'categories' : nothing} autocomplete="off"></label>`;

/** @param {string} label @param {string} name @param {boolean} value */
const tick = (label, name, value) => html`<label class="tick grow"><input type="checkbox" name=${name} .checked=${value}><span>${label}</span></label>`;

const unitField = () => html`<fieldset class="row wrap"><legend class="sr">${goods.soldBy}</legend>${/** @type {const} */ (['piece', 'weight']).map(each => html`
  <label class="pick"><input type="radio" name="unit" .checked=${live(isWeighed() === (each === 'weight'))} @change=${() => { unit = each; draw(); }}><span>${each === 'weight' ? goods.byWeight : goods.byPiece}</span></label>`)}</fieldset>`;

/** One field for each barcode, and an empty one. Fields named `code` receive a scanner's input. @param {Partial<Item>} item */
const barcodeFields = item => html`<div class="pair">${[...barcodesOf(item), ''].map((barcode, index) => html`
  <label class="field">${barcode ? goods.barcodeNumber(index + 1) : goods.addBarcode}<input name="code" inputmode="numeric" pattern="[0-9]{4,14}" .value=${barcode} autocomplete="off"></label>`)}</div>`;

/** Null while none is open. */
export const itemSheet = () => edited && sheet(isUnknown ? words.newItem : itemName(edited), html`
  <form class="stack" @submit=${(/** @type {SubmitEvent} */ event) => { event.preventDefault(); once('item', () => save(/** @type {HTMLFormElement} */ (event.target))); }}>
    ${isUnknown ? field(words.barcode, 'sku', code) : nothing}
    ${field(isWeighed() ? goods.kilograms : words.onTheShelf, 'count', edited.onHand && edited.unit === 'weight' ? edited.onHand / 1000 : edited.onHand, 'number')}
    ${unitField()}
    <div class="pair">${field(`${say.price} (${currencySign(edited.price?.currency)}${isWeighed() ? `/${shownUnit()}` : ''})`, 'price', edited.price && toMajor(shownPrice(edited) ?? 0, edited.price.currency))}${field(words.category, 'category', edited.category)}</div>
    ${categoryList()}
    ${field(say.name, 'name', edited.name)}
    ${sizeField(edited)}
    ${isUnknown ? nothing : barcodeFields(edited)}
    ${fieldPart({ name: 'licence', label: terms.licenceNeeded, kind: 'choice', value: edited.licence ?? '', isOptional: true, options: [['', terms.noneNeeded], ...Object.entries(terms.kinds)] })}
    ${edited.categoryLicence ? html`<p class="soft">${terms.byCategory(terms.kinds[edited.categoryLicence])}</p>` : nothing}
    <div class="row">${tick(words.onSale, 'onSale', edited.onSale ?? true)}${tick(words.cold, 'cold', edited.cold ?? false)}</div>
    <div class="row">${tick(terms.kept, 'kept', edited.kept ?? false)}</div>
    ${photoField(edited)}
    ${presentationFields(edited)}
    <p class="wrong" role="alert">${wrong}</p>
    <button class="go big" ?disabled=${isUnderWay('item') || isUnderWay('photo')}>${say.save}</button>
  </form>`, () => edit(null));
