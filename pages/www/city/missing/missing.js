/// What is missing where: who reaches a kind of outlet on foot, who found none, and where to open the next.
import { go, link, view } from '../../shared/address.js';
import { html, icon, live, nothing } from '../../shared/draw.js';
import { aLine, later } from '../../shared/later.js';
import { kindName, rulebook } from '../../shared/rules.js';
import { date, longDay } from '../../shared/words.js';
import { asOf, waiting } from '../parts.js';
import { casesOf, chosenPoint, coverage, DAYS, gaps, imports, MINUTES, outlets, question, USUAL_DAYS, worstOf } from './known.js';
import { picture } from './picture.js';
import { openStudy, studyPart } from './study.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').CategoryCoverage} CategoryCoverage */

/** What stands below the map, or instead of it, does not hold it up. */
const districts = later(() => import('./districts.js'), aLine);
const places = later(() => import('./place.js'), aLine);
const tables = later(() => import('./table.js'));

/** So many kinds are listed: first what most found none of, then basics that fewest people reach. */
const FIRST = 6;

/** What is shown until somebody chooses: where most found none, and of those what fewest reach. @type {string | undefined} */
let usual;
/** @param {CategoryCoverage[]} kinds */
function chosenKind(kinds) {
  usual ??= [...kinds].sort((a, b) => casesOf(b.unmet, 'open_outlet') - casesOf(a.unmet, 'open_outlet') || a.reachedPercent - b.reachedPercent)[0]?.category;
  return kinds.some(each => each.category === view().kind) ? /** @type {string} */ (view().kind) : usual;
}

/** @param {Record<string, string>} change what is different */
const set = change => () => go(link(change), true);

/** @param {string} name @param {string} title @param {string[]} values @param {string} chosen @param {(value: string) => string} text */
const picks = (name, title, values, chosen, text) => html`<fieldset class="row wrap"><legend>${title}</legend>${values.map(value => html`
  <label class="pick"><input type="radio" name=${name} .checked=${live(chosen === value)} @change=${set({ [name]: value, study: '' })}><span>${text(value)}</span></label>`)}</fieldset>`;

/** @param {CategoryCoverage[]} kinds @param {CategoryCoverage | undefined} of */
function kindsPart(kinds, of) {
  const basics = new Set((rulebook().value?.rules.categories ?? []).filter(each => each.tier === 'basic').map(each => each.code));
  const wanted = (/** @type {CategoryCoverage} */ each) => casesOf(each.unmet, 'open_outlet');
  const sorted = [...kinds].sort((a, b) => wanted(b) - wanted(a) || Number(basics.has(b.category)) - Number(basics.has(a.category)) || a.reachedPercent - b.reachedPercent);
  const listed = view().all ? sorted : sorted.filter((each, at) => at < FIRST || each === of);
  return html`<fieldset class="stack kinds ${view().all ? '' : 'few'}"><legend>${words.whichKind}</legend>${listed.map(each => html`
      <label class="pick line"><input type="radio" name="kind" .checked=${live(each === of)} @change=${set({ kind: each.category, study: '', help: '' })}><span><b class="grow">${kindName(each.category)}</b>${each.reachedPercent} %</span></label>`)}</fieldset>
    ${sorted.length > listed.length || view().all ? html`<a href=${link({ all: view().all ? '' : 'yes' })}>${view().all ? words.fewerKinds : words.allKinds(sorted.length)}</a>` : nothing}`;
}

/** @param {import('../../types.js').Coverage | null} known */
const agesPart = known => (known ? html`<p class="soft">${known.isEstimated ? words.estimated : known.streetsAsOf ? words.streetsOf(longDay(date(known.streetsAsOf))) : nothing}
  ${known.peopleAsOf ? words.peopleOf(longDay(date(known.peopleAsOf))) : nothing}
  ${imports().value?.[0] ? words.registerOf(longDay(date(imports().value?.[0]?.importedAt ?? ''))) : nothing}</p>` : nothing);

