/// Recycling points: one point's bins under a map, and the other points that take the chosen material.
import { logIn, now } from '../../shared/api.js';
import { redraw, html, icon, nothing } from '../../shared/render.js';
import { lazyView, queueImport } from '../../shared/lazy.js';
import { mapAppDialog, directionsButton } from '../../shared/directions.js';
import { FAMILIES, codeOf, materialName } from '../../shared/materials.js';
import { nameOf } from '../../shared/names.js';
import { formatDay, formatMoney, localDate } from '../../shared/i18n.js';
import { allOf } from '../../shared/lists.js';
import { loadStored } from '../offline.js';
import { tryAction, actionState, actionError } from '../shared/action.js';
import { routeParts, me } from '../shared/frame.js';
import { cachedGet, withFullList } from '../shared/cache.js';
import { locate, userPlace } from '../shared/place.js';
import { texts as residentTexts } from '../shared/texts.js';
import { byWalk, walkText } from '../shared/walks.js';
import { isOpen } from '../../shared/point-hours.js';
import { emptyCard, gauge, haveSettled, materialPicture, placeholder, priceOf, priceText } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').RecyclingPoint} Point */
/** @typedef {Point['streams'][number]} Bin */
/**
 * @typedef {{
 *   dropOffId: string,
 *   pointId: string,
 *   material: Bin['material'],
 *   code: string,
 *   validUntil: string,
 *   name: string,
 *   secondName?: string,
 * }} StoredDropOff the last drop-off that this device opened; it survives a reload
 */

const POINTS = '/v1/recycling-points';
const PAGE_SIZE = 12;
const FULL_PERCENT = 95;
/** More tiles, or the city's own longer names, wrap into rows of wider ones. */
const MAX_NARROW_TILES = 5;

const binsMap = lazyView(
  () => import('./bins-map.js'),
  () => html`<div class="map bins-map"></div>`,
);

/** What the user has tapped in this view. It is not in the URL, because a new URL scrolls to the top. */
const initialChoice = () => ({ pointId: '', material: '', pieces: 0, shownCount: PAGE_SIZE });
let choice = initialChoice();
addEventListener('hashchange', () => {
  choice = initialChoice();
});

/** @param {Partial<typeof choice>} next */
function choose(next) {
  Object.assign(choice, next);
  actionState.error = null;
  redraw();
}

/** The paths that `binsPart` reads. */
export function binsPaths() {
  return [allOf(POINTS), '/v1/material-prices'];
}

/** @param {Bin | undefined} bin */
const isFull = bin => (bin?.fillPercent ?? 0) >= FULL_PERCENT;

/**
 * The point's best bin for a material: one with room, then one that takes codes.
 * @param {Point} point
 * @param {string} code
 */
const binOf = (point, code) =>
  point.bins
    .filter(bin => codeOf(bin) === code)
    .sort(
      (one, other) =>
        Number(isFull(one)) - Number(isFull(other)) || Number(!one.opensByCode) - Number(!other.opensByCode),
    )
    .at(0);

/**
 * One bin of each material, by family.
 * @param {Point[]} points
 */
const samplesOf = points =>
  [...new Map(points.flatMap(point => point.bins).map(bin => [codeOf(bin), bin])).values()].sort(
    (one, other) =>
      FAMILIES.indexOf(one.material) - FAMILIES.indexOf(other.material) || codeOf(one).localeCompare(codeOf(other)),
  );

/** @param {Bin | undefined} bin */
function levelText(bin) {
  if (!bin) return texts.elsewhere;
  if (bin.fillPercent === undefined) return texts.levelUnknown;
  return isFull(bin) ? texts.full : texts.percentFull(Math.round(bin.fillPercent));
}

/** @param {Point} point */
const hoursText = ({ hours }) =>
  hours.length ? (isOpen(hours, now()) ? texts.openNow : texts.closedNow) : texts.alwaysOpen;

/**
 * @param {Point} point
 * @param {Bin} sample any bin of the material
 * @param {boolean} isChosen
 */
