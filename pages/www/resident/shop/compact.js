/// The add button of a tile or a search result, which has no room for a quantity stepper.
import { nameOf } from '../../shared/names.js';
import { html, icon } from '../../shared/render.js';
import { itemOf } from './catalogue.js';
import { addOne, cartBadge, chooseText, countIn } from './controls.js';
import { openSheet } from './sheets.js';
import { texts } from './texts.js';

/**
 * @param {import('../../types.js').Product} product
 * @param {import('../../types.js').ProductSize} size
 */
export function compactAddButton(product, size) {
  const isOne = product.sizes.length === 1;
  return html`<button
    class="add go"
    aria-label=${isOne ? texts.add(nameOf(size)) : `${chooseText(product.sizes)} ${nameOf(product)}`}
    @click=${() => (isOne ? addOne(itemOf(product, size)) : openSheet('item', product))}
  >
    ${icon('plus')}${cartBadge(countIn(product))}
  </button>`;
}
