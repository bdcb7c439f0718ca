/// The data of the circle pages, and a resident's wishes, votes and reports.
import { distance } from '../shared/distance.js';
import { requestJson, requestWithRetry, logIn } from '../shared/api.js';
import { runAction } from '../shared/forms.js';
import { fetchAll, pageOf } from '../shared/lists.js';
import { showToast } from '../shared/render.js';
import { polled, polledByKey } from '../shared/polling.js';
import { kindName, localizedName, rulebook } from '../shared/rules.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Circle} Circle */
/** @typedef {import('../types.js').CityWish} CityWish */
/** @typedef {import('../types.js').Outlet} Outlet */
/** @typedef {import('../types.js').Survey} Survey */
/** @typedef {{lat: number, lng: number}} Point */

/**
 * The logged-in user; null for a visitor, who can only read.
 * @type {{person: import('../shared/api.js').Person | null}}
 */
export const me = { person: null };
export const isResident = () => Boolean(me.person?.roles.includes('resident'));

/** @type {() => import('../shared/polling.js').Polled<Circle[]>} */
export const circles = polled(async () => (await requestJson('GET', '/v1/circles')).items, 30);
/** @type {(key: string) => import('../shared/polling.js').Polled<Circle>} */
export const circleByKey = polledByKey(key => {
  const [id, version = ''] = key.split(' ');
  return requestJson('GET', `/v1/circles/${id}?${version && `version=${version}`}`);
}, 15);
/** @type {(query: string) => import('../shared/polling.js').Polled<CityWish[]>} */
export const wishes = polledByKey(query => fetchAll(`/v1/wishes?${query}`), 15);
/** @type {() => import('../shared/polling.js').Polled<import('../types.js').CityProject[]>} */
export const projects = polled(() => fetchAll('/v1/projects', 5), 60);
/**
 * The nearest outlets of a category, limited to one page.
 * @type {(query: string) => import('../shared/polling.js').Polled<Outlet[]>}
 */
const outlets = polledByKey(async query => (await requestJson('GET', pageOf(`/v1/outlets?${query}`, 100))).items, 60);
/**
 * The surveys for the logged-in resident at a place.
 * @type {(query: string) => import('../shared/polling.js').Polled<Survey[]>}
 */
export const surveys = polledByKey(async query => (await requestJson('GET', `/v1/surveys?${query}`)).items, 60);

/** @param {Point} point */
export const pointQuery = ({ lat, lng }) => `lat=${lat}&lng=${lng}`;

/**
 * Returns the outlets of a category around a circle.
 * @param {Circle} circle
 * @param {string} kind
 * @param {string} [state]
 */
export const outletsOf = (circle, kind, state = '') =>
  outlets(`${pointQuery(circle.point)}&category=${encodeURIComponent(kind)}${state && `&state=${state}`}`);

/** Straight-line metres per minute of walking; the real route is longer. */
const METRES_PER_MINUTE = 70;
/** @param {Circle} circle */
export const reachOf = circle => circle.minutes * METRES_PER_MINUTE;
/**
 * @param {Circle} circle
 * @param {Point} point
 */
export const isWithin = (circle, point) => distance(circle.point, point) <= reachOf(circle);

/**
 * Runs an action that needs a resident's login. A visitor logs in first and returns here.
 * @param {string} key
 * @param {() => Promise<unknown>} work
 */
export function asResident(key, work) {
  if (!me.person) logIn(true);
  else if (!isResident()) showToast(texts.onlyResidents);
  else runAction(key, work);
}

/**
 * Makes a wish. If the same wish exists nearby, it counts as a vote for that one.
 * @param {Circle} circle
 * @param {string} kind
 * @param {string} [text]
 */
export const wishFor = (circle, kind, text = texts.wishText(kindName(kind), localizedName(circle.name))) =>
  asResident(`wish ${kind}`, async () => {
    /** @type {CityWish} */
    const wish = await requestWithRetry('POST', '/v1/wishes', { category: kind, text, point: circle.point });
    showToast(texts.isWished(wish.votes));
    await wishes(pointQuery(circle.point)).reload();
  });

/**
 * @param {Circle} circle
 * @param {CityWish} wish
 */
export const voteFor = (circle, wish) =>
  asResident(`vote ${wish.wishId}`, async () => {
    const { votes } = await requestWithRetry('POST', `/v1/wishes/${wish.wishId}/votes`);
    showToast(texts.isWished(votes));
    await wishes(pointQuery(circle.point)).reload();
  });

/**
 * @param {Outlet} outlet
 * @param {'open' | 'closed_for_good'} seen
 */
export const reportSighting = (outlet, seen) =>
  asResident(`seen ${outlet.outletId}`, async () => {
    await requestWithRetry('POST', `/v1/outlets/${outlet.outletId}/sightings`, { seen, stop: outlet.stop?.point });
    showToast(texts.thanks);
  });

/**
 * @param {Circle} circle
 * @param {Survey} survey
 * @param {boolean} satisfied
 */
export const answerSurvey = (circle, survey, satisfied) =>
  asResident(`answer ${survey.surveyId}`, async () => {
    await requestWithRetry('POST', `/v1/surveys/${survey.surveyId}/answers?${pointQuery(circle.point)}`, { satisfied });
    showToast(texts.thanks);
    await surveys(pointQuery(circle.point)).reload();
  });

/** Returns the minimum number of answers that makes a survey representative. */
export const minAnswers = () => rulebook().value?.rules.surveys.answersAtLeast ?? 0;
