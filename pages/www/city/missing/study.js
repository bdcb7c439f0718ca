/// Runs the site study that the URL asks for. `count` in the URL is the question, and `study` its stored result.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { polledByKey } from '../../shared/polling.js';
import { redraw } from '../../shared/render.js';
import { urlState } from '../../shared/url-state.js';
import { chosenDistrict, chosenGap, setView } from './data.js';
import { withDistinctNames } from './figures.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').SiteStudy} SiteStudy */
/** @typedef {import('./data.js').GapSummary} GapSummary */
/** @typedef {import('../../types.js').StreetSite & {spaceId?: string, squareMetres?: number}} Site */

export const [DEFAULT_COUNT, MAX_COUNT] = [3, 50];

/** @type {(id: string) => import('../../shared/polling.js').Polled<SiteStudy>} */
const studies = polledByKey(id => requestJson('GET', `/v1/site-studies/${id}`), Infinity);

/**
 * The last study, which stays on the page while the next one runs.
 * @type {SiteStudy | null}
 */
let last = null;
let isRunning = false;
/** @type {{search: string, error: unknown} | undefined} */
let failure;

/**
 * A study's vacant spaces, or its points on streets.
 * @param {SiteStudy} study
 * @returns {Site[]}
 */
export const sitesOf = study =>
  withDistinctNames(
    /** @type {Site[]} */ (study.streetSites?.length ? study.streetSites : study.sites),
    texts.withSide,
  );

/** How many sites the URL asks for; 0 if it asks for none. */
export const chosenCount = () => Math.max(0, Math.min(MAX_COUNT, Math.trunc(Number(urlState().count)) || 0));

/** @param {GapSummary} summary */
async function run(summary) {
  const { search } = location;
  const { aim, planned, streets } = urlState();
  isRunning = true;
  try {
    /** @type {SiteStudy} */
    const study = await requestWithRetry('POST', '/v1/site-studies', {
      category: summary.category,
      count: chosenCount(),
      minutes: summary.minutes,
      pace: summary.pace,
      district: chosenDistrict(),
      gap: chosenGap(summary)?.point,
      countsProjects: planned !== 'no',
      aim: aim === 'walk' ? aim : 'reach',
      candidates: streets ? 'streets' : 'spaces_or_streets',
      byHome: true,
    });
    last = study;
    // The operator may have changed the question meanwhile. The next render then asks again.
    if (location.search === search) setView({ kind: study.category, study: study.studyId });
  } catch (error) {
    failure = { search, error };
  }
  isRunning = false;
  redraw();
}

export function retryStudy() {
  failure = undefined;
  redraw();
}

/**
 * Returns the study to show, and starts one if the URL has a question without a result.
 * @param {GapSummary} summary
 * @param {boolean} isCurrent false while the summary still belongs to earlier filters
 * @returns {{study: SiteStudy | null, isPending: boolean, error?: unknown} | undefined} undefined if the URL has neither
 */
export function currentStudy(summary, isCurrent) {
  const { study: id } = urlState();
  if (id) {
    const { value, error } = last?.studyId === id ? { value: last, error: null } : studies(id);
    last = value ?? last;
    return { study: value?.category === summary.category ? value : null, isPending: !value && !error, error };
  }
  if (!chosenCount()) {
    last = null;
    return undefined;
  }
  if (failure?.search === location.search) return { study: null, isPending: false, error: failure.error };
  if (isCurrent && !isRunning) run(summary);
  return { study: last?.category === summary.category ? last : null, isPending: true };
}
