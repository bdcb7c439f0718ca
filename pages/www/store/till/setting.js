/// Whether the store rings up Yike's orders in its till, and when its stock was last updated.
import { requestJson } from '../../shared/api.js';
import { polled } from '../../shared/polling.js';
import { storeState } from '../store-state.js';

/** @typedef {import('../../../target/types/store-service').components['schemas']} Schemas */

/** @type {() => import('../../shared/polling.js').Polled<Schemas['StoreTill']>} */
export const tillSetting = polled(() => requestJson('GET', `/v1/stores/${storeState.id}/till`), 60);
