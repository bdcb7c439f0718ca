/// The resident's 15-minute circle: the walk to each everyday service, and requests for those that are missing.
import { commonTexts } from '../../../shared/i18n.js';
import { lazyView } from '../../../shared/lazy.js';
import { picturePins, tally } from '../../../shared/reach/basics.js';
import { reachMap } from '../../../shared/reach/map.js';
import { redraw, html, icon, live, nothing } from '../../../shared/render.js';
import { helpLink } from '../../../shared/help.js';
import { loadStyles } from '../../../shared/styles.js';
import { topDown } from '../../../shared/top-down.js';
import { withData } from '../../shared/cache.js';
import { tabs } from '../../shared/frame.js';
import { userPlace } from '../../shared/place.js';
import { locationNote, mapAndList, origin, rules, viewTabs } from '../parts.js';
import { texts as nearbyTexts } from '../texts.js';
import { chosen, isServed, reachesOf, reachPath, walks } from './reaches.js';
import { texts } from './texts.js';

/** @typedef {import('../../../shared/map/map.js').Point} Point */

await loadStyles(new URL('coverage.css', import.meta.url));

/** The map shows this many metres around the resident. With its margin, that is about a 15-minute walk. */
const RADIUS = 650;

const sections = topDown();
const lower = lazyView(
  () => import('./lower-parts.js'),
  () => /** @type {import('../../../shared/render.js').Template} */ (nothing),
);

const paceChoice = () =>
  html`<fieldset class="filters">
    <legend class="sr">${texts.pace}</legend>
    ${
      /** @type {const} */ (['usual', 'elder']).map(
        each =>
          html`<label class="pick"
            ><input
              type="radio"
              name="pace"
              .checked=${live(chosen.pace === each)}
              @change=${() => {
                chosen.pace = each;
                redraw();
              }}
            /><span>${texts.paces[each]}</span></label
          >`,
      )
    }
  </fieldset>`;

/** @param {Point} from */
function basicsPart(from) {
  const basics = reachesOf(from, 'basic');
  const present = basics.filter(isServed).length;
  return html`${
    basics.length
      ? html`<h2>${texts.count(present, basics.length)}</h2>
          ${tally(present, basics.length)}`
      : nothing
  }${paceChoice()}${withData('/v1/rulebook', () =>
    withData(
      reachPath(from),
      ({ isEstimated }) =>
        html`${walks(texts.basics, basics)}${isEstimated ? html`<small>${texts.estimated}</small>` : nothing}`,
    ),
  )}`;
}

/** @param {Point} from */
const circleMap = from =>
  reachMap(texts.map, {
    from,
    radius: RADIUS,
    isHome: Boolean(userPlace.point),
    metresPerSecond: rules()?.walking[chosen.pace === 'usual' ? 'metresPerSecond' : 'elderMetresPerSecond'],
    spots: picturePins(reachesOf(from, 'basic')),
  });

/** @returns {import('../../shared/frame.js').View} */
export function coverageView() {
  const from = origin();
  const subtitle = userPlace.address ? texts.from(userPlace.address) : userPlace.point ? '' : texts.fromCentre;
  return {
    title: nearbyTexts.yourCircle,
    layout: 'around',
    header: html`<header class="bar slim">
        <a class="button plain square" href="/resident/" aria-label=${commonTexts.back}>${icon('back')}</a>
        <h1 tabindex="-1">${nearbyTexts.nearby}<small>${subtitle}</small></h1>
        ${tabs()}${helpLink()}
      </header>
      ${viewTabs(true)}`,
    content: from
      ? mapAndList(
          circleMap(from),
          sections(
            locationNote,
            () => basicsPart(from),
            () => lower(module => module.missingPart(from)),
            () => lower(module => module.qualityPart(from)),
            () => lower(module => module.reportLink(from)),
          ),
        )
      : html`<div class="drawer stack">
          <p>${texts.noPlace}</p>
          ${locationNote()}
        </div>`,
  };
}
