/// Where to open next: which idle spaces would serve most of those who have none, and how sure that is.
import { ask, insist } from '../../shared/api.js';
import { go, link, view } from '../../shared/address.js';
import { answersOf, isUnderWay, once } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { aLine, later } from '../../shared/later.js';
import { kindName } from '../../shared/rules.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').SiteStudy} SiteStudy */

/** @type {(id: string) => import('../../shared/fresh.js').Fresh<SiteStudy>} */
const studies = freshBy(id => ask('GET', `/v1/site-studies/${id}`), 600);

/** The one in the address, if it is about this kind. @param {string} kind */
export function openStudy(kind) {
  const { study } = view();
  const known = study ? studies(study).value : null;
  return known?.category === kind ? known : null;
}

/** @param {string} kind @param {SubmitEvent} event */
function find(kind, event) {
  const { count, counts, aim } = answersOf(event);
  const { minutes, pace } = view();
  once('study', async () => {
    const made = await insist('POST', '/v1/site-studies', {
      category: kind, count: Number(count), minutes: minutes ? Number(minutes) : undefined, pace: pace === 'elder' ? pace : undefined, countsProjects: counts === 'yes', aim: aim || undefined,
    });
    go(link({ study: made.studyId, at: '' }));
  });
}

const AIMS = /** @type {const} */ (['reach', 'walk']);
const sites = later(() => import('./sites.js'), aLine);

/** @param {string} kind @param {number} today the percentage of people who reach one */
export function studyPart(kind, today) {
  const study = openStudy(kind);
  return html`<section class="stack" aria-labelledby="next"><h2 id="next">${words.next(kindName(kind))}</h2>
    <form class="row wrap" @submit=${(/** @type {SubmitEvent} */ event) => find(kind, event)}>
      <label class="row">${words.howMany}<input class="count-of" type="number" name="count" min="1" max="50" required value=${study ? Math.max(1, study.sites.length) : 3}></label>
      <label class="field grow">${words.aim}<select name="aim">${AIMS.map(aim => html`<option value=${aim} ?selected=${study?.aim === aim}>${words.aims[aim]}</option>`)}</select></label>
      <label class="tick"><input type="checkbox" name="counts" value="yes" checked><span>${words.countProjects}</span></label>
      <button class=${study ? 'push' : 'go push'} ?disabled=${isUnderWay('study')}>${icon('search')}${isUnderWay('study') ? words.looking : words.find}</button>
    </form>
    ${study ? sites(({ answer }) => answer(study, today)) : nothing}</section>`;
}
