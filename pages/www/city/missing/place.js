/// One cell of the map: its population, the outlets in reach, and the operator's actions.
import { requestWithRetry } from '../../shared/api.js';
import { inLanguage } from '../../shared/names.js';
import { viewLink, urlState } from '../../shared/url-state.js';
import { openFormDialog } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { cachedResource } from '../../shared/polling.js';
import { kindName } from '../../shared/rules.js';
import { commonTexts } from '../../shared/i18n.js';
import { recordNeed } from '../new-project.js';
import { placeName } from '../place-names.js';
import { pointParameter, cellAt } from './data.js';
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
    run: ({ name, squareMetres }) =>
      requestWithRetry('POST', '/v1/spaces', {
        name,
        point,
        squareMetres: squareMetres ? Number(squareMetres) : undefined,
      }),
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
 * @param {import('./data.js').GapMap | null} map
 * @param {string} kind
 * @param {Point} point
 */
export function placePart(map, kind, point) {
  const cell = cellAt(map, point);
  /** @type {import('../../types.js').PlaceReach | undefined} */
  const reach = cachedResource(
    `/v1/reach?lat=${point.lat}&lng=${point.lng}${urlState().pace === 'elder' ? '&pace=elder' : ''}`,
  );
  const nearest = reach?.categories.find(each => each.category === kind);
  const others = (reach?.categories ?? []).filter(each => each.state === 'far' && each.category !== kind);
  return html`<section class="card" aria-live="polite">
    <div class="row">
      <h2 class="grow">
        ${placeName(point)}<small>${cell?.people ? texts.people(cell.people) : texts.nobodyLives}</small>
      </h2>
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

/**
 * @param {import('./data.js').GapCell} cell
 * @param {number} at
 */
export const worstRow = (cell, at) =>
  html`<li>
    <b class="rank">${at + 1}</b
    ><a class="grow" href=${viewLink({ at: pointParameter(cell.point) })}
      >${placeName(cell.point)}
      <small
        >${cell.minutes === undefined ? texts.noneNear : texts.walk(cell.minutes)}${
          cell.unmet.length ? ` · ${texts.orders(cell.unmet.reduce((sum, each) => sum + each.cases, 0))}` : ''
        }</small
      ></a
    ><b class="n">${texts.people(cell.people)}</b>
  </li>`;
