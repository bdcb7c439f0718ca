/// One product: its picture, description, sizes and seller.
import { redraw, html, nothing } from '../../shared/render.js';
import './sheet-styles.js';
import { itemPicture } from '../../shared/goods.js';
import { formatEnd } from '../../shared/end-time.js';
import { formatMoney } from '../../shared/i18n.js';
import { inLanguage, nameOf, localizeSize } from '../../shared/names.js';
import { unitPrice } from '../../shared/unit-price.js';
import { countOf, lineKey } from './basket.js';
import { isAheadOnly, itemOf, sellerName } from './catalogue.js';
import { addOne, cartBadge, priceOf, shownSize, stepper, struckOut } from './controls.js';
import { sellerRow } from './seller/seller.js';
import { closeSheet, sheetOf, sheetWithClose } from './sheets.js';
import { texts } from './texts.js';

/** A line of a description that becomes a row, such as `Origin: Portugal`. */
const PARTICULAR = /^([^:：]{1,24})(?:: |：)\s*(\S.*)$/;

/**
 * Renders a description's text, and apart from it the lines that have a label. An imported file cannot hold line breaks,
 * so ` | ` also ends a line.
 * @param {string} description
 */
function descriptionParts(description) {
  const lines = description.split(/\n| \| /).map(line => line.trim());
  const text = lines.filter(line => line && !PARTICULAR.test(line)).join('\n');
  const rows = lines.map(line => PARTICULAR.exec(line)).filter(Boolean);
  return {
    text: text ? html`<p class="described">${text}</p>` : nothing,
    rows: rows.length
      ? html`<dl class="particulars boxed">
          ${rows.map(
            row =>
              html`<dt>${row?.[1]}</dt>
                <dd>${row?.[2]}</dd>`,
          )}
        </dl>`
      : nothing,
  };
}

/**
 * The same goods at another store: at the regular price of the store that is asked first, which may save a second
 * order, or at a special price that can only be ordered ahead.
 * @param {ReturnType<typeof itemOf> & {regular?: import('../../types.js').ProductSize}} item
 */
const otherOffer = item =>
  item.regular
    ? { ...item, formerPrice: undefined, ...item.regular }
    : item.specialElsewhere && { ...item, ...item.specialElsewhere };

/** @param {ReturnType<typeof itemOf>} item */
function otherOfferRow(item) {
  const other = otherOffer(item);
  if (!other) return nothing;
  return html`<div class="row wrap other-offer">
    <span class="grow"
      >${item.specialElsewhere ? texts.specialElsewhere : texts.regularElsewhere}<small
        >${[sellerName(other.storeId), isAheadOnly(other) && texts.aheadOnly].filter(Boolean).join(' · ')}</small
      ></span
    >${priceOf(other)}${stepper(other, item.unit === 'weight')}
  </div>`;
}

/** The `lineKey` of the selected size. */
let chosen = '';

/** @param {import('../../types.js').Product} product */
export function itemSheet(product) {
  const { sizes } = product;
  const inStock = sizes.filter(each => each.availability !== 'sold_out');
  const size =
    sizes.find(each => lineKey(each) === chosen) ??
    inStock.find(countOf) ??
    inStock.find(each => each.matched && !each.soldOutUntil) ??
    shownSize(product);
  if (!size) return nothing;
  chosen = lineKey(size);
  const item = itemOf(product, size);
  const isWeighed = item.unit === 'weight';
  const details = [
    sizes.length === 1 && size.size && localizeSize(size.size),
    unitPrice(size),
    isWeighed && texts.byWeight,
    product.ageRestricted && texts.adultsOnly,
    size.soldOutUntil ? texts.soldOutToday : isAheadOnly(size) && texts.aheadOnly,
    size.specialUntil && texts.specialUntil(formatEnd(size.specialUntil)),
  ];
  const description = descriptionParts(inLanguage(product.details, product.secondDetails));
  const add = () => {
    // The second tap of a double tap finds the sheet closed.
    if (!sheetOf('item')) return;
    addOne(item);
    closeSheet();
  };
  return sheetWithClose(
    nameOf(product),
    html`${itemPicture(item, 'poster')}
      <div class="row wrap">
        <h2 class="grow say">${nameOf(product)}<small>${details.filter(Boolean).join(' · ')}</small></h2>
        <span class="asked">${priceOf(item)}</span>
      </div>
      ${description.text}
      ${
        sizes.length > 1
          ? html`<fieldset>
              <legend class="sr">${texts.size}</legend>
              <div class="sizes">
                ${sizes.map(
                  each =>
                    html` <label class="pick"
                      ><input
                        type="radio"
                        name="size"
                        .checked=${each === size}
                        ?disabled=${each.availability === 'sold_out'}
                        @change=${() => {
                          chosen = lineKey(each);
                          redraw();
                        }}
                      /><span
                        >${each.size ? localizeSize(each.size) : nameOf(each)}${sizes.some(other => other.size === each.size && other.storeId !== each.storeId) ? html`<small>${sellerName(each.storeId)}</small>` : nothing}<small
                          >${
                            each.availability === 'sold_out'
                              ? texts.soldOut
                              : each.soldOutUntil
                                ? texts.soldOutToday
                                : each.unit === 'weight'
                                  ? texts.byWeight
                                  : html`${formatMoney(each.price)}${each.formerPrice ? struckOut(each.formerPrice) : nothing}`
                          }</small
                        ></span
                      >${cartBadge(countOf(each))}</label
                    >`,
                )}
              </div>
            </fieldset>`
          : nothing
      }
      ${
        countOf(item)
          ? html`<div class="row"><b class="grow">${texts.inCart}</b>${stepper(item, isWeighed)}</div>`
          : nothing
      }
      ${otherOfferRow(item)}${description.rows}${sellerRow(item.storeId)}
      ${
        countOf(item) || countOf(otherOffer(item) ?? item)
          ? html`<button class="big go end" @click=${closeSheet}>${texts.done}</button>`
          : html`<button class="big go end" ?disabled=${size.availability === 'sold_out'} @click=${add}>
              <span class="grow">${size.availability === 'sold_out' ? texts.soldOut : texts.addToCart}</span
              >${priceOf(item)}
            </button>`
      }`,
  );
}