function tile(point, sample, isChosen) {
  const material = codeOf(sample);
  const bin = binOf(point, material);
  const price = priceOf(sample.material);
  return html`<li class=${!bin || isFull(bin) ? 'full' : ''}>
    <button aria-pressed=${isChosen} @click=${() => choose({ material, pointId: bin ? point.pointId : '', pieces: 0 })}>
      ${materialPicture(sample.material)}<b>${materialName(sample)}</b
      ><span class="line">${price && (!bin || bin.opensByCode) ? priceText(price.perKilogram) : '–'}</span
      >${gauge(bin?.fillPercent ?? 0)}<small>${levelText(bin)}</small>
    </button>
  </li>`;
}

/**
 * @param {Point} point
 * @param {Bin} bin
 */
function getCode(point, bin) {
  if (!me.id) logIn(true, `${location.pathname}#/point/${point.pointId}/${codeOf(bin)}`);
  else
    tryAction(async () =>
      (await queueImport(() => import('./records/drop-off.js'))).openBin(point, bin, choice.pieces),
    );
}

/** @param {import('../../types.js').Money} perPiece */
const piecesField = perPiece =>
  html`<label class="field"
    ><span>${texts.howManyPieces(formatMoney(perPiece))}</span
    ><input
      inputmode="numeric"
      maxlength="3"
      .value=${choice.pieces || ''}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
        target.value = target.value.replace(/\D/g, '');
        choose({ pieces: Number(target.value) });
      }}
  /></label>`;

/**
 * @param {Point} point
 * @param {Bin} bin
 */
function actions(point, bin) {
  const { material, opensByCode, nextVisit = '' } = bin;
  const offersCode = opensByCode && !me.isAgent;
  const perPiece = offersCode && priceOf(material)?.perPiece;
  return html`${perPiece && perPiece.amount ? piecesField(perPiece) : nothing}${actionError()}
    <div class="actions">
      ${directionsButton(point.place, nameOf(point))}${
        offersCode
          ? html`<button
              class="go"
              ?disabled=${actionState.isBusy || !isOpen(point.hours, now())}
              @click=${() => getCode(point, bin)}
            >
              ${icon('key')}${texts.getCode}
            </button>`
          : nothing
      }
    </div>
    <small>${offersCode ? texts.codeMeans : opensByCode ? texts.onlyThemselves : texts.noCodeHere}</small>
    ${nextVisit >= localDate(now()) ? html`<small>${texts.nextEmptying(formatDay(nextVisit))}</small>` : nothing}`;
}

/** A link to the bin code that is still valid. */
function codeNote() {
  /** @type {StoredDropOff | null} */
  const last = loadStored('drop');
  return last && Date.parse(last.validUntil) > now()
    ? html`<p class="note">
        ${icon('key')}<span>${texts.codeElsewhere(nameOf(last))}</span
        ><a class="button" href="#/drop-off/${last.dropOffId}">${texts.seeCode}</a>
      </p>`
    : nothing;
}

/**
 * @param {Point} point
 * @param {string} material
 */
function pointRow(point, material) {
  const bin = binOf(point, material);
  const materials = samplesOf([point]).map(materialName).join(texts.comma);
  const closed = isOpen(point.hours, now()) ? '' : texts.closedNow;
  return html`<li>
    <a class="row" href="#/point/${point.pointId}/${material}"
      ><span class="grow"
        ><b>${nameOf(point)}</b
        ><small>${[walkText(point.place), closed, materials].filter(Boolean).join(' · ')}</small></span
      ><span class="chip ${isFull(bin) || bin?.fillPercent === undefined ? 'off' : ''}">${levelText(bin)}</span
      >${icon('go')}</a
    >
  </li>`;
}

/**
 * @param {Point[]} others
 * @param {Bin} bin the chosen one
 * @param {number} [limit] more points are behind a link to the whole list
 */
function othersCard(others, bin, limit) {
  const material = codeOf(bin);
  const count = limit ?? choice.shownCount;
  if (!others.length) return nothing;
  return html`<section class="card tight">
    <div class="title">
      <h2>${texts.otherBins(materialName(bin))}</h2>
      ${limit && others.length > limit ? html`<a href="#/points/${material}">${texts.seeAllOf(others.length + 1)}</a>` : nothing}
    </div>
    ${
      userPlace.point
        ? nothing
        : html`<p class="row wrap soft">
            <span class="grow">${userPlace.isUnavailable ? residentTexts.noPlace : residentTexts.whereAreYou}</span
            ><button @click=${locate}>${icon('pin')}${residentTexts.nearMe}</button>
          </p>`
    }
    <ul class="list">
      ${others.slice(0, count).map(point => pointRow(point, material))}
    </ul>
    ${
      !limit && others.length > count
        ? html`<button @click=${() => choose({ shownCount: count + PAGE_SIZE })}>${residentTexts.older}</button>`
        : nothing
    }
  </section>`;
}

