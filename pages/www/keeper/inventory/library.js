/// The inventory of a tool library: a search, the categories, and each tool's units with their states.
import { scanButton } from '../../shared/camera-scan.js';

import { nameOf } from '../../shared/names.js';
import { html, icon, live, nothing, redraw } from '../../shared/render.js';
import { resourceIllustration } from '../../shared/resource-picture.js';
import { loadStyles } from '../../shared/styles.js';

import { holderLink } from '../holder.js';
import { texts as keeperTexts } from '../texts.js';
import { categoriesOf, countIn, labelled, matching, unitsInService } from './stock.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('../../types.js').Unit} Unit */

await loadStyles(new URL('library.css', import.meta.url));

const PAGE_SIZE = 50;
const FIRST_CATEGORIES = 12;
const METER_MARKS = 16;
const ORDER = ['on_shelf', 'out', 'overdue', 'damaged'];

const view = {
  typed: '',
  category: '',
  /** @type {Unit['status'] | 'all'} */
  state: 'all',
  shown: PAGE_SIZE,
  showsAllCategories: false,
  openId: '',
};

/** @param {Partial<typeof view>} change */
function show(change) {
  Object.assign(view, change);
  redraw();
}

/** @param {Partial<typeof view>} change */
const filterBy = change => show({ ...change, shown: PAGE_SIZE });

/** A search covers all tools, so that a scanned label is always found. */
const find = (/** @type {string} */ typed) => filterBy({ typed, category: '', state: 'all' });

/** @param {Resource[]} tools */
function rail(tools) {
  const categories = categoriesOf(tools);
  const shown = view.showsAllCategories ? categories : categories.slice(0, FIRST_CATEGORIES);
  const entry = (/** @type {string} */ category, /** @type {number} */ count) =>
    html`<button aria-pressed=${view.category === category} @click=${() => filterBy({ category })}>
      <span>${category || texts.allTools}</span><small>${count}</small>
    </button>`;
  return html`<nav class="rail" aria-label=${texts.categories}>
    ${entry('', tools.length)}<a class="button" href="#/things/rooms">${texts.rest}</a>
    ${shown.length ? html`<h2>${texts.categories}</h2>` : nothing}${shown.map(([name, count]) => entry(name, count))}
    ${shown.length < categories.length ? html`<button class="plain" @click=${() => show({ showsAllCategories: true })}>${texts.moreCategories(categories.length - shown.length)}</button>` : nothing}
  </nav>`;
}

const STATES = { ...texts.states, lost: keeperTexts.isLost, retired: keeperTexts.takenAway };

/** @param {Unit} unit */
const pieceCard = unit =>
  html`<li data-state=${unit.status}>
    <b>${unit.code}</b>${unit.holder ? holderLink(unit) : html`<small>${STATES[unit.status]}</small>`}
  </li>`;

/** @param {Resource} tool */
function shelfCell(tool) {
  const pieces = unitsInService(tool);
  if (tool.retired) return html`<span class="soft">${keeperTexts.isRetired}</span>`;

  const states = pieces.map(piece => piece.status).sort((one, other) => ORDER.indexOf(one) - ORDER.indexOf(other));
  return html`<b>${countIn([tool], 'on_shelf')}</b> <span class="soft">${texts.of(pieces.length)}</span>
    <span class="shelf-meter" aria-hidden="true"
      >${states.length > METER_MARKS ? nothing : states.map(state => html`<i data-state=${state}></i>`)}</span
    >`;
}

/**
 * @param {Resource} tool
 * @param {boolean} isOpen
 */
function toolRow(tool, isOpen) {
  const found = labelled(tool, view.typed);
  const pieces = found.length ? found : unitsInService(tool);
  const { loanDays, renewals } = tool.rules;
  const [category, ...others] = tool.categories ?? [];
  return html`<li class=${isOpen ? 'is-open' : ''}>
    <div class="stock-row">
      <a class="quiet row" href="#/things/${tool.resourceId}"
        >${resourceIllustration(tool)}<span class="grow"
          ><b>${nameOf(tool)}</b
          ><small>${category && others.length ? texts.andMore(category, others.length) : category}</small></span
        ></a
      >
      <div>${shelfCell(tool)}</div>
      <div class="stock-loan">
        ${loanDays ? texts.days(loanDays) : texts.byTheHour}${renewals ? html`<small>${texts.renewals(renewals)}</small>` : nothing}
      </div>
      <button
        class="plain square"
        aria-expanded=${isOpen}
        aria-label=${texts.unitsOf(nameOf(tool))}
        @click=${() => show({ openId: isOpen ? '' : tool.resourceId })}
      >
        ${icon(isOpen ? 'down' : 'go')}
      </button>
    </div>
    ${
      isOpen
        ? html`<ul class="pieces">
            ${pieces.map(pieceCard)}
          </ul>`
        : nothing
    }
  </li>`;
}

/** @param {Resource[]} tools */
function stateFilters(tools) {
  const states = /** @type {const} */ (['all', 'out', 'overdue', 'damaged']);
  return html`<div class="stock-states">
    ${states.map(
      state =>
        html`<button aria-pressed=${view.state === state} @click=${() => filterBy({ state })}>
          ${texts.states[state]}${state === 'all' ? nothing : html`<span class=${state === 'overdue' && countIn(tools, state) ? 'hot' : ''}>${countIn(tools, state)}</span>`}
        </button>`,
    )}
  </div>`;
}

/**
 * @param {Resource[]} tools
 * @param {unknown} actions the buttons beside the search
 */
export function libraryPage(tools, actions) {
  const found = matching(tools, view.typed).filter(tool => !view.category || tool.categories?.includes(view.category));
  const listed = found.filter(tool => view.state === 'all' || countIn([tool], view.state));
  const hidden = listed.length - view.shown;
  return html`<main class="library">
    <div class="row wrap">
      <div class="find">
        ${icon('search')}<input
          type="search"
          aria-label=${texts.search}
          placeholder=${texts.search}
          .value=${live(view.typed)}
          @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => find(target.value)}
        />${scanButton(find)}
      </div>
      ${actions}
    </div>
    ${rail(tools)}
    <section class="card stock" aria-labelledby="stock">
      <div class="row wrap">
        <h2 id="stock" aria-live="polite">
          ${texts.tools(listed.length)} <span class="soft">${texts.units(countIn(listed, view.state))}</span>
        </h2>
        ${stateFilters(found)}
      </div>
      ${
        listed.length
          ? html`<div class="stock-row soft" aria-hidden="true">
                <span>${texts.tool}</span><span>${texts.states.on_shelf}</span
                ><span class="stock-loan">${texts.loan}</span>
              </div>
              <ul>
                ${listed.slice(0, view.shown).map(tool => toolRow(tool, listed.length === 1 || tool.resourceId === view.openId))}
              </ul>`
          : html`<p class="soft">${texts.nothing}</p>`
      }
      ${hidden > 0 ? html`<button @click=${() => show({ shown: view.shown + PAGE_SIZE })}>${texts.showMore(Math.min(hidden, PAGE_SIZE))}</button>` : nothing}
    </section>
  </main>`;
}
