/// The row of filters above the gap map, with the menus of categories and layers.
import { roundedPeople } from '../../shared/estimate.js';
import { categoryPicture } from '../../shared/reach/pictures.js';
import { html, icon, live, nothing, redraw } from '../../shared/render.js';
import { kindName, rulebook } from '../../shared/rules.js';
import { sign } from '../../shared/signs.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import {
  casesOf,
  chosenDays,
  chosenDistrict,
  chosenLayers,
  chosenWalk,
  coverage,
  coverageQuery,
  DAYS,
  hasLayer,
  MINUTES,
  population,
  setView,
} from './data.js';
import { amount } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapSummary} GapSummary */
/** @typedef {import('../../types.js').SiteStudy} SiteStudy */

/** The menu first lists this many basic categories. */
const MAX_KINDS = 6;

/** @type {'' | 'kinds' | 'layers'} */
let openMenu = '';
let hasAllKinds = false;

/** @param {'' | 'kinds' | 'layers'} name */
function setMenu(name) {
  openMenu = name;
  redraw();
}

/** Closes the open menu, and returns the focus to its button. */
function leaveMenu() {
  /** @type {HTMLElement | null} */ (document.querySelector('.gap-filters [aria-expanded=true]'))?.focus();
  setMenu('');
}

for (const type of ['pointerdown', 'focusin'])
  addEventListener(type, ({ target }) => {
    if (openMenu && target instanceof Element && !target.closest('.gap-menu, [aria-expanded=true]')) setMenu('');
  });
addEventListener('keydown', ({ key }) => {
  if (openMenu && key === 'Escape') leaveMenu();
});

/**
 * @param {'kinds' | 'layers'} name
 * @param {unknown} label
 * @param {() => unknown} content
 */
const menu = (name, label, content) =>
  html`<button
      class=${name === 'kinds' ? 'go gap-kind' : 'push'}
      aria-expanded=${openMenu === name}
      @click=${() => setMenu(openMenu === name ? '' : name)}
    >
      ${label}
    </button>
    ${openMenu === name ? html`<div class="gap-menu" data-menu=${name}>${content()}</div>` : nothing}`;

/**
 * @param {string} label
 * @param {[string, string][]} options each value and its text
 * @param {string} chosen
 * @param {(value: string) => void} onChange
 */
export const select = (label, options, chosen, onChange) =>
  html`<select
    aria-label=${label}
    @change=${(/** @type {Event & {target: HTMLSelectElement}} */ { target }) => onChange(target.value)}
  >
    ${options.map(([value, text]) => html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`)}
  </select>`;

/** @param {GapSummary} summary */
function kindsMenu(summary) {
  const basics = (rulebook().value?.rules.categories ?? [])
    .filter(each => each.tier === 'basic')
    .map(each => each.code);
  const first = summary.categories.filter(each => basics.includes(each.category)).slice(0, MAX_KINDS);
  const listed = summary.categories.filter(
    each => hasAllKinds || first.includes(each) || each.category === summary.category,
  );
  const most = Math.max(...listed.map(each => each.outOfReach));
  const demand = hasLayer('unmet') ? coverage(coverageQuery()).value?.categories : undefined;
  const showAll = () => {
    hasAllKinds = !hasAllKinds;
    redraw();
  };
  return html`<p class="row soft"><span class="grow">${texts.whichKind}</span>${texts.outOfReach}</p>
    <ul>
      ${listed.map(({ category, minutes, outlets, isThin, outOfReach }) => {
        const cases = casesOf(demand?.find(each => each.category === category)?.unmet ?? []);
        const notes = [
          texts.shortMinutes(minutes),
          outlets ? isThin && texts.fewOutlets : texts.noOutlets,
          cases && texts.orders(cases),
        ];
        return html`<li>
          <a
            class="gap-row"
            href=${viewLink({ kind: category, study: '', help: '', gap: '' })}
            aria-current=${category === summary.category ? 'true' : nothing}
            @click=${leaveMenu}
            >${categoryPicture(category)}<span class="grow"
              ><b>${kindName(category)}</b><small>${notes.filter(Boolean).join(' · ')}</small></span
            >${summary.bounds ? amount(roundedPeople(outOfReach, summary), most) : nothing}</a
          >
        </li>`;
      })}
    </ul>
    <button class="plain" @click=${showAll}>
      ${hasAllKinds ? texts.fewerKinds : texts.allKinds(summary.categories.length)}
    </button>`;
}

/**
 * @param {import('./data.js').Layer} layer
 * @param {string} text
 */
function layerTick(layer, text) {
  const others = chosenLayers().filter(each => each !== layer && each !== 'none');
  const toggle = () => setView({ layers: (hasLayer(layer) ? others : [...others, layer]).join(' ') || 'none' });
  return html`<label class="tick"
    ><input type="checkbox" .checked=${live(hasLayer(layer))} @change=${toggle} /><span>${text}</span></label
  >`;
}

/**
 * @param {GapSummary} summary
 * @param {SiteStudy | null} study
 */
export function filters(summary, study) {
  const { as, kind = summary.category } = urlState();
  // A study from a project's link has its own walk.
  const { minutes: limit, pace } = study ?? summary;
  const standard = rulebook().value?.rules.categories.find(each => each.code === summary.category)?.minutes ?? limit;
  const limits = [...new Set([standard, limit, ...MINUTES.filter(Boolean).map(Number)])].sort((a, b) => a - b);
  const districts = population().value?.districts ?? [];
  /** @type {(name: string) => (value: string) => void} */
  const set = name => value => setView({ kind, [name]: value, study: '', gap: '' });
  const minutes = select(
    texts.minutes,
    limits.map(each => [String(each), texts.walkOf(each)]),
    String(study?.minutes ?? chosenWalk().minutes ?? standard),
    value => set('minutes')(value === String(standard) ? '' : value),
  );
  const more = () => [
    select(
      texts.pace,
      [
        ['', texts.usualPace],
        ['elder', texts.elderPace],
      ],
      (study ? pace : chosenWalk().pace) === 'elder' ? 'elder' : '',
      set('pace'),
    ),
    districts.length
      ? select(
          texts.district,
          [['', texts.wholeCity], ...districts.map(name => /** @type {[string, string]} */ ([name, name]))],
          chosenDistrict() ?? '',
          set('district'),
        )
      : nothing,
  ];
  const table = () =>
    html`<a class="button" href=${viewLink({ as: as ? '' : 'table', sort: '', page: '' })} @click=${() => setMenu('')}
      >${icon(as ? 'pin' : 'shelf')}${as ? texts.asMap : texts.asTable}</a
    >`;
  const layers = () =>
    html`${layerTick('unmet', texts.foundNone)}
      ${select(
        texts.days,
        DAYS.map(days => [days, texts.lastDays(Number(days))]),
        chosenDays(),
        days => setView({ days }),
      )}
      ${layerTick('spaces', texts.vacantSpaces)}
      ${summary.isPopulationEstimated ? layerTick('unmapped', texts.unmappedStreets) : nothing}
      <div class="gap-narrow">${more()}${table()}</div>`;
  return html`<div class="gap-filters" role="group" aria-label=${texts.whatToSee}>
    ${menu('kinds', html`${categoryPicture(kind)}<span class="sr">${texts.whichKind}: </span><span>${kindName(kind)}</span>${icon('down')}`, () => kindsMenu(summary))}
    ${minutes}<span class="gap-wide">${more()}</span>
    ${menu('layers', html`${sign('sliders')}<span class="gap-word">${texts.layers}</span>`, layers)}
    <span class="gap-wide">${table()}</span>
  </div>`;
}
