/// The store's pickup points: their list, the form (`#/points/new`, `#/points/ID/edit`), and each one's organiser and
/// report (`#/points/ID`).
import { requestWithRetry } from '../../shared/api.js';
import { copyButton } from '../../shared/copy.js';
import { dialogView, isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { commonTexts, formatDay, localDate } from '../../shared/i18n.js';
import { lazyView, linePlaceholder } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { reportView } from '../../shared/organising/report.js';
import { texts as organisingTexts } from '../../shared/organising/texts.js';
import { startPolling } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { pointList } from './list.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').PickupPoint} Point */

startPolling();

const form = lazyView(() => import('./form.js'), linePlaceholder);

/**
 * The links that this page has created, by point. The service never shows one again.
 * @type {Map<string, string>}
 */
const links = new Map();

/** @param {Point} point */
const pathOf = ({ pickupPointId }) => `/v1/pickup-points/${pickupPointId}`;

/** @param {Point} point */
const summary = ({ organiser, invitedUntil, retiredAt, shareBasisPoints = 0 }) =>
  retiredAt
    ? texts.retired
    : [
        organiser?.name ?? (!invitedUntil && texts.noOrganiser),
        invitedUntil && texts.invitedUntil(formatDay(localDate(invitedUntil))),
        texts.shareOf((shareBasisPoints / 100).toLocaleString(commonTexts.language)),
      ]
        .filter(Boolean)
        .join(' · ');

/** @param {Point} point */
const invite = point =>
  runAction('invite', async () => {
    links.set(point.pickupPointId, (await requestWithRetry('POST', `${pathOf(point)}/invitation`)).url);
    await pointList().reload();
  });

/**
 * @param {Point} point
 * @param {string} button
 * @param {string} means
 * @param {string} [part] of the point to delete
 */
const deleteButton = (point, button, means, part = '') =>
  html`<button
    class="plain"
    @click=${() =>
      openFormDialog({
        title: nameOf(point),
        text: () => html`<p>${means}</p>`,
        button,
        isDestructive: true,
        run: () => requestWithRetry('DELETE', pathOf(point) + part).then(pointList().reload),
      })}
  >
    ${button}
  </button>`;

/** @param {Point} point */
function actions(point) {
  const link = point.invitedUntil && links.get(point.pickupPointId);
  return html`${
      link
        ? html`<p class="note">
            <span>${texts.sendLink}<small>${link}</small></span
            >${copyButton(link)}
          </p>`
        : nothing
    }
    <div class="row wrap">
      <button
        class=${point.organiser || link ? '' : 'go'}
        ?disabled=${isRunning('invite')}
        @click=${() => invite(point)}
      >
        ${point.invitedUntil ? texts.newLink : point.organiser ? texts.replace : texts.invite}
      </button>
      <a class="button" href="#/points/${point.pickupPointId}/edit">${texts.edit}</a>
      ${point.organiser || point.invitedUntil ? deleteButton(point, point.organiser ? texts.remove : texts.withdraw, point.organiser ? texts.removeMeans : texts.withdrawMeans, '/organiser') : nothing}
      ${deleteButton(point, texts.retire, texts.retireMeans)}
    </div>`;
}

/** @param {Point} point */
const pointPart = point =>
  html`<section class="card">
      <h2>${nameOf(point)}<small>${summary(point)}</small></h2>
      ${point.directions ? html`<p class="row">${icon('pin')}<span class="grow">${point.directions}</span></p>` : nothing}
      ${point.retiredAt ? nothing : actions(point)}
    </section>
    <h2>${organisingTexts.report}</h2>
    ${reportView(point.pickupPointId)}`;

/** @param {Point[]} points */
const listPart = points =>
  html`<a class="button go" href="#/points/new">${icon('plus')}${texts.add}</a>${
      points.length
        ? html`<ul class="card list">
            ${[...points.filter(point => !point.retiredAt), ...points.filter(point => point.retiredAt)].map(
              point =>
                html`<li>
                  <a class="grow row quiet" href="#/points/${point.pickupPointId}"
                    ><span class="grow"><b>${nameOf(point)}</b><small>${summary(point)}</small></span
                    >${icon('go', 'faint')}</a
                  >
                </li>`,
            )}
          </ul>`
        : html`<p class="card soft">${texts.none}</p>`
    }`;

/** @param {string[]} route */
export function pointsPage(...[id = '', view = '']) {
  const source = pointList();
  const point = source.value?.find(each => each.pickupPointId === id) ?? null;
  const content = () =>
    id === 'new' || (point && view === 'edit')
      ? form(module => module.formPage(point))
      : point
        ? pointPart(point)
        : listPart(source.value ?? []);
  return html`<main class="narrow">${loadingNote(source)}${source.value ? content() : nothing}</main>
    ${dialogView()}`;
}