/** What would have helped those who found none. @param {CategoryCoverage} of @param {import('./known.js').GapMap | null} map */
function unmetPart(of, map) {
  const { help = '', days } = view();
  const all = casesOf(of.unmet);
  const hidden = (map?.squares ?? []).reduce((sum, square) => sum + casesOf(square.unmet, help), 0);
  return html`<section class="stack" aria-labelledby="unmet"><h2 id="unmet">${words.failed(all, days || USUAL_DAYS)}</h2>
    ${all ? html`<ul class="list bars">${of.unmet.map(({ remedy, cases }) => html`<li><a class="grow" href=${link({ help: help === remedy ? '' : remedy })} aria-current=${help === remedy ? 'true' : nothing}>${words.remedies[remedy].helps}<small>${words.remedies[remedy].what}</small></a><b>${cases}</b></li>`)}</ul>` : nothing}
    ${hidden ? html`<p class="soft">${words.hidden(hidden)}</p>` : nothing}
    <a href=${link({ view: 'unmet' }, {})}>${words.byWeek}</a></section>`;
}

const noPeople = () => html`<div class="card empty">${icon('people')}<p><b>${words.peopleUnknown}</b></p><a class="button" href=${link({ view: 'book', kind: 'outlets', tab: 'register' }, {})}>${words.sayWhere}</a></div>`;

export function missingPage() {
  const { help = '', at = '', as, minutes = '', days = '', pace = '' } = view();
  rulebook();
  const asked = question();
  const covered = coverage(asked);
  const kinds = covered.value?.categories ?? [];
  const kind = chosenKind(kinds);
  const of = kinds.find(each => each.category === kind);
  if (!kind || !of) return html`<main>${waiting(covered)}</main>`;
  const source = gaps(`category=${kind}&${asked}`);
  const map = source.value;
  const worst = worstOf(map);
  const point = chosenPoint();
  return html`<main>
    <section class="stack" aria-label=${words.whatToSee}>
      <p class="figure"><b>${of.reachedPercent} %</b><span>${words.reach(kindName(kind), of.minutes)}</span></p>
      ${of.unknown ? html`<p class="soft">${words.unknownPeople(of.unknown)}</p>` : nothing}
      ${picks('minutes', words.minutes, MINUTES, minutes, value => value || words.asRules)}
      ${kindsPart(kinds, of)}
      ${picks('days', words.days, DAYS, days || USUAL_DAYS, value => value)}
      <label class="tick"><input type="checkbox" .checked=${live(pace === 'elder')} @change=${set({ pace: pace ? '' : 'elder', study: '' })}><span>${words.elderPace}</span></label>
      <div class="pair"><a class="button" href=${link({ as: as ? '' : 'table' })}>${icon(as ? 'pin' : 'shelf')}${as ? words.asMap : words.asTable}</a><button ?disabled=${!map} @click=${() => map && import('./table.js').then(({ toFile }) => toFile(map))}>CSV</button></div>
      ${agesPart(covered.value)}
      ${asOf([{ name: words.theMap, source }])}
    </section>
    ${as ? tables(({ table }) => table(map, help)) : html`${map && !map.cells.length ? noPeople() : picture(map, of.minutes, help, outlets(kind).value, openStudy(kind), at)}
    <div class="stack beside">
      ${point ? places(({ placePart }) => placePart(map, kind, point)) : nothing}
      ${studyPart(kind, of.reachedPercent)}
      ${unmetPart(of, map)}
      ${districts(({ districtsPart }) => districtsPart(kind))}
      ${map?.people ? html`<section class="stack" aria-labelledby="worst"><h2 id="worst">${worst.length ? words.worst(kindName(kind)) : words.nobodyFar(kindName(kind))}</h2><ol class="list sites">${places(({ worstRow }) => worst.map(worstRow))}</ol></section>` : nothing}
    </div>`}</main>`;
}
