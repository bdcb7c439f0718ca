/// Opens the same round at several pickup points.
import { ApiError, newIdempotencyKey, requestWithRetry } from '../../shared/api.js';
import { commonTexts, errorMessage } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, live, nothing } from '../../shared/render.js';
import { pointList } from '../points/list.js';
import { texts } from './texts.js';

/** @typedef {Record<string, string>} Ticked for each point that still needs its round, the idempotency key */

/**
 * @param {string[]} ids
 * @returns {Ticked}
 */
export const ticked = ids => Object.fromEntries(ids.map(id => [id, newIdempotencyKey()]));

const pointsInUse = () => (pointList().value ?? []).filter(point => !point.retiredAt);

/**
 * Opens a round at each ticked point, and unticks it. Sending the form again therefore repeats only what failed.
 * @param {object} terms
 * @param {Ticked} points
 * @param {(points: Ticked) => void} save
 * @returns {Promise<string>} what failed; empty if nothing did
 */
export async function openAtPoints(terms, points, save) {
  /** @type {Map<string, string[]>} the names of the points, by error */
  const failures = new Map();
  const left = { ...points };
  for (const [pickupPointId, key] of Object.entries(points)) {
    try {
      await requestWithRetry('POST', '/v1/rounds', { ...terms, pickupPointId }, { key });
      delete left[pickupPointId];
    } catch (failure) {
      const point = pointList().value?.find(each => each.pickupPointId === pickupPointId);
      const { code = '', fields = [] } = failure instanceof ApiError ? failure : {};
      // The form does not list a retired point, and a reused key means that an earlier attempt has opened the round.
      if (['pickup_point_unknown', 'idempotency_key_reused'].includes(code)) delete left[pickupPointId];
      else if (fields[0]?.field !== 'point' && Object.keys(left).length === Object.keys(points).length) throw failure;
      const message =
        fields[0]?.field === 'point'
          ? texts.outOfReach
          : code === 'idempotency_key_reused'
            ? texts.openedBefore
            : errorMessage(failure);
      failures.set(message, [...(failures.get(message) ?? []), nameOf(point ?? {})]);
    }
    save(left);
  }
  const reasons = Array.from(failures, ([message, names]) =>
    commonTexts.inField(names.join(commonTexts.comma), message),
  );
  return failures.size
    ? [texts.openedAt(Object.keys(points).length - [...failures.values()].flat().length), ...reasons].join(' ')
    : '';
}

/**
 * @param {Ticked} points
 * @param {(points: Ticked) => void} save
 */
export function pointsPart(points, save) {
  const all = pointsInUse().map(point => point.pickupPointId);
  /**
   * @param {string} label
   * @param {string[]} ids
   */
  function box(label, ids) {
    const isTicked = ids.every(id => id in points);
    const toggle = () =>
      save(
        isTicked
          ? Object.fromEntries(Object.entries(points).filter(([id]) => !ids.includes(id)))
          : { ...ticked(ids), ...points },
      );
    return html`<label class="tick"
      ><input type="checkbox" .checked=${live(isTicked)} @change=${toggle} /><span>${label}</span></label
    >`;
  }
  return all.length
    ? html`<fieldset>
        <legend>${texts.points}</legend>
        <p class="soft">${texts.pointsHint}</p>
        ${all.length > 1 ? box(texts.allPoints(all.length), all) : nothing}
        <div class="points">${pointsInUse().map(point => box(nameOf(point), [point.pickupPointId]))}</div>
      </fieldset>`
    : nothing;
}
