/// The pickup points that the resident organises, each with its link and its current rounds.
import { now, requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { addDays, commonTexts, localDate, startOfDay } from '../../shared/i18n.js';
import { allOf } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { texts as organisingTexts } from '../../shared/organising/texts.js';
import { html, icon, nothing } from '../../shared/render.js';
import { canJoin, closingChip, stateText, titleOf, windowText } from '../../shared/rounds/round.js';
import { saveChange } from '../../shared/save-change.js';
import { shareLinkButton } from '../../shared/share.js';
import { saveStored } from '../offline.js';
import { cachedGet, refresh, withFullList } from '../shared/cache.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').PickupPoint} Point */
/** @typedef {import('../../types.js').Round} Round */

/** An organiser sees a round's bags for this long after its window. */
const KEPT_DAYS = 3;

/** @param {Point} point */
const pathOf = ({ pickupPointId }) => `/v1/pickup-points/${pickupPointId}`;

/**
 * Names the store and the organiser's share.
 * @param {Point} point
 */
export const termsText = ({ storeId, shareBasisPoints }) =>
  [
    nameOf(cachedGet(`/v1/sellers/${storeId}`) ?? {}),
    shareBasisPoints !== undefined && texts.share((shareBasisPoints / 100).toLocaleString(commonTexts.language)),
  ]
    .filter(Boolean)
    .join(' · ');

/** @param {Point} point */
const editDirections = point =>
  openFormDialog({
    title: texts.directions,
    button: commonTexts.save,
    fields: [
      {
        name: 'directions',
        label: texts.directions,
        hint: texts.directionsHint,
        value: point.directions,
        max: 200,
        isOptional: true,
      },
    ],
    run: ({ directions }) =>
      saveChange(pathOf(point), point, { directions: directions || undefined }, (latest, change, match) =>
        requestWithRetry('PUT', pathOf(point), { name: latest.name, point: latest.point, ...change }, { match }),
      ).then(() => refresh()),
  });

/** @param {Point} point */
const askToLeave = point =>
  openFormDialog({
    title: nameOf(point),
    text: () => html`<p>${texts.leaveMeans}</p>`,
    button: texts.leave,
    isDestructive: true,
    run: () => requestWithRetry('DELETE', `${pathOf(point)}/organiser`).then(() => refresh()),
  });

/** @param {Round} round */
const roundCard = round =>
  html`<section class="card">
    <div class="title">
      <h3>${titleOf(round)}</h3>
      ${closingChip(round)}
    </div>
    <p>${windowText(round)}<small>${stateText(round)} · ${texts.orders(round.orders)}</small></p>
    <div class="pair">
      ${canJoin(round) ? html`<a class="button go" href="#/round/${round.roundId}/enter">${organisingTexts.enterOrders}</a>` : nothing}
      <a class="button ${round.state === 'going_ahead' ? 'go' : ''}" href="#/round/${round.roundId}"
        >${organisingTexts.bags}</a
      >
    </div>
  </section>`;

/**
 * The rounds whose bags may still wait come first, the earliest at the top.
 * @param {Round} round
 */
const rank = ({ state, window }) => {
  const isOver = state === 'cancelled' || Date.parse(window.end) + 86_400_000 < now();
  return Date.parse(window.start) + (isOver ? now() : 0);
};

/** @param {Point} point */
function roundCards({ pickupPointId }) {
  const from = new Date(startOfDay(addDays(localDate(now()), 1 - KEPT_DAYS))).toISOString();
  return withFullList(`/v1/rounds?pickupPointId=${pickupPointId}&from=${from}&kind=any`, rounds =>
    rounds.length
      ? html`${[...rounds].sort((one, other) => rank(one) - rank(other)).map(roundCard)}`
      : html`<p class="card soft">${texts.noRounds}</p>`,
  );
}

/** @param {Point} point */
function pointPart(point) {
  const report = html`<a class="button" href="#/report/${point.pickupPointId}"
    >${icon('till')}${organisingTexts.report}</a
  >`;
  if (!point.organiser)
    return html`<section class="card">
      <h2>${nameOf(point)}<small>${texts.former}</small></h2>
      ${report}
    </section>`;
  return html`<section class="card">
      <h2>${nameOf(point)}<small>${termsText(point)}</small></h2>
      <div class="pair">
        ${shareLinkButton(`/resident/round/?point=${point.pickupPointId}`, texts.linkTitle(nameOf(point)), texts.shareLink)}${report}
      </div>
      <small>${texts.linkMeans}</small>
    </section>
    ${roundCards(point)}
    <ul class="card list">
      <li>
        <span class="grow"
          ><b>${texts.directions}</b
          ><small class=${point.directions ? '' : 'hot'}>${point.directions ?? texts.noDirections}</small></span
        ><button @click=${() => editDirections(point)}>${texts.change}</button>
      </li>
      <li><button class="plain" @click=${() => askToLeave(point)}>${texts.leave}</button></li>
    </ul>`;
}

/** @returns {import('../shared/frame.js').View} */
export function pointsView() {
  /** @type {Point[] | undefined} */
  const all = cachedGet(allOf('/v1/pickup-points'))?.items;
  // Home links here without a request of its own.
  if (all) saveStored('organises', all.some(point => point.organiser) || null);
  return {
    title: texts.title,
    back: '/resident/',
    content: withFullList('/v1/pickup-points', points =>
      points.length
        ? html`${[...points.filter(point => point.organiser), ...points.filter(point => !point.organiser)].map(pointPart)}`
        : html`<div class="card empty">
            ${icon('people')}
            <p><b>${texts.none}</b></p>
            <p class="soft">${texts.noneWhy}</p>
          </div>`,
    ),
  };
}
