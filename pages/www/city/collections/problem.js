/// A problem that a crew has reported at a recycling point, with its photos.
import { requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { nameOf } from '../../shared/names.js';
import { photosOf } from '../../shared/photo.js';
import { cachedResource } from '../../shared/polling.js';
import { html } from '../../shared/render.js';
import { timeText } from '../figures.js';
import { collectionDay } from '../stuck/bins.js';
import { texts as cityTexts } from '../texts.js';
import { texts } from './texts.js';

/** @param {string} path */
const nameAt = path => nameOf(cachedResource(path) ?? { name: '' });

/** @param {NonNullable<import('../../types.js').CollectionDay['problems']>[number]} report */
export const showProblem = ({ stopId, pointId, crewId, problem, reason, photoIds, reportedAt }) =>
  openFormDialog({
    title: cityTexts.binProblems[problem],
    text: () =>
      html`<p>
          <b>${nameAt(`/v1/recycling-points/${pointId}`)}</b>
          <small>${nameAt(`/v1/crews/${crewId}`)} · ${timeText(reportedAt)}</small>
        </p>
        <p>${reason}</p>
        <div class="row wrap photos">${photosOf(photoIds, texts.crewsPhoto)}</div>
        <p class="soft">${texts.closingMeans}</p>`,
    button: texts.closeProblem,
    run: () => requestWithRetry('POST', `/v1/stops/${stopId}/close-problem`).then(collectionDay().reload),
  });
