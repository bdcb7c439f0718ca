/// Recycling today: the bins that are due, emptied, planned and unplanned, by material and on a map, and the next days.
import { isRunning, runAction } from '../../shared/forms.js';
import { lazyView, linePlaceholder, queueImport } from '../../shared/lazy.js';
import { html, icon, nothing } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { formatCount, totalsCard } from '../../shared/table/table.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import { recordLink } from '../lists.js';
import { dayPoints } from '../points.js';
import { loadingOrError } from '../parts.js';
import { binsLink, collectionDay, replan } from '../stuck/bins.js';
import { dueOf, plannedOf, weightText } from './day-sums.js';
import { texts } from './texts.js';

await loadStyles(new URL('overview.css', import.meta.url));

/**
 * @typedef {import('../../types.js').CollectionDay} Day
 * @typedef {import('../../types.js').MaterialDay} MaterialDay
 */

const details = lazyView(() => import('./day-details.js'), linePlaceholder);
const bins = lazyView(() => import('./due-bins.js'));

const sendCrew = () => runAction('send', async () => (await queueImport(() => import('./send-crew.js'))).sendCrew());

async function replanRoutes() {
  await replan();
  await (await queueImport(() => import('./due-bins.js'))).dueBins().reload();
}

/** @param {Day} day */
function totals({ materials, points, emptiedGrams }) {
  /** @param {(material: MaterialDay) => number} count */
  const sum = count => materials.reduce((total, each) => total + count(each), 0);
  /** @param {(material: MaterialDay) => number} count */
  const shown = count => formatCount(sum(count));
  const hasUnplanned = sum(each => each.unplanned) > 0;
  return html`<div class="day-totals ${hasUnplanned ? 'short' : ''}">
    ${totalsCard([
      {
        label: texts.dueToday,
        value: shown(dueOf),
        note: texts.ofBins(
          shown(each => each.bins),
          formatCount(points),
        ),
        href: binsLink('all'),
      },
      {
        label: texts.emptied,
        value: shown(each => each.emptied),
        note: emptiedGrams ? texts.about(weightText(emptiedGrams / 1000)) : '',
        href: binsLink('emptied'),
      },
      {
        label: texts.planned,
        value: shown(plannedOf),
        note: texts.onRouteAndLater(
          shown(each => each.onRoute),
          shown(each => each.laterToday),
        ),
        href: binsLink('planned'),
      },
      {
        label: texts.unplannedBins,
        value: shown(each => each.unplanned),
        note: hasUnplanned ? texts.firstTomorrow : '',
        href: binsLink('unplanned'),
      },
    ])}
  </div>`;
}

/** @param {Day} day */
const mainAction = day =>
  day.materials.length
    ? html`<button class="go" @click=${sendCrew}>${icon('truck')}${texts.sendCrew}</button>`
    : html`<a class="button go" href=${recordLink('points', 'new')}>${icon('plus')}${texts.newPoint}</a>`;

export function overviewPage() {
  if (urlState().list === 'bins') return bins(({ binsPage }) => binsPage());
  // The details load while the day does.
  details(() => html``);
  const points = dayPoints().value;
  const day = collectionDay().value;
  const actions = html`<div class="page-actions">
    <button ?disabled=${isRunning('replan')} @click=${() => runAction('replan', replanRoutes, texts.replanned)}>
      ${icon('again')}${texts.replan}
    </button>
    ${points && day ? mainAction(day) : nothing}
  </div>`;
  if (!points || !day) return html`<main>${actions}${loadingOrError(points ? collectionDay() : dayPoints())}</main>`;
  if (!day.materials.length)
    return html`<main>
      ${actions}
      <div class="card empty">
        ${icon('again')}
        <p><b>${texts.noPoints}</b></p>
        <a class="button" href=${viewLink({ view: 'recycling', section: 'checklist' }, {})}>${texts.setUp}</a>
      </div>
    </main>`;
  return html`<main>${actions}${totals(day)} ${details(({ dayDetails }) => dayDetails(day, points))}</main>`;
}
