/// A round with its bags, as the store and the organiser both load it.
import { requestJson } from '../api.js';
import { polledByKey } from '../polling.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {import('../../types.js').RoundSheet} Sheet */

export const roundWithSheet = polledByKey(
  id =>
    /** @type {Promise<[Round, Sheet]>} */ (
      Promise.all([requestJson('GET', `/v1/rounds/${id}`), requestJson('GET', `/v1/rounds/${id}/sheet`)])
    ),
  5,
);
