/// What the shop shows when it has no goods, or none that match a search.
import { html, icon, nothing } from '../../shared/render.js';
import { canBorrow } from '../shared/offered.js';
import { scope } from './basket.js';
import { closedText } from './catalogue.js';
import { texts } from './texts.js';

/**
 * Links to the searches for tools and services, which the shop does not sell.
 * @param {string} query
 */
export const otherSearchLinks = query =>
  html`<p class="stack elsewhere">
    <a class="button" href="/resident/nearby/?q=${encodeURIComponent(query)}">${texts.searchNearby(query)}</a>
    ${
      canBorrow(['tools'])
        ? html`<a class="button" href="/resident/borrow/?q=${encodeURIComponent(query)}#/tools"
            >${texts.searchTools(query)}</a
          >`
        : nothing
    }
  </p>`;

/** @param {string} query */
export const nothingFound = query =>
  closedText()
    ? html`<div class="stack empty">
        ${icon('clock')}
        <p><b>${closedText()}</b></p>
      </div>`
    : html`<div class="stack empty">
        ${icon('search')}
        <p><b>${query ? texts.notFound(query) : texts.nothingHere}</b></p>
        <p class="soft">${query ? texts.otherWord : scope.storeId ? '' : texts.nothingHereWhy}</p>
        ${query || scope.storeId ? nothing : html`<a class="button go" href="#/place">${texts.chooseAddress}</a>`}
      </div>`;
