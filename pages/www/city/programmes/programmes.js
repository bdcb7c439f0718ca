/// Meal subsidies and emergency rations: the list of programmes, and the sections of one.
import { go, link, view } from '../../shared/address.js';
import { now } from '../../shared/api.js';
import { html, icon, live, nothing } from '../../shared/draw.js';
import { date, say } from '../../shared/words.js';
import { waiting } from '../parts.js';
import { membersSection } from './members.js';
import { roundsSection } from './rounds.js';
import { officeName, programmes } from './sources.js';
import { closeTerms, termsSection } from './terms.js';
import { usesSection } from './uses.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Programme} Programme */

const SECTIONS = { members: membersSection, uses: usesSection, rounds: roundsSection, terms: termsSection };
const NAMES = /** @type {(keyof typeof SECTIONS)[]} */ (Object.keys(SECTIONS));

document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: new URL('cards.css', import.meta.url).pathname }));

/** @param {string} [id] @param {string} [section] */
const linkTo = (id, section) => link({ view: 'book', kind: 'programmes', id, section }, {});

/** @param {Programme} programme */
const about = programme => `${officeName(programme.platformId)} · ${words.periods[programme.period]}`;

/** @param {string} title @param {string} detail */
const heading = (title, detail) => html`<div class="row"><a class="button plain square" href=${linkTo()} aria-label=${say.back}>${icon('back')}</a><h2 class="grow">${title}<small>${detail}</small></h2></div>`;

/** @param {Programme} programme */
function programmePage(programme) {
  const chosen = NAMES.find(name => name === view().section) ?? 'members';
  if (chosen !== 'terms') closeTerms();
  return html`<main class="narrow">${heading(programme.name, about(programme))}
    <fieldset class="row wrap"><legend class="sr">${programme.name}</legend>${NAMES.map(name => html`
      <label class="pick"><input type="radio" name="section" .checked=${live(name === chosen)} @change=${() => go(linkTo(programme.programmeId, name))}><span>${words.sections[name]}</span></label>`)}</fieldset>
    ${SECTIONS[chosen](programme)}</main>`;
}

/** @param {Programme} programme */
const row = programme => html`<li>${icon('pot')}<a class="grow" href=${linkTo(programme.programmeId)}>${programme.name}</a>
  ${programme.until && programme.until < date(now()) ? html`<span class="chip off">${words.ended}</span>` : nothing}<span class="soft">${about(programme)}</span></li>`;

/** @param {import('../../shared/draw.js').Part} picks */
export function programmesPage(picks) {
  const { id } = view();
  const source = programmes();
  if (id === 'new') return html`<main class="narrow">${heading(words.add, words.about)}${termsSection()}</main>`;
  const open = source.value?.find(each => each.programmeId === id);
  if (open) return programmePage(open);
  closeTerms();
  return html`<main>${picks}<div class="row wrap"><p class="soft grow">${words.about}</p><a class="button" href=${linkTo('new')}>${icon('plus')}${words.add}</a></div>
    ${!source.value ? waiting(source) : source.value.length ? html`<ul class="card list book">${source.value.map(row)}</ul>` : html`<div class="card empty">${icon('pot')}<p><b>${words.none}</b></p></div>`}</main>`;
}