/**
 * Returns the public points, and a building's own point if the link names it; null while that loads.
 * @param {Point[]} listed
 * @param {string} pointId
 */
function withLinked(listed, pointId) {
  // An operator's list has all points.
  const offered = listed.filter(each => !each.residentsOnly);
  if (!pointId || offered.some(each => each.pointId === pointId)) return offered;
  const path = `${POINTS}/${encodeURIComponent(pointId)}`;
  if (!haveSettled([path])) return null;
  /** @type {Point | undefined} */
  const linked = cachedGet(path);
  return linked && !linked.retiredAt ? [linked, ...offered] : offered;
}

/**
 * @param {string} pointId the point to show; empty for the nearest
 * @param {number} [limit] how many other points to list
 */
export const binsPart = (pointId, limit) =>
  withFullList(POINTS, (/** @type {Point[]} */ listed) => {
    const points = withLinked(listed, pointId);
    if (!points) return placeholder();
    const byName = [...points].sort((one, other) => nameOf(one).localeCompare(nameOf(other)));
    const nearestFirst = byWalk(byName, each => each.place);
    if (!nearestFirst) return placeholder();
    const samples = samplesOf(points);
    // A link from a drop-off names only the family.
    const named = choice.material || routeParts().pop();
    const linked = points.filter(each => each.pointId === pointId).flatMap(each => each.bins);
    const match = [...linked, ...samples].find(
      each => codeOf(each) === named || (!choice.material && each.material === named),
    );
    const wanted = match && codeOf(match);
    const candidates = nearestFirst.filter(each => !wanted || binOf(each, wanted));
    const point = candidates.find(each => each.pointId === (choice.pointId || pointId)) ?? candidates[0];
    const bins = samples.flatMap(each => (point && binOf(point, codeOf(each))) ?? []);
    const bin =
      bins.find(each => codeOf(each) === wanted) ?? bins.find(each => each.opensByCode && !isFull(each)) ?? bins[0];
    if (!point || !bin) return emptyCard(texts.noPointsYet, texts.nothingOfferedWhy);
    const material = codeOf(bin);
    const others = nearestFirst.filter(each => each !== point && binOf(each, material));
    const pinOf = (/** @type {Point} */ each) => ({
      at: each.place,
      name: nameOf(each),
      level: levelText(binOf(each, material)),
      isFull: isFull(binOf(each, material)),
      onTap: () => choose({ pointId: each.pointId, material }),
    });
    const isGone = pointId && !points.some(each => each.pointId === pointId);
    return html`${codeNote()}${isGone ? html`<p class="note hot">${icon('warn')}<span>${texts.pointGone}</span></p>` : nothing}
      <section class="card mapcard">
        ${binsMap(module => module.binsMap(pinOf(point), others.map(pinOf), materialName(bin)))}
        <div class="stack">
          <div class="title">
            <h2>${nameOf(point)}</h2>
            <small>${[walkText(point.place), hoursText(point)].filter(Boolean).join(' · ')}</small>
          </div>
          <ul
            class="bins ${samples.length > MAX_NARROW_TILES || samples.some(each => each.materialName) ? 'roomy' : ''}"
            aria-label=${texts.whatTo}
          >
            ${samples.map(each => tile(point, each, codeOf(each) === material))}
          </ul>
          ${actions(point, bin)}
        </div>
      </section>
      ${othersCard(others, bin, limit)}${mapAppDialog()}`;
  });

/**
 * @param {string} [pointId] default: the nearest point
 * @returns {import('../shared/frame.js').View}
 */
export const pointsView = (pointId = '') => ({
  title: texts.points,
  back: '#/',
  layout: 'snug',
  content: haveSettled(binsPaths()) ? binsPart(pointId) : placeholder(),
});
