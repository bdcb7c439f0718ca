/// One cell of the map: its population, the outlets in reach, and the operator's actions.
import { requestWithRetry } from '../../shared/api.js';
import { inLanguage } from '../../shared/names.js';
import { viewLink, urlState } from '../../shared/url-state.js';
import { openFormDialog } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { cachedResource } from '../../shared/polling.js';
import { roundedPeople } from '../../shared/estimate.js';
import { kindName } from '../../shared/rules.js';
import { commonTexts } from '../../shared/i18n.js';
import { recordNeed } from '../new-project.js';
import { placeName } from '../place-names.js';
import { cellAt, cellsOf, setView, spaces } from './data.js';
import { estimateMark } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/map/map.js').Point} Point */

const MAX_OTHER_KINDS = 6;

/** @param {Point} point */
const addIdleSpace = point =>
  openFormDialog({
    title: texts.idleSpace,
    text: () => placeName(point),
    button: commonTexts.save,
    successText: texts.spaceIsKnown,
    fields: [
      { name: 'name', label: texts.spaceName, max: 120 },
      { name: 'squareMetres', label: texts.squareMetres, kind: 'number', min: 1, max: 1_000_000, isOptional: true },
    ],
    run: async ({ name, squareMetres }) => {
      await requestWithRetry('POST', '/v1/spaces', {
        name,
        point,
        squareMetres: squareMetres ? Number(squareMetres) : undefined,
      });
      spaces().reload();
      // An open study is repeated with the new space.
      if (urlState().count) setView({ study: '', streets: '', at: '' });
    },
  });

/** @param {import('./data.js').Unmet[]} unmet */
const remedies = unmet =>
  html`<dl class="bill">
    ${unmet.map(
      ({ remedy, cases }) =>
        html`<div>
          <dt><b>${cases}</b> ${texts.remedies[remedy].what}</dt>
          <dd>${texts.remedies[remedy].helps}</dd>
        </div>`,
    )}
  </dl>`;

/**
 * @param {string} kind
 * @param {Point} point
 */
export function placePart(kind, point) {
  const map = cellsOf(kind).value;
  const cell = cellAt(map, point);
  /** @type {import('../../types.js').PlaceReach | undefined} */
  const reach = cachedResource(
    `/v1/reach?lat=${point.lat}&lng=${point.lng}${urlState().pace === 'elder' ? '&pace=elder' : ''}`,
  );
  const nearest = reach?.categories.find(each => each.category === kind);
  const others = (reach?.categories ?? []).filter(each => each.state === 'far' && each.category !== kind);
  return html`<section class="card snug" aria-live="polite">
    <div class="row">
      <h2 class="grow">
        ${placeName(point)}<small
          >${cell?.people ? texts.inCell(roundedPeople(cell.people, map)) : map ? texts.nobodyLives : nothing}</small
        >
      </h2>
      ${map && cell?.people ? estimateMark(map) : nothing}
      <a class="button plain square" href=${viewLink({ at: '' })} aria-label=${texts.close}>${icon('close')}</a>
    </div>
    ${
      nearest
        ? html`<p class="row wrap">
            <span class="chip ${nearest.state === 'far' ? 'hot' : nearest.state === 'unknown' ? 'off' : ''}"
              >${
                nearest.state === 'unknown'
                  ? texts.nobodyKnows
                  : nearest.minutes === undefined
                    ? texts.noneNear
                    : texts.walk(nearest.minutes)
              }</span
            >
            ${nearest.name ? html`<span class="soft">${texts.nearest(inLanguage(nearest.name, nearest.secondName))}</span>` : nothing}
          </p>`
        : nothing
    }
    ${cell?.unmet.length ? remedies(cell.unmet) : nothing}
    ${
      others.length
        ? html`<p class="soft">
            ${texts.alsoMissing(
              others.slice(0, MAX_OTHER_KINDS).map(each => kindName(each.category)),
              others.length - MAX_OTHER_KINDS,
            )}
          </p>`
        : nothing
    }
    <div class="pair">
      <button @click=${() => addIdleSpace(point)}>${icon('pin')}${texts.isIdle}</button>
      <button
        @click=${() =>
          recordNeed({ category: kind, title: texts.projectTitle(kindName(kind), placeName(point)), point })}
      >
        ${icon('plus')}${texts.asNeed}
      </button>
    </div>
  </section>`;
}
