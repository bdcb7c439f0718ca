/// The organiser's pages: her pickup points with their rounds, each round's bags, entering orders, and the report.
import { ApiError } from '../../shared/api.js';
import { dialogView } from '../../shared/forms.js';
import { formatDay, localDate } from '../../shared/i18n.js';
import { bagsView } from '../../shared/organising/bags.js';
import { enterView } from '../../shared/organising/enter.js';
import { roundWithSheet } from '../../shared/organising/sheet.js';
import { texts as organisingTexts } from '../../shared/organising/texts.js';
import { lazyView } from '../../shared/lazy.js';
import { startPolling } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { canJoin, closingChip, progress, titleOf, windowText } from '../../shared/rounds/round.js';
import { errorNote, refreshEvery } from '../shared/cache.js';
import { lazyPage, openPage, routeParts } from '../shared/frame.js';
import { pointsView } from './points.js';
import { texts } from './texts.js';

/** @typedef {import('../shared/frame.js').View} View */

const invitation = lazyPage(() => import('./invitation.js'));
const report = lazyView(
  () => import('../../shared/organising/report.js'),
  () => html`<p class="ghost"></p>`,
);

/**
 * @param {import('../../types.js').Round} round
 * @param {import('../../types.js').RoundSheet} sheet
 */
const roundPart = (round, sheet) =>
  html`${
    round.state === 'going_ahead'
      ? nothing
      : html`<section class="card">
          <div class="title">
            <h2>${windowText(round)}</h2>
            ${closingChip(round)}
          </div>
          ${progress(round)}
          ${canJoin(round) ? html`<a class="button go" href="#/round/${round.roundId}/enter">${icon('plus')}${organisingTexts.enterOrders}</a>` : nothing}
        </section>`
  }${bagsView(round, sheet)}`;

/**
 * @param {string} id
 * @param {boolean} isEntering
 * @returns {View}
 */
function roundView(id, isEntering) {
  const { value, error, reload } = roundWithSheet(encodeURIComponent(id));
  const isGone = error instanceof ApiError && error.status === 404;
  const loaded = !isGone && value;
  return {
    title: isEntering ? organisingTexts.enterOrders : organisingTexts.bags,
    subtitle: loaded
      ? [titleOf(loaded[0]), ...(isEntering ? [] : [formatDay(localDate(loaded[0].window.start))])].join(' · ')
      : '',
    back: isEntering ? `#/round/${id}` : '#/',
    content: loaded
      ? (isEntering ? enterView : roundPart)(...loaded)
      : isGone
        ? html`<p class="card soft">${texts.roundGone}</p>`
        : error
          ? errorNote(error, reload)
          : html`<div class="card late"><p class="ghost"></p></div>`,
  };
}

/** @returns {View} */
function view() {
  const [name, id = '', rest = ''] = routeParts();
  if (name === 'invitation') return invitation(module => module.invitationView(id, rest));
  if (name === 'round') return roundView(id, rest === 'enter');
  if (name === 'report')
    return {
      title: organisingTexts.report,
      back: '#/',
      content: report(module => module.reportView(encodeURIComponent(id))),
    };
  return pointsView();
}

openPage(
  () => ({ ...view(), layout: 'snug', footer: dialogView() }),
  () => {
    startPolling();
    refreshEvery(15_000);
  },
);
