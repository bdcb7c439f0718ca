/// One search for things to borrow, goods, services and recycling. It opens without a login.
/// The browser requests the four services in parallel, so no search service or shared index is needed.
import { redraw, html, icon, live, nothing } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { lazyView } from '../../shared/lazy.js';
import { commonTexts } from '../../shared/i18n.js';
import { openPage, routeParts } from '../shared/frame.js';
import { errorNote, refresh } from '../shared/cache.js';
import { typedSearch } from '../shared/search.js';
import { borrowGroup, recycleGroup, servicesGroup } from './groups.js';
import { texts } from './texts.js';

/** @typedef {import('./groups.js').Group} Group */
/** @typedef {keyof typeof texts.views} GroupName */
/** @typedef {import('../../shared/render.js').Template} Template */

const MAX_LENGTH = 60;
const PREVIEW_ROWS = 2;
/** How long a slow service may hold back the groups below its own. */
const PATIENCE_MS = 3000;

let isImpatient = false;
let patience = 0;

function waitForGroups() {
  isImpatient = false;
  clearTimeout(patience);
  patience = setTimeout(() => {
    isImpatient = true;
    redraw();
  }, PATIENCE_MS);
}

const search = typedSearch((new URLSearchParams(location.search).get('q') ?? '').slice(0, MAX_LENGTH), () => {
  history.replaceState(null, '', `?q=${encodeURIComponent(search.query)}`);
  waitForGroups();
});

/** The shop's code loads while the other groups are requested. */
const shop = lazyView(
  () => import('./goods.js'),
  () => /** @type {{group: Group, cart: Template}} */ ({ group: {}, cart: nothing }),
);

const header = () =>
  html`<header class="bar seek">
    <a class="button plain square" href="/resident/" aria-label=${commonTexts.back}>${icon('back')}</a
    ><label class="find"
      >${icon('search')}<input
        type="search"
        enterkeyhint="search"
        maxlength=${MAX_LENGTH}
        aria-label=${texts.search}
        placeholder=${texts.examples.join(commonTexts.comma)}
        .value=${live(search.typed)}
        @input=${search.onInput}
    /></label>
    ${helpLink()}
  </header>`;

/**
 * @param {[GroupName, Group][]} groups those with results
 * @param {string} only
 */
const viewLinks = (groups, only) =>
  html`<nav class="views" aria-label=${texts.kinds}>
    <a href="#/" aria-current=${only ? nothing : 'page'}>${texts.all}</a>${groups.map(
      ([name, { rows, hasMore }]) =>
        html`<a href="#/${name}" aria-current=${only === name ? 'page' : nothing}
          >${texts.views[name]} ${rows?.length}${hasMore ? '+' : ''}</a
        >`,
    )}
  </nav>`;

/**
 * @param {GroupName} name
 * @param {Group} group
 * @param {boolean} isPreview
 */
function section(name, { rows = [], failure, note, hasMore, morePath }, isPreview) {
  const shown = isPreview ? rows.slice(0, PREVIEW_ROWS) : rows;
  return html`<section class="card tight" aria-labelledby=${name}>
    <div class="title">
      <h2 id=${name}>${texts.groups[name]}</h2>
      ${
        shown.length < rows.length
          ? html`<a href="#/${name}">${texts.seeAll}<span class="sr"> ${texts.groups[name]}</span></a>`
          : nothing
      }
    </div>
    ${note ? html`<small>${note}</small>` : nothing}${
      shown.length
        ? html`<ul class="list">
            ${shown}
          </ul>`
        : errorNote(failure, () => refresh())
    }${!isPreview && hasMore ? html`<a class="button" href=${morePath}>${texts.more}</a>` : nothing}
  </section>`;
}

/**
 * @param {string} title
 * @param {Template} more
 */
const emptyCard = (title, more) =>
  html`<div class="card empty">
    ${icon('search')}
    <p><b>${title}</b></p>
    ${more}
  </div>`;

const examples = () =>
  html`<p class="row wrap">
    ${texts.examples.map(word => html`<a class="button" href="?q=${encodeURIComponent(word)}">${word}</a>`)}
  </p>`;

/**
 * Ranks a group by its best name: 0 if that is the search text, 1 if it contains the text, and otherwise 2.
 * @param {Group} group
 * @param {string} query
 */
function rankOf({ found = [] }, query) {
  const wanted = query.trim().toLowerCase();
  const names = found.flatMap(({ name = '', secondName = '' }) => [name.toLowerCase(), secondName.toLowerCase()]);
  return names.includes(wanted) ? 0 : names.some(name => name.includes(wanted)) ? 1 : 2;
}

/**
 * @param {string} query
 * @param {Group} goods
 */
function results(query, goods) {
  /** @type {[GroupName, Group][]} */
  const all = [
    ['borrow', borrowGroup(query)],
    ['buy', goods],
    ['services', servicesGroup(query)],
    ['recycle', recycleGroup(query)],
  ];
  const loadingAt = all.findIndex(([, group]) => !group.rows && !group.failure);
  const isLoading = loadingAt >= 0;
  const hasMatch = all.some(([, group]) => group.rows?.length && !group.isApproximate);
  // No group may push another down, so only exact matches appear while others load. Similar goods are a last resort.
  const settled =
    isLoading && !isImpatient
      ? all.slice(0, loadingAt).filter(([, group]) => rankOf(group, query) === 0)
      : all.sort(([, one], [, other]) => rankOf(one, query) - rankOf(other, query));
  const shown = settled.filter(
    ([, group]) => (group.rows?.length ?? group.failure) && !(group.isApproximate && (hasMatch || isLoading)),
  );
  const found = shown.filter(([, group]) => group.rows);
  const only = found.find(([name]) => name === routeParts()[0])?.[0] ?? '';
  return {
    views: isLoading && !isImpatient ? html`<div class="views"></div>` : viewLinks(found, only),
    content: html`${shown.map(([name, group]) => (only && only !== name ? nothing : section(name, group, !only)))}${
        shown.length
          ? nothing
          : isLoading
            ? html`<div class="card late">
                <p class="ghost"></p>
                <p class="ghost"></p>
              </div>`
            : emptyCard(texts.nothingFound(query), html`<p class="soft">${texts.otherWord}</p>`)
      }
      <p class="sr" role="status">
        ${isLoading ? '' : texts.found(found.reduce((sum, [, { rows = [] }]) => sum + rows.length, 0))}
      </p>`,
  };
}

/** @returns {import('../shared/frame.js').View} */
function view() {
  const { query } = search;
  const { group, cart } = shop(module => module.shopPart(query));
  const { views, content } = query
    ? results(query, group)
    : { views: nothing, content: emptyCard(texts.prompt, examples()) };
  const title = query ? texts.resultsFor(query) : texts.search;
  return {
    title,
    header: html`${header()}${views}`,
    layout: 'snug results',
    content: html`<h1 class="sr" tabindex="-1">${title}</h1>
      ${content}`,
    footer: cart,
  };
}

openPage(view, waitForGroups, { guests: true });
